"""What stock's callers get, and what customers get from orders. The console calls stock on the checks' behalf."""

from urllib.parse import unquote

import pytest

ORDERS, CONSOLE, TILL = "http://orders:8001", "http://console:8002", "http://till:8003"
TEAPOTS = {"item": "teapot", "quantity": 2}
LINK = {"from_": "orders", "to": "stock"}
ENDPOINTS = [("GET", f"{ORDERS}/products/teapot", None), ("PUT", f"{ORDERS}/orders/o-9", {"item": "cup", "quantity": 1})]
ABORT = "Refuse a call with `await context.abort(code, details)`. Without `await`, the method carries on."
EMPTY = "A client that does not know `warehouse` leaves it out, so stock reads an empty string. Treat that as London."
NUMBERS = "The till reads fields by number. Keep the numbers and types of the fields that till/stock.proto has."
REUSED = "The till takes field 4 for the shelf. Give a new field a number that has never been used."
TABLE = "Catch `grpc.aio.AioRpcError` for both endpoints, and choose the status by `error.code()`, as in the table."
PRIVATE = "`error.details()` can hold addresses and exceptions. Log it, and give the customer a message of your own."


# Ends a step. It earns no points, because test_server covers it.
@pytest.mark.points(0)
@pytest.mark.hint("Declare the method and its fields in protos/stock.proto, with the names and types in the text.")
def test_declared(lab):
    """stock.proto declares Reserve and its request"""
    fields = {"order_id": "o-1", "item": "cup", "quantity": 2}
    response = lab.post(f"{CONSOLE}/Reserve", json=fields)
    assert response.status == 200, f"the console could not call Reserve with {fields}: it got {response.summary}"


@pytest.mark.points(3)
def test_server(lab, draw):
    """stock reserves units, and refuses a bad call with the right code"""
    lab.hint("In `GetItem`, test whether the warehouse lists the item. " + ABORT)
    rpc(lab, "GetItem", {"name": draw.word()}, "NOT_FOUND")
    lab.hint("Subtract the quantity from the entry's `units`, and return what remains as `left`.")
    quantity = draw.integer(2, 10)
    left = 12 - quantity
    reserve(lab, {"order_id": draw.id("o-"), "item": "teapot", "quantity": quantity}, left=left)
    expect_units(lab, "teapot", left, f"{quantity} of 12 teapots had been reserved")

    lab.hint("A missing field arrives as 0 or as an empty string. Refuse an empty ID, and any quantity below 1.")
    for fields in [
        {"order_id": "o-2", "item": "teapot"},
        {"order_id": "o-3", "item": "teapot", "quantity": draw.integer(-99, -1)},
        TEAPOTS,
    ]:
        rpc(lab, "Reserve", fields, "INVALID_ARGUMENT")
    lab.hint(ABORT)
    rpc(lab, "Reserve", {"order_id": "o-4", "item": draw.word(), "quantity": 1}, "NOT_FOUND")
    rpc(lab, "Reserve", {"order_id": "o-5", "item": "teapot", "quantity": left + 1}, "FAILED_PRECONDITION")
    lab.hint("Change `units` only after the request has passed every test.")
    expect_units(lab, "teapot", left, f"{left} teapots were left, stock had refused several calls")
    lab.hint("An order may be for a single unit, or for all that are left.")
    reserve(lab, {"order_id": "o-6", "item": "teapot", "quantity": left}, left=0)
    reserve(lab, {"order_id": "o-7", "item": "cup", "quantity": 1}, left=39)


# Ends a step. It earns no points, because test_rest_api covers it.
@pytest.mark.points(0)
def test_products(lab):
    """orders shows stock's items, over one channel"""
    lab.hint("Call `GetItem`, and build the response from the message's attributes. Those hold the defaults too.")
    expect(lab.get(f"{ORDERS}/products/teapot"), 200, {"name": "teapot", "units": 12})
    expect(lab.get(f"{ORDERS}/products/kettle"), 200, {"name": "kettle", "units": 0})
    lab.hint("Open one channel in the app's lifespan, and use its stub for every request.")
    opened = len(lab.events("net.connect", **LINK))
    assert opened <= 1, f"orders opened {opened} connections to stock, expected one for all its calls"


