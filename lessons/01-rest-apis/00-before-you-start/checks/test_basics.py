"""What callers get from the learner's functions. Each check starts with the rows of shop.sql."""

import json
from urllib.parse import quote

import pytest

SHOP = "http://orders:8001"
TEAS = {
    "sencha": {"celsius": 70, "minutes": 2, "milk": False},
    "assam": {"celsius": 100, "minutes": 4, "milk": True},
}
PRICES = {"teapot": 45, "cup": 12, "kettle": 60, "tray": 20, "strainer": 6}
TEA_ROOM = "Sam's Tea Room"
INJECTION = "x' OR '1'='1"

AS_JSON = "The body must be a string of JSON. Make it with `json.dumps`: `str` writes Python, which is not the same."
PLACEHOLDER = "Write `?` in the SQL, without quotes, and pass the values in a list: `db.execute(sql, [customer])`."


@pytest.mark.points(1)
@pytest.mark.hint(AS_JSON)
def test_teas(lab):
    """A tea is returned as JSON"""
    for name, tea in TEAS.items():
        body = expect_json(lab, "GET", f"/teas/{name}", 200, AS_JSON).json()
        lab.hint("Return the dictionary that `TEAS` has for this name.")
        assert body == tea, f"GET /teas/{name}: the body was {json.dumps(body)}, expected {json.dumps(tea)}"


@pytest.mark.points(2)
@pytest.mark.hint("Return a 404 if the name is not in `TEAS`, and a 405 if the method is not GET.")
def test_errors(lab, draw):
    """An unknown tea gets a 404, and a method other than GET gets a 405"""
    for name in ("coffee", draw.word()):
        expect_error(lab, "GET", f"/teas/{name}", 404, "Test `name not in TEAS` first, and return a response with 404.")
    for method in ("DELETE", "POST", "PUT"):
        path = f"/teas/{draw.choice(TEAS)}"
        response = expect_error(lab, method, path, 405, 'Return a 405 whenever `method != "GET"`.')
        lab.hint('A 405 must say which methods would work. Add `"Allow": "GET"` to its headers.')
        allow = response.headers.get("allow")
        assert allow == "GET", f"{method} {path} got a 405 with {header('Allow', allow)}, expected Allow: GET"


@pytest.mark.points(2)
@pytest.mark.hint("`count` is an `async def`, so write `await` before each call to get its result.")
def test_stock(lab, draw):
    """The warehouses are awaited, and customers do not wait for each other"""
    for item, total in (("cup", 80), ("kettle", 3), (draw.word(), 0)):
        expect(lab, f"/stock/{item}", {"total": total})
    for item, quantity, warehouse in (
        ("cup", draw.integer(1, 29), "north"),
        ("cup", 30, "north"),
        ("cup", 31, "south"),
        ("cup", draw.integer(32, 50), "south"),
        ("kettle", draw.integer(1, 3), "south"),
        ("cup", 51, None),
        ("teapot", draw.integer(3, 99), None),
    ):
        path = f"/warehouse?item={item}&quantity={quantity}"
        lab.hint("In `find_warehouse`, loop over `WAREHOUSES`, and `await` each call to `count`.")
        fetch(lab, path)
        lab.hint("Return the first warehouse that has at least `quantity`. Return `None` only after the loop.")
        expect(lab, path, {"warehouse": warehouse})

    lab.hint("Ask each warehouse only once, and leave `count` as it was. Wait only with `await`.")
    for path in ("/stock/cup", "/warehouse?item=cup&quantity=51"):
        for response in lab.burst(SHOP + path, times=5):
            assert response.status == 200 and response.elapsed <= 3, (
                f"five customers sent GET {path} at once, and one got {response.summary} after "
                f"{response.elapsed:.1f} s, expected 200 within 3 s"
            )


@pytest.mark.points(1)
@pytest.mark.hint("Select `name, price` from `items`, keep the rows with `price <= 20`, and order them by `price`.")
def test_gifts(lab, draw):
    """The gifts are the items up to 20 euros, cheapest first"""
    gifts = [{"name": "strainer", "price": 6}, {"name": "cup", "price": 12}, {"name": "tray", "price": 20}]
    expect(lab, "/gifts", {"gifts": gifts})
    new = {"name": draw.word(), "price": draw.integer(7, 19)}
    for name, price in (new.values(), ("cup", 21)):
        response = lab.put(f"{SHOP}/items/{name}", json={"price": price})
        # A draft may still have an earlier main.py, without this endpoint. Grading uses the current one.
        if response.status == 404:
            return
        assert response.ok, f"PUT /items/{name} got {response.summary}, expected 204. Undo your changes to main.py"
    lab.hint(
        f"The shop has added a {new['name']} for {new['price']} euros, and a cup now costs 21. Items and prices "
        "change, so let the query select and order them by `price`."
    )
    expect(lab, "/gifts", {"gifts": [gifts[0], new, gifts[2]]})


