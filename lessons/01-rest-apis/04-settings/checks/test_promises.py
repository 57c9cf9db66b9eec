"""What must hold in every check, and the traffic that tries to break it."""

import json

import pytest
from test_settings import CLOSED, SHOPS

PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
AT_START = {"o-1": {"id": "o-1", "item": "teapot", "quantity": 1, "gift": False}}


# These checks can pass before the service reads its settings.
@pytest.mark.promise(except_in=["test_the_rest_still_works", "test_unknown_orders"])
@pytest.mark.hint(
    "Take the currency, the delivery charge and `closed` from the settings, and look each order up in ORDERS. "
    "Leave everything else as it was."
)
def follows_its_settings(history):
    """Every response fits the shop's settings and its orders"""
    for city, settings in SHOPS.items():
        requests = history.requests("/shop", "/orders/*", to=city)
        for request in requests:
            if settings["closed"] and request.method == "PUT":
                expect_closed(request)
            else:
                assert not request.is_uncertain, f"{outcome(request)}, expected a success or a 4xx"
        served = [request for request in requests if request.method == "GET" or not settings["closed"]]
        history.assert_consistent(shop, AT_START, served)


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def some_order(turn):
        city = turn.choice(["berlin", "berlin", *SHOPS])
        return f"http://{city}:8001/orders/{turn.choice(['o-1', 'o-1', 'O-1', '7'])}"

    @traffic.route
    def put(turn):
        new = {"item": turn.choice([*PRICES, *PRICES, "tray"]), "quantity": turn.choice([0, 1, 1, 2, 7, 1000])}
        return "PUT", some_order(turn), new

    traffic.route(lambda turn: ("PUT", f"{some_order(turn)}/gift"))
    traffic.route(lambda turn: ("GET", f"{some_order(turn)}/bill"))
    traffic.route(lambda turn: ("GET", some_order(turn)))
    traffic.route(lambda turn: ("GET", f"http://{turn.choice(SHOPS)}:8001/{turn.choice(['shop', 'shop', 'health'])}"))
    order = "http://zurich:8001/orders/z-1"
    bill, wrap = ("GET", f"{order}/bill"), ("PUT", f"{order}/gift")
    many, one = ("PUT", order, {"item": "cup", "quantity": 10**6}), ("PUT", order, {"item": "cup"})
    send_in_turn(traffic, bill, wrap, many, bill, wrap, wrap, bill, one, bill, wrap, ("GET", order))
    traffic.run(rounds=12, vary=False)


def send_in_turn(traffic, *requests):
    """Adds a scenario with exactly this sequence, which a random order would seldom produce."""
    traffic.crowd(1, routes=[one if callable(one) else lambda _turn, one=one: one for one in requests])


def expect_closed(put):
    """If something else is wrong with the request too, either error may come first."""
    if put.segments[2:] == ["gift"]:
        others = [] if put.segments[1] in AT_START else [404]
    else:
        others = [] if is_valid(put.request_json) else [422]
    expect_status(put, "the shop was closed", *CLOSED, *others)


def shop(orders, request):
    settings = SHOPS[request.to]
    match request.method, request.segments:
        case "GET", ["shop"]:
            expect_fields(request, settings)
        case "PUT", ["orders", _] if not is_valid(request.request_json):
            expect_status(request, "the order was invalid", 422)
        case "PUT", ["orders", order]:
            reason, status = (f"{order} existed", 200) if order in orders else (f"{order} was new", 201)
            expect_status(request, reason, status)
            orders[order] = {"id": order, "quantity": 1, **request.request_json, "gift": False}
            expect_fields(request, orders[order])
        case _, ["orders", order, *_] if order not in orders:
            expect_status(request, f"there was no order {order}", 404)
        case "PUT", ["orders", order, "gift"]:
            orders[order]["gift"] = True
            expect_fields(request, orders[order])
        case "GET", ["orders", order, "bill"]:
            total = PRICES[orders[order]["item"]] * orders[order]["quantity"] + settings["delivery"]
            expect_fields(request, {"total": total, "currency": settings["currency"]})
        case "GET", ["orders", order]:
            expect_fields(request, orders[order])


def is_valid(new):
    if not isinstance(new, dict) or not new.keys() <= {"item", "quantity"}:
        return False
    quantity = new.get("quantity", 1)
    return str(new.get("item")) in PRICES and isinstance(quantity, int) and quantity >= 1


def expect_status(request, reason, *statuses):
    assert request.status in statuses, f"{reason}, and {outcome(request)}, expected {statuses[0]}"


def expect_fields(request, expected):
    assert contains(request.json(), expected), f"{outcome(request)}, expected {json.dumps(expected)} in it"


def contains(found, expected):
    return isinstance(found, dict) and expected.items() <= found.items()


def outcome(request):
    body = f" with {request.request_text[:200]}" if request.request_text else ""
    return f"{request} in {request.to}{body} got {request.summary}"
