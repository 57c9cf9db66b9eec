"""What customers get from two replicas of orders. Each check starts with no orders, one cup and no kettles."""

import re

import pytest

ORDERS = "http://orders:8001/orders"
HEALTH = "http://orders:8001/health"
STOCK = "http://stock:8002"
TEAPOT, CUP = {"item": "teapot"}, {"item": "cup"}
EVERY_WAY = "A call can fail in many ways. Catch `httpx2.HTTPError`, and keep the default timeout."
WRITES_AN_ORDER = re.compile(r'(insert|merge)\s+into\s+("?public"?\.)?"?orders\b', re.IGNORECASE)


@pytest.mark.points(4)
@pytest.mark.hint("Each replica has its own memory. Store the order in the `orders` database, and commit.")
def test_both_copies(lab, draw):
    """Both replicas serve the latest version of every order, to many customers at once"""
    order, unknown = draw.id("b-"), draw.id("b-")
    for item in ("teapot", "cup"):
        place(lab, order, item)
        for number in range(4):
            response = lab.get(f"{ORDERS}/{order}")
            if item == "cup" and response.ok and "teapot" in response.text:
                lab.hint("One replica returned an old order from its memory. Read from the database every time.")
            expect_order(response, order, item, f"PUT /orders/{order} ordered a {item}, and GET /orders/{order}")

    lab.hint("Concurrent requests cannot share a session. Open one per request: `with Session(...) as session:`.")
    together = lab.burst(f"{ORDERS}/{order}", times=6, method="PUT", json=CUP)
    failed = next((response for response in together if not response.ok), None)
    assert failed is None, f"six PUTs for one order arrived at once, and one got {failed.summary}, expected 200"

    lab.hint("`session.get` returns `None` if there is no such row. Return a 404 in that case, as before.")
    missing = lab.get(f"{ORDERS}/{unknown}")
    assert missing.status == 404, (
        f"there is no order {unknown}, and GET /orders/{unknown} got {missing.summary}, expected 404"
    )
    expected = {"detail": f"there is no order {unknown}"}
    assert missing.json() == expected, f"GET /orders/{unknown}: the body was {missing.text}, expected {expected}"

    lab.hint("Look each order up by its ID. If you write SQL, pass values as parameters, never in an f-string.")
    for other in (f"o'{draw.word()}-" + "1" * 300, order.upper()):
        place(lab, other, "teapot")
        expect_order(lab.get(f"{ORDERS}/{other}"), other, "teapot", f"GET /orders/{other}")
    expect_order(lab.get(f"{ORDERS}/{order}"), order, "cup", f"other orders had been placed, and GET /orders/{order}")

    lab.hint(
        "After `commit`, the session expires the object's attributes. Return a `dict` built from the request, or use "
        "`expire_on_commit=False`."
    )
    for item in ("teapot", "teapot"):
        expect_order(lab.put(f"{ORDERS}/{order}", json={"item": item}), order, item, f"PUT /orders/{order}")

    lab.hint("A PUT replaces its own order, and no other. Read from the database every time.")
    stored = {order: "teapot", order.upper(): "teapot"}
    reads = [("GET", f"{ORDERS}/{one}") for one in stored]
    writes = [("PUT", f"{ORDERS}/{one}", CUP) for one in stored]
    lab.compare(keep_orders, stored, draw.sequence(reads + writes))
    lab.hint("Keep `NewOrder` as the type of the body. A model with `table=True` does not validate its fields.")
    for body in ({}, {"item": None}, {"item": 7}):
        bad = lab.put(f"{ORDERS}/{order}", json=body)
        assert bad.status == 422, f"PUT /orders/{order} with the body {body} got {bad.summary}, expected 422"

    expect_pool(lab)
    expect_no_blocking(lab)
    expect_harmless_race(lab)