@pytest.mark.points(3)
def test_rest_api(lab, draw):
    """orders offers stock's methods as a REST API, over one channel"""
    lab.hint("Call `GetItem`, and build the response from the message's attributes. Those hold the defaults too.")
    expect(lab.get(f"{ORDERS}/products/teapot"), 200, {"name": "teapot", "units": 12})
    expect(lab.get(f"{ORDERS}/products/kettle"), 200, {"name": "kettle", "units": 0})
    lab.hint("Call `Reserve` with the ID from the path, and return that ID together with the reservation's `left`.")
    order, quantity = draw.id("o-"), draw.integer(1, 11)
    left = 12 - quantity
    expect(put(lab, order, {"item": "teapot", "quantity": quantity}), 200, {"id": order, "left": left})
    expect_units(lab, "teapot", left, f"a customer had ordered {quantity} of 12 teapots")
    expect(put(lab, "o-2", {"item": "teapot", "quantity": left}), 200, {"id": "o-2", "left": 0})
    lab.hint("Ask stock each time: its units change.")
    expect(lab.get(f"{ORDERS}/products/teapot"), 200, {"name": "teapot", "units": 0}, "the teapots had sold out, and ")

    lab.hint("An `int32` cannot hold every Python integer. Limit `quantity` to 1 to 1000 in the Pydantic model.")
    for quantity in (0, 10**20, 1001, draw.integer(1002, 10**6)):
        expect(put(lab, "o-3", {"item": "cup", "quantity": quantity}), 422, when=f"with a quantity of {quantity}, ")

    lab.hint("Open one channel in the app's lifespan, and use its stub for every request.")
    opened = len(lab.events("net.connect", **LINK))
    assert opened <= 1, f"orders opened {opened} connections to stock, expected one for all its calls"
    lab.hint("Use `grpc.aio`, and await each call, so that customers do not wait for each other.")
    with lab.fault("latency", latency=300, direction="downstream", **LINK):
        responses = lab.burst(f"{ORDERS}/products/cup", times=5)
    for response in responses:
        expect(response, 200, when="stock took 0.3 s to respond, and ")
        assert response.elapsed <= 0.55, (
            f"stock took 0.3 s to respond, and one of five simultaneous requests took {response.elapsed:.2f} s, "
            "expected at most 0.55 s"
        )


@pytest.mark.points(3)
def test_errors(lab):
    """orders translates each code, reveals nothing, and recovers"""
    connect(lab)
    lab.hint(TABLE)
    expect(lab.get(f"{ORDERS}/products/elephant"), 404)
    expect(put(lab, "o-1", {"item": "elephant", "quantity": 1}), 404, when="for an elephant, ")
    expect(put(lab, "o-2", {"item": "cup", "quantity": 1000}), 409, when="for 1000 of 40 cups, ")

    with lab.fault("down", **LINK):
        for method, url, body in ENDPOINTS:
            response = lab.request(method, url, json=body)
            if response.status == 504:
                lab.hint("Without a connection, let the call fail at once. Leave out retries and `wait_for_ready`.")
            expect(response, 503, when="stock was unreachable, and ")
    lab.hint(PRIVATE)
    lab.assert_no_leak("50051", "to all addresses", "AioRpcError", "Socket closed", "Connection reset")
    lab.hint("Keep the channel open after an error. It reconnects by itself.")
    lab.sleep(10)
    for method, url, body in ENDPOINTS:
        expect(lab.request(method, url, json=body), 200, when="stock had been reachable again for 10 s, and ")

    need_visible_calls(lab)
    lab.hint("Any code that is not in the table is a fault between your services, not the customer's. Return 502.")
    for status, code in [(500, "UNKNOWN"), (400, "INTERNAL"), (401, "UNAUTHENTICATED"), (404, "UNIMPLEMENTED")]:
        start = lab.now
        with lab.fault("http_abort", httpStatus=status, **LINK):
            for method, url, body in ENDPOINTS:
                expect(lab.request(method, url, json=body), 502, when=f"stock returned {code}, and ")
    lab.hint(PRIVATE)
    details = [dict(one.headers).get("grpc-message") for one in lab.events("http.response", since=start, **LINK)]
    lab.assert_no_leak(*{unquote(text) for text in details if text})


