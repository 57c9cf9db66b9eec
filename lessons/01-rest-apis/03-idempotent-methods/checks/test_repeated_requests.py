"""What happens to orders and stock when a request arrives more than once. Each check starts with two orders."""

import json

import pytest

SHOP = "http://orders:8001"
ORDERS = f"{SHOP}/orders"
PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
STOCK = {"teapot": 5, "cup": 40, "kettle": 10}
GONE = (404, 410)
UUID = "1b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4be"  # without its last digit

AT_ONCE = (
    "Look up the order, update the stock and save in one go: in an `async def`, without an `await` in between. "
    "A plain `def` runs in a thread, and other requests can interrupt it."
)
CHANGES = (
    "Take only the difference out of stock: the new quantity minus the one that this order had before. "
    "`take` also accepts a negative quantity."
)
CREATED = "201 means that this request created something. Set it only if the ID is not in ORDERS yet."
RETURN = "Return the order as it is now stored. `save` returns it."
ONCE = "The order exists only for the first DELETE. Put its items back only then, and return 204 or 404 afterwards."


@pytest.mark.points(2)
@pytest.mark.hint(
    'Add a function with `@app.put("/orders/{order_id}")`. Like `place_order`, it calls `take` and `save`, '
    "but with the ID from the path."
)
def test_put_creates_an_order(lab, draw):
    """PUT creates an order with the ID that the app chose"""
    first, second, quantity = draw.id("b-"), draw.id("b-"), draw.integer(2, 8)
    left = STOCK["kettle"] - quantity
    created = put(lab, first, quantity)
    expect_created(lab, created, f"{first} was a new order")
    lab.hint("The app chose the ID, and will use it to fetch the order. Save the order under the ID from the path.")
    expect_order(lab, first, quantity, f"PUT /orders/{first} had ordered {quantity} kettles")
    lab.hint(RETURN)
    expect_body(created, first, quantity, f"PUT /orders/{first} ordered {quantity} kettles, and the response")
    lab.hint("Take the kettles out of stock with `take`.")
    expect_stock(lab, f"{quantity} kettles had been ordered", kettle=left)
    lab.hint("A PUT needs the same validation as a POST. Accept a `NewOrder`, and call `take` before `save`.")
    for new, status in (
        ({"item": draw.word()}, 422),
        ({"item": "kettle", "quantity": 0}, 422),
        ({"item": "kettle", "quantity": -1}, 422),
        ({"item": "kettle", "quantitty": 2}, 422),
        ({}, 422),
        ({"item": "kettle", "quantity": left + 1}, 409),
        ({"item": "kettle", "quantity": left + 1}, 409),
    ):
        expect_rejected(lab, second, new, status, f"{left} kettles were left")
    lab.hint("A rejected order must leave no trace. Call `take` first: it raises if the order cannot be placed.")
    when = f"every PUT for {second} had been rejected"
    missing = lab.get(f"{ORDERS}/{second}")
    assert missing.status == 404, f"{when}, and GET /orders/{second} got {missing.summary}, expected 404"
    expect_stock(lab, when, kettle=left)
    expect_created(lab, put(lab, second, left), f"{when} until now")
    expect_stock(lab, "all ten kettles had been ordered", kettle=0)
    lab.hint("The app may choose any ID, and may leave out the quantity, as in a POST.")
    uuid = draw.id("9b1deb4d-3b7d-4bad-9bdd-2b0d7b3")
    expect_created(lab, lab.put(f"{ORDERS}/{uuid}", json={"item": "teapot"}), f"{uuid} was a new order")
    expect_order(lab, uuid, 1, "a teapot had been ordered", item="teapot")
    expect_stock(lab, "all ten kettles and a teapot had been ordered", kettle=0, teapot=4)


