"""What callers see, however many environments the function has."""

import json
from urllib.parse import unquote

import pytest

HOST = "http://orders:8080"
ORDERS = f"{HOST}/orders"
TEAPOT = f"{ORDERS}/b-1"

EVENT = (
    "AWS Lambda calls `handler` with an event, which FastAPI does not understand. Mangum translates it: replace the "
    "`handler` function with `handler = Mangum(app)`."
)
SHAPE = (
    "Store and return the order as the starter does: the `id` from the path, and the `item` exactly as it was sent, "
    "with status 200 and no other fields."
)
ERRORS = (
    "FastAPI produces these errors for you, provided that Mangum passes it the requests, `put_order` accepts a "
    "`NewOrder`, and `show_order` raises a 404 when `table.load` returns `None`."
)
MEMORY = (
    "Each environment is a separate process, and knows only the orders that it stored itself. Store orders with "
    "`table.save`, and read them with `table.load`."
)
COPY = (
    "Another environment may have changed the order since this one saw it. Keep no copy: every GET reads from the "
    "table, and every PUT writes to it."
)
CONSISTENT = "By default, DynamoDB may return an outdated item. Read with `ConsistentRead=True`, as `table.load` does."
GONE = (
    "Lambda freezes an environment once it has responded, and later shuts it down, along with its memory and its files "
    "in /tmp. Store the order in the table before you respond."
)
APART = (
    "If all orders share one item in the table, two environments that update it at the same time overwrite each "
    "other's changes. Store each order as a separate item."
)
HIDDEN = (
    "Don't hide a failure of the table behind a default, a copy in memory or a background task. Let the exception "
    "through, or turn it into a 503 with a message of your own."
)
ONCE = (
    "The top level of a module runs once per environment, and an endpoint once per request. Create the DynamoDB client "
    "and the table at the top level, as `table.py` does."
)


@pytest.mark.points(2)
def test_stores_an_order(lab, draw):
    """An order can be stored and retrieved"""
    orders = {f"{ORDERS}/b-1": "teapot", f"{ORDERS}/b-10": f" Große Tasse {draw.name()} ☕", f"{ORDERS}/B-1": "teapot", f"{ORDERS}/{draw.id()}": draw.id()}
    orders |= {f"{ORDERS}/b%202": "", f"{ORDERS}/{'b.2_' * 20}": "A very Large teapot. " * 15}
    for url, item in orders.items():
        response = store(lab, url, item)
        lab.hint(EVENT if "Hello" in response.text else SHAPE)
        assert read(response) == order_at(url, item), (
            f"PUT {path(url)} got {response.summary}, expected {json.dumps(order_at(url, item), ensure_ascii=False)}"
        )
        response = lab.get(url)
        lab.hint(GONE if response.status == 404 else SHAPE)
        expect(response, item, "the order was stored")
    for url, item in orders.items():
        expect(lab.get(url), item, f"{len(orders)} different orders were stored")


@pytest.mark.points(1)
@pytest.mark.hint(ERRORS)
def test_errors(lab, draw):
    """Bad requests still get the right errors"""
    unknown = draw.id("b-")
    response = lab.get(f"{ORDERS}/{unknown}")
    assert response.status == 404, f"GET /orders/{unknown} got {response.summary}, expected 404, because there is no such order"
    mistyped = [json.dumps({"item": item}) for item in (draw.integer(1, 999), None, [draw.word()])]
    for body in (*mistyped, "{}", "[]", '"item"', '{"item": "cup"', ""):
        response = lab.put(TEAPOT, body=body, headers={"Content-Type": "application/json"})
        assert response.status == 422, f"PUT /orders/b-1 with the body `{body}` got {response.summary}, expected 422"
    for method, url in (("POST", TEAPOT), ("PUT", f"{HOST}/{draw.word()}/b-1")):
        response = lab.request(method, url, json={"item": "cup"})
        assert 400 <= response.status < 500, f"{method} {path(url)} got {response.summary}, expected 404 or 405"
    response = lab.get(TEAPOT)
    assert response.status == 404, f"every attempt to store b-1 was rejected, and GET /orders/b-1 got {response.summary}, expected 404"
    response = lab.put(TEAPOT, json={"item": "cup", "id": "b-99", draw.word(): "urgent"})
    lab.hint(SHAPE)
    assert read(response) == order_at(TEAPOT, "cup"), (
        f"PUT /orders/b-1 with further fields in its body got {response.summary}, expected them to be ignored"
    )
    lab.hint(ERRORS)
    for method, url, item in (
        ("PUT", TEAPOT, 3),
        ("PATCH", TEAPOT, "kettle"),
        ("DELETE", TEAPOT, "kettle"),
        ("PUT", f"{TEAPOT}/item", "kettle"),
        ("PUT", f"{ORDERS}/", "kettle"),
        ("GET", f"{TEAPOT}/item", None),
        ("GET", f"{HOST}/old/orders/b-1", None),
        ("GET", f"{HOST}/orders-old/b-1", None),
        ("GET", f"{HOST}/", None),
    ):
        response = lab.request(method, url, json=item and {"item": item})
        sent = f" with the item {item!r}" if item else ""
        assert 400 <= response.status < 500, f"{method} {path(url)}{sent} got {response.summary}, expected a 4xx"
    expect(lab.get(TEAPOT), "cup", "a cup was ordered, every attempt to change the order was rejected")
    response = lab.get(f"{ORDERS}/b-99")
    lab.hint(SHAPE)
    assert response.status == 404, (
        f'after PUT /orders/b-1 with "id": "b-99" in its body, GET /orders/b-99 got {response.summary}, expected 404'
    )