@pytest.mark.points(3)
def test_deadline(lab):
    """Every call from orders has a deadline of 1 s"""
    connect(lab)
    for method, url, body in ENDPOINTS:
        lab.hint("A slow response is still useful. Allow each call 1 s: `timeout` is in seconds.")
        with lab.fault("latency", latency=850, direction="downstream", **LINK):
            expect(lab.request(method, url, json=body), 200, when="stock took 0.85 s to respond, and ")
        lab.hint("A call has no deadline by default. Pass `timeout=1`, in seconds, and turn DEADLINE_EXCEEDED into 504.")
        with lab.fault("latency", latency=3000, direction="downstream", **LINK):
            response = lab.request(method, url, json=body)
        expect(response, 504, when="stock took 3 s to respond, and ")
        assert response.elapsed <= 1.2, f"{named(response)} took {response.elapsed:.2f} s, expected at most 1.2 s"
        lab.sleep(4)

    need_visible_calls(lab)
    lab.hint("Only gRPC's own deadline travels to the server. Pass `timeout=1` to the stub's method.")
    for call in lab.events("http.request", **LINK):
        assert "grpc-timeout" in dict(call.headers), (
            f"orders called {call.path} without the header grpc-timeout, expected the call to carry its deadline"
        )


@pytest.mark.points(3)
def test_repeats(lab, draw):
    """An order that missed its deadline is safe to repeat"""
    connect(lab)
    everything = {"item": "teapot", "quantity": 12}
    with lab.fault("latency", latency=2000, direction="downstream", **LINK):
        put(lab, "o-1", everything)
    lab.sleep(3)
    lab.hint("Remember each reservation in stock by its order ID. Look it up before you count the units.")
    when = "stock had reserved the last 12 teapots for o-1, but responded late. On the second attempt, "
    expect(put(lab, "o-1", everything), 200, {"id": "o-1", "left": 0}, when)

    each = draw.integer(2, 8)
    cups = {"item": "cup", "quantity": each}
    lab.hint("Store the first response, and return it again without changing `units`.")
    reserve(lab, {"order_id": "o-2", **cups}, left=40 - each)
    reserve(lab, {"order_id": "o-3", **cups}, left=40 - 2 * each)
    reserve(lab, {"order_id": "o-2", **cups}, left=40 - each, when=f"o-2 and o-3 had each reserved {each} of 40 cups. Repeating ")

    lab.hint("Store what each order asked for. If its ID comes back with another item or quantity, use ALREADY_EXISTS.")
    when = "the ID belonged to a different order, and "
    rpc(lab, "Reserve", {"order_id": "o-1", **everything, "item": "cup"}, "ALREADY_EXISTS", when)
    rpc(lab, "Reserve", {"order_id": "o-2", **cups, "quantity": 1}, "ALREADY_EXISTS", when)
    lab.hint(TABLE)
    expect(put(lab, "o-2", {**cups, "quantity": 1}), 409, when=when)
    lab.hint("Neither a repeated order nor a refused one may change `units`.")
    expect_units(lab, "cup", 40 - 2 * each, f"two orders had each reserved {each} of 40 cups")

    lab.hint("Remember an order only once it has succeeded.")
    too_many, left = 41 - 2 * each, 40 - 3 * each
    rpc(lab, "Reserve", {"order_id": "o-4", **cups, "quantity": too_many}, "FAILED_PRECONDITION")
    reserve(lab, {"order_id": "o-4", **cups}, left=left, when=f"stock had refused o-4 for {too_many} cups, and ")

    lab.hint("Two copies of an order can arrive at once. Await nothing between looking its ID up and storing it.")
    urls = [f"{ORDERS}/orders/{draw.id('o-')}" for _ in range(3)]
    # The first ID is used for two different orders.
    quantities = draw.integers(1, 12, count=4)
    orders = [("PUT", url, {**cups, "quantity": quantity}) for url, quantity in zip([*urls, urls[0]], quantities)]
    steps = [*draw.sequence(orders, twice=2), ("GET", f"{ORDERS}/products/cup")]
    lab.compare(sell_cups, {"left": left, "orders": {}}, steps)