@pytest.mark.points(2)
@pytest.mark.hint("Store orders in the database, and commit. A restart wipes a container's memory and its files.")
def test_restart(lab, draw):
    """No accepted order is lost, even after a restart or a database outage"""
    kept = draw.id("b-")
    place(lab, kept, "teapot")
    for replica in ("orders-1", "orders-2"):
        lab.crash(replica)
    for replica in ("orders-1", "orders-2"):
        lab.restart(replica)
        lab.wait_ready(replica, within=30)
    for _ in range(2):
        expect_order(lab.get(f"{ORDERS}/{kept}"), kept, "teapot", f"both replicas had restarted, and GET /orders/{kept}")

    lab.hint('Use the table that db/tables.sql creates: `__tablename__ = "orders"`, in the database at ORDERS_DB.')
    statements = [one.text for one in lab.events("db.statement") if one.database == "orders"]
    assert any(WRITES_AN_ORDER.search(text) for text in statements), (
        f"order {kept} was accepted, but nothing was inserted into the `orders` table, expected a row there"
    )

    lab.hint("Commit inside the endpoint. A dependency's cleanup or a background task runs after the response is sent.")
    with lab.fault("latency", latency=200, from_="orders", to="db"):
        place(lab, "b-8", "teapot")
    expect_order(lab.get(f"{ORDERS}/b-8"), "b-8", "teapot", "PUT /orders/b-8 had just returned, and GET /orders/b-8")

    lab.hint("If the database fails, so must the request. Do not swallow the error, or commit after responding.")
    with lab.fault("down", from_="orders", to="db"):
        # Each replica first finds a dead connection in its pool, and then fails to open a new one.
        for method, order in (("PUT", "b-7"), ("GET", kept), ("GET", kept), ("PUT", "b-7")):
            response = lab.request(method, f"{ORDERS}/{order}", json=CUP if method == "PUT" else None)
            assert response.is_server_error, (
                f"the database was down, and {named(response)} got {response.summary}, expected a 5xx"
            )
    lab.hint("Open a new session for each request, so that one failure does not break the requests that follow.")
    # Each replica may still find a dead connection in its pool.
    recovered = [lab.get(f"{ORDERS}/{kept}") for _ in range(6)]
    for response in recovered[-2:]:
        expect_order(response, kept, "teapot", f"the database had recovered, and GET /orders/{kept}")
    place(lab, kept, "teapot", "the database had recovered, and ")
    lab.hint("A rejected PUT must change nothing. Do not keep the order in memory, or store it later.")
    for response in lab.burst(f"{ORDERS}/b-7", times=2):
        assert response.status == 404, f"PUT /orders/b-7 had failed, but GET got {response.summary}, expected 404"
    expect_no_leak(lab)


@pytest.mark.points(5)
@pytest.mark.hint("The stock team may change its tables at any time. Call its API instead: GET /items/teapot.")
def test_next_version(lab):
    """Customers can still order after stock changes its schema"""
    place(lab, "b-3", "teapot")
    migrated = lab.post(f"{STOCK}/next-version")
    assert migrated.ok, f"POST /next-version got {migrated.summary}, expected 200"
    place(lab, "b-4", "teapot", "stock had renamed a column, and ")
    lab.hint("The `stock` database is private to the stock service. Call its API, and keep your orders in ORDERS_DB.")
    visits = [one for one in lab.events("db.connect") if one.client.startswith("orders") and one.database == "stock"]
    assert not visits, f"{visits[0].client} connected to the `stock` database, expected it to call the stock service"