@pytest.mark.points(3)
def test_many_at_once(lab, draw):
    """Simultaneous requests all see the order"""
    url, item = new_order(draw)
    store(lab, url, item)
    for response in lab.burst(url, times=3):
        lab.hint(SHAPE if response.ok else MEMORY)
        expect(response, item, "an order was stored, three requests then asked for it at the same time")


@pytest.mark.points(3)
def test_changes(lab, draw):
    """After an order changes, nobody sees the old version"""
    lab.burst(TEAPOT, times=3)
    for item, when in (("teapot", "three requests asked for an order before it existed, it was then stored"),
                       ("kettle", "three requests read an order for a teapot, it was then changed to a kettle")):
        store(lab, TEAPOT, item)
        lab.hint(COPY)
        for response in lab.burst(TEAPOT, times=3):
            expect(response, item, when)
    # Every environment has written "cup" when one of them writes "kettle". Another one then has to write "cup" again.
    for response in lab.burst(TEAPOT, method="PUT", json={"item": "cup"}, times=3):
        lab.hint(SHAPE)
        assert response.status == 200, f"three requests stored b-1 at once, and one got {response.summary}, expected 200"
    store(lab, TEAPOT, "kettle")
    occupy(lab, TEAPOT)
    store(lab, TEAPOT, "cup")
    lab.hint(COPY)
    for response in lab.burst(TEAPOT, times=3):
        expect(response, "cup", "an order was changed from a cup to a kettle and back")
    puts = [("PUT", TEAPOT, {"item": draw.word()}) for _ in range(2)]
    # Either of two simultaneous changes may win, but every environment must see the same winner.
    steps = [*draw.sequence([*puts, ("GET", TEAPOT)]), puts, [("GET", TEAPOT)] * 3]
    lab.compare(keep_latest, {"item": "cup"}, steps)
    lab.hint(CONSISTENT)
    for call in calls(lab, "GetItem", "Query", "Scan"):
        assert json.loads(call.body.text).get("ConsistentRead"), (
            "orders sent DynamoDB an eventually consistent read, expected a strongly consistent one"
        )


@pytest.mark.points(2)
def test_next_morning(lab, draw):
    """The order is still there the next morning"""
    url, item = new_order(draw)
    store(lab, url, item)
    lab.sleep(16 * 3600)
    lab.hint(GONE)
    expect(lab.get(url), item, "an order was stored 16 hours ago")


@pytest.mark.points(1)
def test_two_orders(lab):
    """Two orders can arrive at the same time"""
    store(lab, TEAPOT, "teapot")
    # With two environments ready, neither order has to wait for a cold start.
    lab.burst(TEAPOT, times=2)
    occupy(lab, f"{ORDERS}/b-2", method="PUT", json={"item": "cup"})
    store(lab, f"{ORDERS}/b-3", "kettle")
    lab.sleep(1)
    lab.hint(APART if calls(lab, "PutItem", "UpdateItem") else MEMORY)
    expect(lab.get(f"{ORDERS}/b-2"), "cup", "orders b-2 and b-3 arrived at the same time")
    expect(lab.get(f"{ORDERS}/b-3"), "kettle", "orders b-2 and b-3 arrived at the same time")


