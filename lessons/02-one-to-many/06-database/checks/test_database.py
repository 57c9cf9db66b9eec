"""What customers get from two copies of orders. Each check starts with no orders. The warehouse has one cup, and no kettle."""

import pytest

ORDERS = "http://orders:8001/orders"
STOCK = "http://stock:8002"


@pytest.mark.points(4)
@pytest.mark.hint("Each copy has variables of its own. Store the order in the database `orders`, which both copies use, and commit.")
def test_both_copies(lab):
    """Each copy knows all orders, also after a change"""
    for item in ("teapot", "cup"):
        expect(lab, "b-1", item)
        for number in range(4):
            response = lab.get(f"{ORDERS}/b-1")
            if number and response.ok:
                lab.hint("One copy knows the change, and the other has kept the old order in its memory. Read it from the database each time.")
            good = response.ok and response.json().get("item") == item
            assert good, f"PUT /orders/b-1 ordered a {item}, and GET /orders/b-1 got {described(response)}, expected the {item}"
    together = lab.burst(f"{ORDERS}/b-1", times=6, method="PUT", json={"item": "cup"})
    failed = next((response for response in together if not response.ok), None)
    lab.hint("Requests that come together run in threads, and a session can only serve one at a time. Open one for each request: `with Session(...) as session:`.")
    assert failed is None, f"six customers changed an order at the same time, and one of them got {described(failed)}, expected the order"
    missing = lab.get(f"{ORDERS}/b-9")
    lab.hint("`session.get` returns `None` if there is no such row. Return a 404 then, as before.")
    assert missing.status == 404, f"there is no order b-9, and GET /orders/b-9 got {described(missing)}, expected 404"
    placed = lab.put(f"{ORDERS}/b-1", json={"item": "teapot"})
    lab.hint("After `commit`, SQLModel forgets what it knew about the row. Return a `dict` that you have made from the request, or use `expire_on_commit=False`.")
    assert placed.ok and "teapot" in placed.text, f"PUT /orders/b-1 with a teapot got {described(placed)}, expected the order"


@pytest.mark.points(2)
@pytest.mark.hint("Store the orders in the database, and commit. What is only in a variable or in a file of the container is gone after a new start.")
def test_restart(lab):
    """A new start forgets nothing"""
    expect(lab, "b-2", "teapot")
    for copy in ("orders-1", "orders-2"):
        lab.crash(copy)
    for copy in ("orders-1", "orders-2"):
        lab.restart(copy)
        lab.wait_ready(copy, within=30)
    response = lab.get(f"{ORDERS}/b-2")
    assert response.ok, f"both copies had started again, and GET /orders/b-2 got {described(response)}, expected the teapot"


@pytest.mark.points(5)
@pytest.mark.hint("The table belongs to the team of stock, and they may change it at any time. Ask their service instead: GET http://stock:8002/items/teapot.")
def test_next_version(lab):
    """Customers can order, whatever the stock service does to its tables"""
    expect(lab, "b-3", "teapot")
    migrated = lab.post(f"{STOCK}/next-version")
    assert migrated.ok, f"POST /next-version got {described(migrated)}"
    expect(lab, "b-4", "teapot", "the stock service had renamed a column")
    lab.hint("Whatever is in the database `stock`, only the team of stock knows when it changes. Ask their service, and keep your orders in ORDERS_DB.")
    visits = [event for event in lab.events("db.connect") if event.client.startswith("orders") and event.database == "stock"]
    assert not visits, f"{visits[0].client} signed in to the database `stock`, which belongs to another team, expected that it asks the stock service"


@pytest.mark.points(3)
@pytest.mark.hint("Look at `pieces` in the response of the stock service. If it is 0, or if the response is a 404, return a 409.")
def test_sold_out(lab):
    """Nobody orders what is not there"""
    for item in ("kettle", "elephant"):
        refused = lab.put(f"{ORDERS}/b-5", json={"item": item})
        assert refused.status == 409, f"there is no {item} in the warehouse, and PUT /orders/b-5 got {described(refused)}, expected 409"
    # Both copies have now heard that there are teapots.
    for _ in range(2):
        lab.put(f"{ORDERS}/b-6", json={"item": "teapot"})
    with lab.fault("down", from_="orders", to="stock"):
        unknown = lab.put(f"{ORDERS}/b-5", json={"item": "teapot"})
    lab.hint("Without the stock service, nobody knows what is left. An earlier response may be out of date, so ask for each order. Return a 503 if there is no response.")
    assert unknown.status in (502, 503, 504), f"the stock service did not respond, and PUT /orders/b-5 got {described(unknown)}, expected 503"
    with lab.fault("http_abort", httpStatus=500, from_="orders", to="stock"):
        unknown = lab.put(f"{ORDERS}/b-5", json={"item": "teapot"})
    lab.hint("An error of the stock service does not say what is left. Only a 404 means that there is no such item: return a 503 for a 5xx.")
    assert unknown.status in (502, 503, 504), f"the stock service returned 500, and PUT /orders/b-5 got {described(unknown)}, expected 503"
    with lab.fault("timeout", timeout=0, from_="orders", to="stock"):
        unknown = lab.put(f"{ORDERS}/b-5", json={"item": "teapot"})
    lab.hint("A call can fail in many ways, and a timeout is one of them. Keep the timeout of the client, and catch `httpx2.HTTPError`, which covers them all.")
    assert unknown.status in (502, 503, 504), f"the stock service did not respond in time, and PUT /orders/b-5 got {described(unknown)}, expected 503"
    stored = lab.get(f"{ORDERS}/b-5")
    lab.hint("An exception does not undo a `commit`. Ask the stock service first, and store the order only if there is some left.")
    assert not stored.ok, f"each PUT /orders/b-5 was refused, and GET /orders/b-5 got {described(stored)}, expected 404"


def expect(lab, order, item, when=None):
    response = lab.put(f"{ORDERS}/{order}", json={"item": item})
    logs = "".join(lab.logs("orders")) if response.status == 500 else ""
    if response.status == 0:
        lab.hint("Orders does not respond. If it has ended, its logs say why.")
    elif response.status == 409:
        lab.hint("The warehouse has this item, and one piece is enough. Return a 409 only if `pieces` is 0, or if the stock service returns a 404.")
    elif "UniqueViolation" in logs:
        lab.hint("The order is there already. `session.merge(...)` changes it then, and `session.add(...)` does not.")
    elif "UndefinedTable" in logs:
        lab.hint("This table is in the other database. Your orders belong into ORDERS_DB.")
    assert response.ok, f"{f'{when}, and ' if when else ''}PUT /orders/{order} with a {item} got {described(response)}, expected the order"


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
