"""What must hold in every check, and the traffic that tries to break it."""

from collections import defaultdict

import pytest
from test_cold_starts import FRESH, GUESSED, SAME, SHOP, read, zones_to

FIRST_PRICE = 150
STALE_AFTER = 61  # a minute, and a second's tolerance


@pytest.mark.promise
@pytest.mark.hint(f"{FRESH} {GUESSED}")
def quotes_a_recent_price(history):
    """Every quote uses a price that applied during the last minute"""
    changes = [put for put in history.requests("PUT /delivery") if put.ok or put.is_uncertain]
    for get in history.requests("GET /delivery/{postcode}"):
        if get.ok:
            postcode = int(get.segments[1])
            allowed = sorted(cents * zones_to(postcode) for cents in recent_prices(changes, get))
            assert read(get) in [{"postcode": postcode, "cents": cents} for cents in allowed], (
                f"{get} got {get.summary}, expected that postcode and {' or '.join(map(str, allowed))} cents"
            )


@pytest.mark.promise
@pytest.mark.hint(SAME)
def returns_the_latest_order(history):
    """Every environment returns the latest version of an order"""

    def model(order, request):
        if request.method == "PUT":
            order.update(id=request.segments[1], item=request.request_json["item"])
        if not request.is_uncertain:
            is_right = read(request) == order if order else request.status == 404
            assert is_right, f"{request} got {request.summary}, expected {order or 404}"

    by_id = defaultdict(list)
    for request in filter(is_valid, history.requests("GET|PUT /orders/{id}")):
        by_id[request.path].append(request)
    for requests in by_id.values():
        history.assert_consistent(model, {}, requests)


@pytest.mark.promise
@pytest.mark.hint(SAME)
def validates_as_before(history):
    """While DynamoDB is healthy, valid requests are served and all others get a 422"""
    for request in history.requests(to="orders"):
        is_unknown = request.status == 404 and str(request).startswith("GET /orders/")
        if not request.faults() and not is_unknown:
            expected = 200 if is_valid(request) else 422
            assert request.status == expected, f"{request} got {request.summary}, expected {expected}"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def quote(turn):
        return "GET", f"{SHOP}/delivery/{turn.near(0, 115, 30_115, 90_115, 99_999)}"

    def order(turn):
        return f"{SHOP}/orders/{turn.choice(['delivery', 'Delivery'])}"

    def change_and_wait(turn):
        """a new price, followed by a minute of quotes"""
        turn.lab.put(f"{SHOP}/delivery", json={"cents": turn.choice([0, 1, turn.number * 1001])})
        for pause in (turn.integer(1, 30), 30, 31):
            turn.lab.sleep(pause)
            turn.lab.at_once(quote(turn), quote(turn))

    traffic.setup(change_back)
    traffic.route(change_and_wait)
    traffic.route(lambda turn: ("PUT", order(turn), {"item": turn.choice(["", "0", "thé", turn.word()])}))
    traffic.route(lambda turn: ("GET", order(turn)))
    traffic.run(rounds=1, vary=False)


def change_back(lab):
    """An environment stores a price for the second time, after another has replaced it. No float can hold it."""
    change, quote = ("PUT", f"{SHOP}/delivery", {"cents": 2**53 + 1}), ("GET", f"{SHOP}/delivery/80331")
    lab.at_once(change, change)
    lab.put(f"{SHOP}/delivery", json={"cents": 7})
    lab.at_once(quote, change)
    lab.sleep(STALE_AFTER + 1)
    lab.at_once(quote, quote)


def recent_prices(changes, get):
    """The prices that had not certainly been replaced a minute before the request."""
    settled = max((put.sent for put in changes if put.ok and put.ended <= get.sent - STALE_AFTER), default=None)
    recent = {put.request_json["cents"] for put in changes if put.sent <= get.ended and put.ended >= (settled or 0)}
    return recent | {FIRST_PRICE} if settled is None else recent


def is_valid(request):
    match request.method, request.segments, request.request_json:
        case "GET", ["delivery", postcode], _:
            return postcode.isdigit() and int(postcode) < 100_000
        case "PUT", ["delivery"], {"cents": int(cents)}:
            return cents >= 0
        case ("GET", ["orders", _], _) | ("PUT", ["orders", _], {"item": str()}):
            return True
    return False