@pytest.mark.points(2)
def test_table_fails(lab):
    """When DynamoDB fails, callers get an honest error"""
    for failure in lab.every_failure("orders", to="aws", ways=[400, 500, "reset", "refused", "silent"]):
        url = f"{ORDERS}/f-{failure.number}"
        store(lab, url, "teapot")
        lab.burst(url, times=2)
        store(lab, url, "kettle")
        # A third request needs a new environment, which has to start during the outage.
        times = {"refused": 3, "silent": 1}.get(failure.way, 2)
        # boto3 retries for about 25 s. If DynamoDB hangs, it waits until the function times out.
        with failure:
            reads = lab.burst(url, times=times, timeout=1000)
            write = lab.put(url, json={"item": "cup"}, timeout=1000)
        if failure.way is None:
            lab.hint(MEMORY)
            for response in reads:
                expect(response, "kettle", "an order was changed to a kettle")
            continue
        lab.hint(HIDDEN)
        for response in (*reads, write):
            assert response.status >= 500, f"{response.method} {path(url)} got {response.summary}, expected a 5xx"
        for response in lab.burst(url, times=times):
            expect(response, "kettle", f"changing the order from a kettle to a cup got {write.status}")
        store(lab, url, "cup")
        lab.hint(HIDDEN)
        for response in lab.burst(url, times=times):
            expect(response, "cup", "after the outage, a second attempt changed the order to a cup")
        lab.assert_no_leak("when calling the", "endpoint URL")


@pytest.mark.points(1)
def test_connects_once(lab):
    """An environment reuses its connection to DynamoDB"""
    store(lab, TEAPOT, "teapot")
    lab.get(TEAPOT)
    start = lab.now
    for item in ("cup", "kettle"):
        store(lab, TEAPOT, item)
        response = lab.get(TEAPOT)
        lab.hint(COPY if response.ok else GONE)
        expect(response, item, "the order was stored")
    lab.get(f"{ORDERS}/b-99")
    store(lab, f"{ORDERS}/b-2", "cup")
    lab.hint(MEMORY)
    assert lab.events("http.request", to="aws", since=start), "orders handled six requests without calling DynamoDB, expected it to use the table"
    lab.hint(ONCE)
    count = len(lab.events("net.connect", to="aws", since=start))
    assert count == 0, f"a running environment handled six more requests and opened {count} new connections to DynamoDB, expected none"
    assert not calls(lab, "CreateTable", "DescribeTable", "ListTables", since=start), (
        "a running environment set up the table again for a later request, expected it to do so only when it starts"
    )


def new_order(draw):
    """Returns the URL of an order, and its item."""
    return f"{ORDERS}/{draw.id('b-')}", draw.word()


def keep_latest(order, request):
    """A model of PUT and GET for one order that exists."""
    if request.method == "PUT":
        order["item"] = request.json["item"]
        return 200
    return 200, order_at(request.url, order["item"])


def store(lab, url, item):
    response = lab.put(url, json={"item": item})
    hint = f"{EVENT} If you have done that, read the log of orders." if response.status == 502 else SHAPE
    lab.hint(hint, when=response.status != 200)
    assert response.status == 200, f'PUT {path(url)} with {{"item": "{item}"}} got {response.summary}, expected 200'
    return response


def occupy(lab, url, **request):
    """Sends a request and hangs up, so that the next one arrives while an environment is still busy."""
    lab.burst(url, times=1, timeout=0.0015, **request)


def expect(response, item, when):
    order = order_at(response.url, item)
    assert response.status == 200 and read(response) == order, (
        f"{when}, and GET {path(response.url)} got {response.summary}, expected 200 with {json.dumps(order, ensure_ascii=False)}"
    )


def calls(lab, *actions, since=0):
    """Returns the requests to DynamoDB for any of these actions."""
    targets = {f"DynamoDB_20120810.{action}" for action in actions}
    return [call for call in lab.events("http.request", to="aws", since=since) if any(value in targets for _, value in call.headers)]


def order_at(url, item):
    return {"id": unquote(url.rsplit("/", 1)[1]), "item": item}


def read(response):
    """Returns the JSON in a response, or None if there is none."""
    try:
        return json.loads(response.text)
    except ValueError:
        return None


def path(url):
    return url.removeprefix(HOST)
