"""What must hold in every check, and the traffic that tries to break it."""

import pytest
from test_grpc import CONSOLE, ORDERS, TILL, connect, parsed

UNITS = {"london": {"teapot": 12, "cup": 40, "kettle": 0}, "leeds": {"teapot": 3, "kettle": 8}}
INCOMING = {"london": {"teapot": 30, "cup": 200, "kettle": 5}, "leeds": {"teapot": 0, "kettle": 2}}
STATUSES = {"OK": 200, "INVALID_ARGUMENT": 422, "NOT_FOUND": 404, "FAILED_PRECONDITION": 409, "ALREADY_EXISTS": 409}
READS = ("GET /products/{name}", "GET /scan/{name}", "POST /GetItem")
WRITES = ("PUT /orders/{id}", "POST /Reserve")


@pytest.mark.promise(except_in=["test_declared"])
@pytest.mark.hint(
    "Change `units` and remember an order only once it has passed every test. A repeat has the same warehouse, item "
    "and quantity, and gets the first response."
)
def everyone_sees_one_stock(history):
    """Orders, the console and the till all see one stock, from which each order takes its units once"""
    history.assert_consistent(stock, {"units": UNITS, "orders": {}}, history.requests(*READS, *WRITES))


@pytest.mark.promise
@pytest.mark.hint("Refuse a bad call in stock with `await context.abort(...)`, and translate its code in orders.")
def fails_only_in_an_outage(history):
    """While stock is healthy, no request ends in a 5xx"""
    for request in history.requests(*READS, *WRITES):
        assert not request.is_uncertain or request.faults(before=10), (
            f"stock was healthy, and {described(request)} got {request.summary}, expected a 200 or a 4xx"
        )


@pytest.mark.promise
@pytest.mark.hint("Pass `timeout=1` in every call, and do not let requests wait for each other.")
def responds_in_time(history):
    """Orders responds within the deadline of its call"""
    history.assert_within(1.2, to="orders")


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(connect)
    for route in (place, reserve, show, get_item):
        traffic.route(route)
    traffic.route("PUT", f"{ORDERS}/orders/o-0", {"item": "cup", "quantity": -(2**31) - 1})
    traffic.route(lambda turn: ("GET", f"{TILL}/scan/{turn.choice(UNITS['london'])}"))
    traffic.run(rounds=5, vary=False)


def place(turn):
    return "PUT", f"{ORDERS}/orders/{draw_id(turn)}", draw_order(turn)


def reserve(turn):
    return "POST", f"{CONSOLE}/Reserve", {"order_id": draw_id(turn), **draw_order(turn)}


def show(turn):
    order = draw_order(turn)
    return "GET", f"{ORDERS}/products/{order['item']}?warehouse={order.get('warehouse', 'london')}"


def get_item(turn):
    order = draw_order(turn)
    return "POST", f"{CONSOLE}/GetItem", {"name": order["item"], "warehouse": order.get("warehouse", "")}


def draw_id(turn):
    return turn.choice(["o-1", "O-1", f"o-{turn.number}", f"o-{turn.number}"])


def draw_order(turn):
    item = turn.choice(["teapot", "teapot", "kettle", "cup"])
    order = {"item": item, "quantity": turn.choice([-1, 1, 1, 1, 3, 3, 4, 8, 1000])}
    warehouse = turn.choice([None, None, "london", "leeds", "leeds", "leeds", "york"])
    return {**order, "warehouse": warehouse} if warehouse else order


def stock(state, request):
    """A model of stock, as each of its three clients shows it."""
    name = request.segments[-1]
    fields = {**request.query, **(request.request_json or {})}
    warehouse = fields.get("warehouse") or "london"
    if request.method == "PUT" and fields["quantity"] > 1000:
        codes, result = ["INVALID_ARGUMENT"], {}
    elif request.method == "PUT" or name == "Reserve":
        order = name if request.method == "PUT" else fields.get("order_id")
        codes, result = take(state, order, warehouse, fields["item"], fields.get("quantity", 0))
    else:
        codes, result = look_up(state, warehouse, fields.get("name", name))
    if not request.is_uncertain:
        expect(request, codes, result)


def look_up(state, warehouse, item):
    if warehouse not in UNITS:
        return ["INVALID_ARGUMENT"], {}
    if item not in UNITS[warehouse]:
        return ["NOT_FOUND"], {}
    return ["OK"], {"name": item, "units": state["units"][warehouse][item], "incoming": INCOMING[warehouse][item]}


def take(state, order, *wanted):
    """Returns the possible codes, and the response. A call with several problems may be refused for any of them."""
    warehouse, item, quantity = wanted
    earlier, response = state["orders"].get(order, (None, None))
    if earlier == wanted:
        return ["OK"], response
    codes, entry = look_up(state, warehouse, item)
    problems = [] if entry else codes
    if not order or quantity < 1:
        problems.append("INVALID_ARGUMENT")
    if earlier:
        problems.append("ALREADY_EXISTS")
    if entry and quantity > entry["units"]:
        problems.append("FAILED_PRECONDITION")
    if problems:
        return problems, {}
    state["units"][warehouse][item] -= quantity
    response = {"left": entry["units"] - quantity}
    state["orders"][order] = wanted, response
    return ["OK"], response


def expect(request, codes, result):
    body, seen = parsed(request), f"{described(request)} got {request.summary}"
    if request.to == "console":
        assert body.get("code") in codes, f"{seen}, expected {codes[0]}"
        body = {"units": 0, "incoming": 0, "left": 0, **body.get("response", {})}
    else:
        assert request.status in map(STATUSES.get, codes), f"{seen}, expected {STATUSES[codes[0]]}"
    if request.method == "PUT" and request.ok:
        result = {"id": request.segments[1], **result}
    for field, value in result.items():
        if (request.to, field) != ("orders", "incoming"):
            assert str(body.get(field)) == str(value), f"{seen}, expected {value} as `{field}`"


def described(request):
    return f"{request} with {request.request_text}" if request.request_text else str(request)