@pytest.mark.points(3)
@pytest.mark.hint("Look at `pieces` in stock's response. If it is 0, or if stock returns 404, return a 409.")
def test_sold_out(lab, draw):
    """An order is stored only if stock confirms that the item is available"""
    for item in ("kettle", draw.word()):
        refused = lab.put(f"{ORDERS}/b-5", json={"item": item})
        assert refused.status == 409, (
            f"there is no {item} in the warehouse, and PUT /orders/b-5 got {refused.summary}, expected 409"
        )
    # Both replicas have now heard that there are teapots.
    for _ in range(2):
        lab.put(f"{ORDERS}/b-6", json=TEAPOT)

    lab.hint("Without stock, orders cannot know what is left. Ask for every order, and return a 503 if the call fails.")
    with lab.fault("down", from_="orders", to="stock"):
        expect_unavailable(lab, "stock was down")
        lab.hint("Ask stock for every PUT, even if the order already exists, and store nothing until it has responded.")
        for body in (TEAPOT, CUP):
            expect_unavailable(lab, "b-6 existed, stock was down", "b-6", body)
    ways = [500, 503, 429, draw.choice((400, 401, 403, 409, 410, 422)), "garbage", "empty", "reset", "silent"]
    for failure in lab.every_failure("orders", to="stock", ways=ways):
        with failure:
            if failure.way in ("garbage", "empty"):
                lab.hint("Without a number in `pieces`, orders cannot know what is left. Do not use a default value.")
                response = lab.put(f"{ORDERS}/b-5", json=TEAPOT)
                assert response.is_server_error, f"PUT /orders/b-5 got {response.summary}, expected a 5xx"
            elif isinstance(failure.way, int):
                lab.hint("Only a 404 means that there is no such item. Return a 503 for any other error status.")
                expect_unavailable(lab, "stock returned an error")
            elif failure.way:
                lab.hint(EVERY_WAY)
                expect_unavailable(lab, "stock did not respond")
    lab.hint(EVERY_WAY)
    link = {"from_": "orders", "to": "stock"}
    with lab.fault("partition", **link):
        expect_unavailable(lab, "no attempt to connect to stock was answered")
    with lab.fault("limit_data", bytes=20, direction="downstream", **link):
        expect_unavailable(lab, "the connection closed in the middle of stock's response")

    lab.hint('Ask stock about exactly this item. `?`, `#`, `/` and `%` change a URL, so use `quote(item, safe="")`.')
    for item in ("teapot?", f"teapot#{draw.integer(1, 999)}", f"{draw.word()}/../teapot", "%74eapot", "Teapot"):
        refused = lab.put(f"{ORDERS}/b-5", json={"item": item})
        assert refused.status == 409, (
            f"there is no {item!r} in the warehouse, and PUT /orders/b-5 got {refused.summary}, expected 409"
        )

    lab.hint("An exception does not undo a `commit`. Ask stock first, and store the order only if the item is there.")
    stored = lab.get(f"{ORDERS}/b-5")
    assert not stored.ok, f"every PUT /orders/b-5 was rejected, but GET got {stored.summary}, expected 404"
    lab.hint("Ask stock for every PUT, even if the order already exists, and store nothing until it has responded.")
    before = lab.get(f"{ORDERS}/b-6")
    changed = lab.put(f"{ORDERS}/b-6", json={"item": "kettle"})
    assert changed.status == 409, f"PUT /orders/b-6 changed the item to a kettle and got {changed.status}, expected 409"
    if before.ok:
        after = max((lab.get(f"{ORDERS}/b-6") for _ in range(2)), key=lambda response: response.ok)
        expect_order(after, "b-6", "teapot", "a change to b-6 had been rejected, and GET /orders/b-6")

    lab.hint("Ask stock for every PUT. Do not remember that an item was sold out, or that an earlier call failed.")
    for item in ("kettle", "kettle", draw.word()):
        pieces = draw.integer(2, 999)
        with lab.fault("http_abort", httpStatus=200, json=f'{{"item": "{item}", "pieces": {pieces}}}', **link):
            response = lab.put(f"{ORDERS}/b-5", json={"item": item})
        expect_order(response, "b-5", item, f"{pieces} {item}s had been delivered, and PUT /orders/b-5")
    expect_no_leak(lab)


def keep_orders(stored, request):
    """A model of PUT and GET, for orders that exist and items that are in stock."""
    order = request.path.removeprefix("/orders/")
    if request.method == "PUT":
        stored[order] = request.json["item"]
    return 200, {"id": order, "item": stored[order]}