@pytest.mark.points(4)
@pytest.mark.hint(f"If the order already exists, its kettles are already out of stock. {CHANGES}")
@pytest.mark.races(schedules=2)
def test_the_same_order_twice(lab):
    """Retrying a PUT succeeds and changes nothing"""
    put(lab, "b-1", 10)
    when = "the same order for all ten kettles had been sent more than once"
    for _ in range(2):
        again = lab.put(f"{ORDERS}/b-1", json={"item": "kettle", "quantity": 10})
        if again.status == 409:
            lab.hint(
                "The app never saw the first response. If it now gets a 409, the customer will think that the order "
                f"has failed. The order is just as the customer wants it, so the retry is a success. {CHANGES}"
            )
        expect_updated(lab, again, when)
        expect_stock(lab, when, kettle=0)
    expect_order(lab, "b-1", 10, when)
    expect_orders(lab, 3, when)
    lab.hint(f"The app never saw the first response, so it needs the order now. {RETURN}")
    expect_body(again, "b-1", 10, f"{when}, and the last response")
    lab.hint(f"{AT_ONCE} {CHANGES}")
    when = "five copies of an order for 7 cups had arrived at once"
    copies = lab.burst(f"{ORDERS}/b-2", times=5, method="PUT", json={"item": "cup", "quantity": 7})
    statuses = sorted(copy.status for copy in copies)
    if statuses.count(201) > 1:
        lab.hint(f"{CREATED} {AT_ONCE}")
    # A missing 201 is reported by test_put_creates_an_order.
    good = statuses in ([200] * 4 + [201], [200] * 5)
    assert good, f"{when}, and they got {statuses}, expected one 201 and four 200s"
    expect_stock(lab, when, kettle=0, cup=33)
    lab.hint(f"A retry can arrive at any time, so look for the order in ORDERS. {CHANGES}")
    lab.sleep(600)
    when = "b-1 had been sent again ten minutes later, after another order"
    expect_updated(lab, put(lab, "b-1", 10), when)
    expect_stock(lab, when, kettle=0, cup=33)


@pytest.mark.points(3)
@pytest.mark.hint(CHANGES)
def test_a_changed_order(lab, draw):
    """A PUT with a different quantity changes the order"""
    put(lab, "b-1", 10)
    fewer = draw.integer(4, 8)
    for quantity in (fewer, fewer, 10, draw.integer(2, 3), fewer, 9):
        when = f"b-1 had been changed to {quantity} kettles"
        changed = put(lab, "b-1", quantity)
        expect_updated(lab, changed, when)
        lab.hint("The body says what the order must look like now, not what to add to it. Save the new quantity.")
        expect_order(lab, "b-1", quantity, when)
        lab.hint(RETURN)
        expect_body(changed, "b-1", quantity, f"{when}, and the response")
        lab.hint(CHANGES)
        expect_stock(lab, when, kettle=10 - quantity)
    for quantity, status in ((11, 409), (11, 409), (0, 422)):
        lab.hint("A change needs the same validation as a new order. Accept a `NewOrder`, and let `take` do the rest.")
        expect_rejected(lab, "b-1", {"item": "kettle", "quantity": quantity}, status, "b-1 had 9 of the 10 kettles")
        lab.hint("A rejected change must leave everything as it was. Check first, and then change ORDERS and STOCK.")
        when = f"changing b-1 from 9 kettles to {quantity} had been rejected"
        expect_order(lab, "b-1", 9, when)
        expect_stock(lab, when, kettle=1)
    lab.hint(f"Any order in ORDERS can be changed, whatever its item and however it was created. {CHANGES}")
    when = "o-2 had been changed from 4 cups to 6"
    expect_updated(lab, put(lab, "o-2", 6, item="cup"), when)
    expect_order(lab, "o-2", 6, when, item="cup")
    expect_stock(lab, when, kettle=1, cup=38)
    expect_orders(lab, 3, "one order had been placed, and two had been changed")
    placed = lab.post(ORDERS, json={"item": "teapot", "quantity": 3})
    if placed.status != 201:
        lab.hint("Leave `place_order` as it was.")
    assert placed.status == 201, f"POST /orders got {placed.summary}, expected 201 as before"
    order = placed.json()["id"]
    lab.hint(f"A PUT replaces the whole order, however it was created. Without a quantity, it is for one. {CHANGES}")
    when = f"{order} had been placed with a POST for 3 teapots, and replaced by a PUT without a quantity"
    expect_updated(lab, lab.put(f"{ORDERS}/{order}", json={"item": "teapot"}), when)
    expect_order(lab, order, 1, when, item="teapot")
    expect_stock(lab, when, kettle=1, cup=38, teapot=4)
    lab.hint("Cancelling an order that exists returns 204, whether or not it has been changed.")
    cancel(lab, "b-1", "DELETE")
    cancel(lab, order, "DELETE")
    lab.hint("Cancelling an order must put back the quantity that it has now, not the one that it started with.")
    expect_stock(lab, f"b-1 and {order} had been changed and then cancelled", cup=38)
    lab.hint(f"An order can grow by as many as are left. {CHANGES}")
    urls = [f"{ORDERS}/{draw.id('b-')}" for _ in range(2)]
    changes = [("PUT", draw.choice(urls), {"item": "cup", "quantity": n}) for n in draw.integers(2, 39, count=5)]
    lab.compare(reserve, {"left": 38, "orders": {}}, [*draw.sequence(changes), ("GET", f"{SHOP}/stock")])