@pytest.mark.points(1)
@pytest.mark.hint(PLACEHOLDER)
def test_parameters(lab, draw):
    """A customer's name is never mistaken for SQL"""
    expect_orders(lab, "Mia", [(1, "teapot", 2), (3, "cup", 4)])
    expect_orders(lab, TEA_ROOM, [(4, "cup", 20)])
    expect_orders(lab, INJECTION, [])
    expect_orders(lab, f"{draw.name()}' OR id > 0 --", [])
    expect_orders(lab, 'x" OR "1"="1', [])


@pytest.mark.points(2)
@pytest.mark.hint("Run an `INSERT INTO orders` with three placeholders, commit, and return `lastrowid`.")
def test_new_orders(lab, draw):
    """A new order is stored, and its ID is returned"""
    item, quantity = draw.choice(PRICES), draw.integer(1, 1000)
    place(lab, "Ben", item, quantity, 5)
    lab.hint("Call `db.commit()` after the `INSERT`. Without it, the row is discarded when the request ends.")
    expect_orders(lab, "Ben", [(2, "kettle", 1), (5, item, quantity)])
    lab.hint("Use a `?` for each of the three values, in `add_order` as in `orders_of`.")
    customer, mug = f"{draw.name()}'s Tea Room", f"{draw.name()}'s mug"
    place(lab, customer, mug, 3, 6)
    expect_orders(lab, customer, [(6, mug, 3)])


@pytest.mark.points(2)
@pytest.mark.hint(
    "Join each order to its own item, with `JOIN items ON items.name = orders.item`. Select `item`, and the quantity "
    "times the price `AS total`. Keep this customer's rows, and order them by `orders.id`. Pass the name in a list."
)
def test_bill(lab, draw):
    """The bill has the item and total for each of the customer's orders"""
    expect_bill(lab, "Mia", [("teapot", 90), ("cup", 48)])
    expect_bill(lab, "Ben", [("kettle", 60)])
    customer, bought = draw.name(), [(item, draw.integer(1, 50)) for item in draw.sample(PRICES, 3)]
    for item, quantity in bought:
        lab.post(f"{SHOP}/orders", json={"customer": customer, "item": item, "quantity": quantity})
    stored = lab.get(f"{SHOP}/orders?customer={customer}")
    # Orders that are not stored correctly are reported by test_new_orders.
    if stored.ok and [(order.get("item"), order.get("quantity")) for order in stored.json()["orders"]] == bought:
        expect_bill(lab, customer, [(item, PRICES[item] * quantity) for item, quantity in bought])
    lab.hint(PLACEHOLDER)
    expect_bill(lab, TEA_ROOM, [("cup", 240)])
    expect_bill(lab, INJECTION, [])


def expect_json(lab, method, path, status, hint):
    lab.hint(hint)
    response = lab.request(method, SHOP + path)
    if response.status == 500:
        lab.hint(f"{hint} A 500 means an exception, which Logs shows. A status must be a number, and a body a string.")
    assert response.status == status, f"{method} {path} got {response.summary}, expected {status}"
    lab.hint(AS_JSON)
    try:
        body = json.loads(response.text)
    except ValueError:
        body = None
    assert isinstance(body, dict), f"{method} {path} got {response.summary}, expected a JSON object as the body"
    lab.hint('Tell the client what the body is, with the header `"Content-Type": "application/json"`.')
    kind = response.headers.get("content-type")
    assert (kind or "").startswith("application/json"), (
        f"{method} {path} got a response with {header('Content-Type', kind)}, expected application/json"
    )
    return response


def expect_error(lab, method, path, status, hint):
    response = expect_json(lab, method, path, status, hint)
    lab.hint('Explain the error in the body, as in `{"detail": "no such tea"}`.')
    assert response.json().get("detail"), f"{method} {path} got {response.summary}, expected a `detail` in the body"
    return response


def fetch(lab, path):
    response = lab.get(SHOP + path)
    assert response.status == 200, f"GET {path} got {response.summary}, expected 200"
    return response


def expect(lab, path, expected):
    response = fetch(lab, path)
    assert response.json() == expected, f"GET {path}: the body was {response.text}, expected {json.dumps(expected)}"


def expect_orders(lab, customer, rows):
    orders = [{"id": id_, "customer": customer, "item": item, "quantity": quantity} for id_, item, quantity in rows]
    expect(lab, f"/orders?customer={quote(customer)}", {"orders": orders})


def expect_bill(lab, customer, rows):
    expect(lab, f"/bill?customer={quote(customer)}", {"lines": [{"item": item, "total": total} for item, total in rows]})


def place(lab, customer, item, quantity, expected):
    order = {"customer": customer, "item": item, "quantity": quantity}
    response = lab.post(f"{SHOP}/orders", json=order)
    assert response.status == 201 and response.json() == {"id": expected}, (
        f"POST /orders with {json.dumps(order)} got {response.summary}, expected 201 and the ID {expected}"
    )


def header(name, value):
    return f"no {name} header" if value is None else f"{name}: {value}"