@pytest.mark.points(3)
def test_warehouses(lab, draw):
    """Callers can choose a warehouse, and get London if they do not"""
    lab.hint("Look the item up in the request's warehouse, and put that warehouse's name into the `Item`.")
    for asked, warehouse, units in [("leeds", "leeds", 3), ("london", "london", 12), ("", "london", 12)]:
        if not asked:
            lab.hint(f"{EMPTY} The `Item` must then name London too.")
        item = rpc(lab, "GetItem", {"name": "teapot", **({"warehouse": asked} if asked else {})})
        assert (item.get("warehouse"), int(item.get("units", 0))) == (warehouse, units), (
            f"GetItem for a teapot in the warehouse {asked!r} returned {item}, expected {units} units in {warehouse}"
        )
    lab.hint("Use INVALID_ARGUMENT for an unknown warehouse, and NOT_FOUND for an item that a warehouse does not list.")
    unknown = draw.word()
    for warehouse, code in [(unknown, "INVALID_ARGUMENT"), ("leeds", "NOT_FOUND")]:
        rpc(lab, "GetItem", {"name": "cup", "warehouse": warehouse}, code)
        rpc(lab, "Reserve", {"order_id": "o-1", "item": "cup", "quantity": 1, "warehouse": warehouse}, code)

    lab.hint("Pass `warehouse` on from the query and from the body, and use it in both of stock's methods.")
    expect(put(lab, "o-2", {**TEAPOTS, "warehouse": "leeds"}), 200, {"id": "o-2", "left": 1}, "for 2 of Leeds's 3, ")
    expect(lab.get(f"{ORDERS}/products/teapot?warehouse=leeds"), 200, {"name": "teapot", "units": 1})
    expect_units(lab, "teapot", 12, "only Leeds had sold teapots")
    lab.hint("The warehouse is part of an order. Compare it too when an ID comes back.")
    expect(put(lab, "o-2", {**TEAPOTS, "warehouse": "london"}), 409, when="o-2 was an order from Leeds. For London, ")
    lab.hint("An empty `warehouse` means London. Fill that in before you store an order, or compare it with another.")
    reserve(lab, {"order_id": "o-4", **TEAPOTS}, left=10)
    when = "o-4 had reserved 2 teapots without naming a warehouse. Repeating "
    reserve(lab, {"order_id": "o-4", **TEAPOTS, "warehouse": "london"}, left=10, when=when)
    lab.hint(TABLE)
    expect(lab.get(f"{ORDERS}/products/teapot?warehouse={unknown}"), 422)
    expect(put(lab, "o-3", {**TEAPOTS, "warehouse": unknown}), 422, when=f"for the warehouse {unknown}, ")


@pytest.mark.points(2)
def test_reserved(lab):
    """The field shelf is gone, and its number and name are reserved"""
    lab.hint("The checks need the console and the message `Item`. Undo any change to the console, and keep that name.")
    response = lab.get(f"{CONSOLE}/schema")
    expect(response, 200)
    messages = {message["name"]: message for message in response.json()["messageType"]}
    assert "Item" in messages, f"stock.proto has the messages {', '.join(messages)}, expected Item among them"
    item = messages["Item"]
    for field in item.get("field", []):
        lab.hint("Delete `shelf` from the schema, and stop setting it." if field["name"] == "shelf" else REUSED)
        assert field["number"] != 4 and field["name"] != "shelf", (
            f"Item has the field `{field['name']} = {field['number']}`, expected none called shelf or numbered 4"
        )
    lab.hint('Keep the next developer from reusing the field: add `reserved 4;` and `reserved "shelf";` to `Item`.')
    assert any(one["start"] <= 4 < one["end"] for one in item.get("reservedRange", [])), (
        "Item leaves the number 4 free, expected it to be reserved"
    )
    assert "shelf" in item.get("reservedName", []), "Item leaves the name shelf free, expected it to be reserved"