@pytest.mark.points(2)
@pytest.mark.hint("Two customers may want the same things. Only the ID tells you whether two requests are one order.")
def test_two_customers(lab):
    """Two customers who order the same thing get an order each"""
    for order in ("b-1", "b-2"):
        put(lab, order, 3)
    for _ in range(2):
        placed = lab.post(ORDERS, json={"item": "kettle", "quantity": 1})
        if placed.status != 201:
            lab.hint("Leave `place_order` as it was.")
        assert placed.status == 201, f"POST /orders got {placed.summary}, expected 201 as before"
    expect_orders(lab, 6, "two customers had each sent a PUT with their own ID, and two had sent a POST")
    expect_stock(lab, "two orders for three kettles and two orders for one had been placed", kettle=2)
    lab.hint("Use the ID exactly as the app sent it. IDs that merely look alike are different orders.")
    alike = ("B-1", "b-01", "c-1", f"{UUID}0", f"{UUID}1")
    for order in alike:
        put(lab, order, 1, item="cup")
    expect_orders(lab, 11, f"five more orders had been placed, as {', '.join(alike)}")
    lab.hint("Keep taking the ID for a POST from NUMBERS. An ID based on the number of orders repeats after a DELETE.")
    for order in ("o-1", "o-2"):
        taken = [listed["id"] for listed in lab.get(ORDERS).json()["orders"]]
        placed = lab.post(ORDERS, json={"item": "cup"})
        assert placed.status == 201 and placed.json()["id"] not in taken, (
            f"POST /orders got {placed.summary}, expected 201 and an ID that no other order has"
        )
        lab.delete(f"{ORDERS}/{order}")


@pytest.mark.points(3)
@pytest.mark.hint(ONCE)
def test_cancel_twice(lab, draw):
    """Cancelling an order twice has the same effect as cancelling it once"""
    own, unknown, quantity = draw.id("b-"), draw.id("b-"), draw.integer(2, 10)
    put(lab, own, quantity)
    for nth in ("first", "second", "third"):
        cancel(lab, own, f"the {nth} DELETE", exists=nth == "first")
        expect_stock(lab, f"an order for {quantity} kettles had been cancelled, and this was the {nth} DELETE")
    lab.hint("A cancelled order must be removed from ORDERS, or clearly marked as cancelled.")
    shown = lab.get(f"{ORDERS}/{own}")
    is_marked = shown.ok and "cancel" in shown.text.lower()
    assert shown.status in GONE or is_marked, (
        f"{own} had been cancelled, and GET /orders/{own} got {shown.summary}, expected 404"
    )
    for order in lab.get(ORDERS).json()["orders"]:
        assert order["id"] != own or "cancel" in json.dumps(order).lower(), (
            f"{own} had been cancelled, and GET /orders lists {json.dumps(order)}, expected it to be gone"
        )
    lab.hint(ONCE)
    cancel(lab, unknown, f"there never was an order {unknown}, and DELETE", exists=False)
    cancel(lab, "o-2", "DELETE")
    cancel(lab, "o-2", "the second DELETE", exists=False)
    expect_stock(lab, "o-2, an order for four cups, had been cancelled twice", cup=44)
    expect_order(lab, "o-1", 1, "only other orders had been cancelled", item="teapot")
    lab.hint("Once an order is cancelled, its ID is free again. Do not remember its old quantity anywhere.")
    when = f"{own} had been cancelled, and then placed again for {quantity} kettles"
    put(lab, own, quantity)
    expect_order(lab, own, quantity, when)
    expect_stock(lab, when, cup=44, kettle=10 - quantity)
    lab.hint(ONCE)
    for copy in lab.burst(f"{ORDERS}/{own}", times=3, method="DELETE"):
        good = copy.status in (204, *GONE)
        assert good, f"three DELETEs for {own} arrived at once, and one got {copy.summary}, expected 204 or 404"
    expect_stock(lab, f"three DELETEs for the new {own} had arrived at once", cup=44)
    # A missing 201 for an ID that was never used is reported by test_put_creates_an_order.
    if put(lab, "b-2", 2).status == 201:
        expect_created(lab, put(lab, own, 8), f"{own} had been cancelled")
        lab.hint(ONCE)
        cancel(lab, own, "the kettles were sold out, and DELETE")
        expect_stock(lab, "an order for the last eight kettles had been cancelled", cup=44, kettle=8)