def expect_pool(lab):
    lab.hint("Call `create_engine` once, outside the endpoints, and close every session by using `with`.")
    since = lab.now
    for _ in range(4):
        lab.put(f"{ORDERS}/b-1", json=TEAPOT)
        lab.get(f"{ORDERS}/b-9")
        lab.get(f"{ORDERS}/b-1")
    opened = sum(one.client.startswith("orders") for one in lab.events("db.connect", since=since))
    assert opened <= 2, f"12 requests, one at a time, opened {opened} new database connections, expected them reused"


def expect_no_blocking(lab):
    lab.hint("A `Session` and an `httpx2.Client` both block. Use them only in a plain `def`, which runs in a thread.")
    for slow, method, body in (("stock", "PUT", TEAPOT), ("db", "PUT", TEAPOT), ("db", "GET", None)):
        with lab.fault("latency", latency=300, from_="orders", to=slow):
            lab.burst(f"{ORDERS}/b-1", times=2, method=method, json=body, timeout=0.1)
            responses = lab.burst(HEALTH, times=2)
            if (slow, method) == ("db", "PUT"):
                # A PUT waits for the database several times, and any one of them could block.
                responses += lab.load(HEALTH, every=0.2, for_=2)
        waited = max(response.elapsed for response in responses)
        assert waited <= 0.1, (
            f"while a {method} was waiting for {slow}, GET /health took {waited:.2f} s, expected at most 0.1 s"
        )
        lab.sleep(2)


def expect_harmless_race(lab):
    lab.hint("If two PUTs create one order at once, an INSERT can fail. Let that be a 5xx, or avoid it with an upsert.")
    with lab.fault("latency", latency=50, from_="orders", to="db"):
        responses = lab.burst(f"{ORDERS}/b-2", times=2, method="PUT", json=TEAPOT)
    for response in [response for response in responses if not response.is_server_error] or responses:
        expect_order(response, "b-2", "teapot", "two PUTs created b-2 at once, and one")
    for response in lab.burst(f"{ORDERS}/b-2", times=2):
        expect_order(response, "b-2", "teapot", "two PUTs had created b-2 at once, and GET /orders/b-2")
    expect_no_leak(lab)


def expect_unavailable(lab, when, order="b-5", body=TEAPOT):
    response = lab.put(f"{ORDERS}/{order}", json=body)
    assert response.status in (502, 503, 504), f"{when}, and {named(response)} got {response.summary}, expected 503"
    assert response.elapsed <= 6, f"{when}, and {named(response)} took {response.elapsed:.1f} s, expected at most 6 s"


def expect_no_leak(lab):
    lab.hint("Write your own error message. The exception's text belongs in the log, if anywhere.")
    exceptions = ("psycopg", "Connection refused", "Connection reset", "Server disconnected", "duplicate key")
    lab.assert_no_leak(*exceptions, "fault filter abort", "stock:8002")


def place(lab, order, item, when=""):
    response = lab.put(f"{ORDERS}/{order}", json={"item": item})
    logs = lab.logs("orders") if response.status == 500 else ""
    if response.status == 0:
        lab.hint("orders is not responding. If it has exited, its logs say why.")
    elif response.status == 409:
        lab.hint("The item is in stock, and one unit is enough. Return a 409 only if `pieces` is 0, or for a 404.")
    elif "UniqueViolation" in logs:
        lab.hint("The order already exists. `session.merge(...)` updates it, whereas `session.add(...)` fails.")
    elif "UndefinedTable" in logs:
        lab.hint('That table does not exist. Connect to ORDERS_DB, and set `__tablename__ = "orders"`.')
    assert response.ok, f"{when}PUT /orders/{order} with a {item} got {response.summary}, expected the order"


def expect_order(response, order, item, what):
    expected = {"id": order, "item": item}
    good = response.status == 200 and response.json() == expected
    assert good, f"{what} got {response.summary}, expected {expected}"


def named(response):
    return f"{response.method} {response.url.removeprefix('http://orders:8001')}"