@pytest.mark.points(2)
def test_till(lab):
    """The till still works with its old schema"""
    for name, units, incoming, shelf in [("teapot", 12, 30, "A3"), ("kettle", 0, 5, "C2")]:
        response = lab.get(f"{TILL}/scan/{name}")
        lab.hint(EMPTY if "INVALID_ARGUMENT" in response.text else NUMBERS + " Keep the package, service and method too.")
        expect(response, 200, {"name": name, "units": units, "incoming": incoming})
        lab.hint(REUSED)
        shown = response.json().get("shelf")
        assert shown in (shelf, "ask a colleague"), (
            f"{named(response)} showed the shelf {shown!r}, expected {shelf!r} or 'ask a colleague'"
        )
    # The till's copy is an ordinary file, so the till alone does not prove that the numbers are the old ones.
    lab.hint(NUMBERS)
    messages = {one["name"]: one for one in parsed(lab.get(f"{CONSOLE}/schema")).get("messageType", [])}
    for message, numbers in [("ItemRequest", {"name": 1}), ("Item", {"name": 1, "units": 2, "incoming": 3})]:
        for field in messages.get(message, {}).get("field", []):
            old = numbers.get(field["name"], field["number"])
            assert field["number"] == old, f"{message}.{field['name']} has the number {field['number']}, expected {old}"


def sell_cups(stock, request):
    """A model of both endpoints of orders, for London's cups."""
    reason = f"the stock of cups was {stock['left']}"
    if request.method == "GET":
        return 200, {"units": stock["left"]}
    order, quantity = request.path.removeprefix("/orders/"), request.json["quantity"]
    if order in stock["orders"]:
        first, response = stock["orders"][order]
        reason = f"{order} had been accepted with a quantity of {first}"
        return (200, response, reason) if quantity == first else (409, reason)
    if quantity > stock["left"]:
        return 409, reason
    stock["left"] -= quantity
    response = {"id": order, "left": stock["left"]}
    stock["orders"][order] = (quantity, response)
    return 200, response, reason


def rpc(lab, method, fields, code="OK", when=""):
    """Calls stock through the console, and returns the fields of its response."""
    response = lab.post(f"{CONSOLE}/{method}", json=fields)
    if response.status != 200:
        lab.hint("Declare the method and its fields in protos/stock.proto, with the names and types in the text.")
    assert response.status == 200, f"the console could not call {method} with {fields}: it got {response.summary}"
    result = response.json()
    if result["code"] == "UNIMPLEMENTED":
        lab.hint("Give the class `Stock` a method with exactly the name of the rpc.")
    if result["code"] == "INVALID_ARGUMENT" and method == "GetItem" and "warehouse" not in fields:
        lab.hint(EMPTY)
    seen = result["code"] + (f" ({result['details'][:200]})" if result.get("details") else "")
    assert result["code"] == code, f"{when}{method} with {fields} ended with {seen}, expected {code}"
    return result.get("response", {})


def reserve(lab, fields, left, when=""):
    seen = int(rpc(lab, "Reserve", fields, when=when).get("left", 0))
    assert seen == left, f"{when}Reserve with {fields} returned {seen} as `left`, expected {left}"


def expect_units(lab, name, units, when):
    seen = int(rpc(lab, "GetItem", {"name": name}).get("units", 0))
    assert seen == units, f"{when}, and GetItem then reported {seen} units of {name}, expected {units}"


def connect(lab):
    """Has orders open its connection, so that a fault delays only the calls."""
    lab.hint("This check builds on the first two. Make those pass first.")
    expect(lab.get(f"{ORDERS}/products/teapot"), 200)


def need_visible_calls(lab):
    """In an exported project, the tap passes gRPC on without reading it."""
    lab.post(f"{CONSOLE}/GetItem", json={"name": "teapot"})
    if not lab.events("http.request", to="stock"):
        pytest.skip("the rest of this check looks into gRPC calls, which only the sandbox can do")


def put(lab, order_id, order):
    return lab.put(f"{ORDERS}/orders/{order_id}", json=order)


def expect(response, status, fields=None, when=""):
    assert response.status == status, f"{when}{named(response)} got {response.summary}, expected {status}"
    if fields is not None:
        assert fields.items() <= parsed(response).items(), (
            f"{when}{named(response)}: the body was {response.text}, expected {fields} in it"
        )


def parsed(response):
    try:
        body = response.json()
    except ValueError:
        return {}
    return body if isinstance(body, dict) else {}


def named(response):
    return f"{response.method} {response.url}"