def reserve(cups, request):
    """A model of PUT for cups, and of GET /stock."""
    if request.method == "GET":
        return 200, {"cup": cups["left"]}
    quantity, had = request.json["quantity"], cups["orders"].get(request.path, 0)
    reason = f"the stock of cups was {cups['left']}, the order had {had}"
    if quantity - had > cups["left"]:
        return 409, reason
    cups["left"] -= quantity - had
    cups["orders"][request.path] = quantity
    # A missing 201 is reported by test_put_creates_an_order.
    return 200 if had else {200, 201}, {"quantity": quantity, "total": PRICES["cup"] * quantity}, reason


def put(lab, order, quantity, item="kettle"):
    """Sends a PUT, which must succeed."""
    response = lab.put(f"{ORDERS}/{order}", json={"item": item, "quantity": quantity})
    if response.status == 405:
        lab.hint(
            '405 means that the path exists, but not for PUT. Add a function with `@app.put("/orders/{order_id}")`.'
        )
    assert response.ok, f"PUT /orders/{order} for {quantity} {item}s got {response.summary}, expected a success"
    return response


def cancel(lab, order, what, exists=True):
    response = lab.delete(f"{ORDERS}/{order}")
    if response.status >= 500 and exists:
        lab.hint("A 500 means that your code raised an exception. The traceback is in the logs.")
    elif response.status >= 500:
        lab.hint("`ORDERS.pop` raises a KeyError if there is no such order. The traceback is in the logs.")
    allowed, expected = ((204,), "204") if exists else ((204, *GONE), "204 or 404")
    assert response.status in allowed, f"{what} /orders/{order} got {response.summary}, expected {expected}"


def expect_created(lab, response, when):
    if response.status == 200:
        lab.hint("The order is new, so the status must be 201 Created. Set `response.status_code = 201` in that case.")
    assert response.status == 201, f"{when}, and the PUT got {response.summary}, expected 201"


def expect_updated(lab, response, when):
    if response.status == 201:
        lab.hint(CREATED)
    assert response.status == 200, f"{when}, and the PUT got {response.summary}, expected 200"


def expect_rejected(lab, order, new, status, when):
    response = lab.put(f"{ORDERS}/{order}", json=new)
    assert response.status == status, (
        f"{when}, and PUT /orders/{order} with {json.dumps(new)} got {response.summary}, expected {status}"
    )


def expect_order(lab, order, quantity, when, item="kettle"):
    shown = lab.get(f"{ORDERS}/{order}")
    assert shown.status == 200, f"{when}, and GET /orders/{order} got {shown.summary}, expected 200"
    found = shown.json()
    if found.get("quantity") == quantity and found.get("total") != PRICES[item] * quantity:
        lab.hint("The total has to change with the quantity. `save` updates both.")
    expect_body(shown, order, quantity, f"{when}, and GET /orders/{order}", item)


def expect_body(response, order, quantity, what, item="kettle"):
    expected = {"id": order, "item": item, "quantity": quantity, "total": PRICES[item] * quantity}
    found = response.json()
    good = isinstance(found, dict) and expected.items() <= found.items()
    assert good, f"{what} shows {response.text[:200]}, expected {json.dumps(expected)} in it"


def expect_orders(lab, number, when):
    listed = [order["id"] for order in lab.get(ORDERS).json()["orders"]]
    assert len(listed) == number, f"{when}, and GET /orders lists {', '.join(listed)}, expected {number} orders"


def expect_stock(lab, when, **changed):
    """The items that are not named must still have their initial stock."""
    stock = lab.get(f"{SHOP}/stock").json()
    for item, number in (STOCK | changed).items():
        left = stock.get(item)
        assert left == number, f"{when}, and GET /stock says that {left} {item}s are left, expected {number}"
