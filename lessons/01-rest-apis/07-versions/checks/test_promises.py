"""What must hold in every check, and the traffic that tries to break it."""

import json

import pytest
from test_versions import CENTS, NEW, OLD, ORDERS, V1, V2, has_fields

PHONES = ["555-0100", "+41 44 555 01 00", "(030) 5550100"]


# This check can pass before there is a second version.
@pytest.mark.promise(except_in=["test_old_app"])
@pytest.mark.hint(
    "Let all four endpoints use `add_order` and `find_order`. Convert the price only for the old version's response, "
    "and require `phone` only in the new version."
)
def one_shop_in_two_formats(history):
    """Both versions show exactly the accepted orders, each in its own format"""
    requests = history.requests(f"GET|POST {V1}*", f"GET|POST {V2}*", from_=None, to="orders")
    for request in requests:
        assert not request.is_uncertain, f"{outcome(request)}, expected a success or a 4xx"
    history.assert_consistent(shop, {"o-1": "teapot"}, requests)


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def new_order(turn):
        extra = turn.choice([{}, {}, {"id": "o-1", "price": 1}])
        return {"item": turn.choice([*CENTS, *CENTS, "tea", ""]), **extra}

    def some_id(turn):
        return f"o-{turn.integer(1, 2 + turn.number // 3)}"

    traffic.route(lambda turn: ("POST", ORDERS + V1, new_order(turn)))
    traffic.route(lambda turn: ("POST", ORDERS + V2, new_order(turn) | {"phone": turn.choice([*PHONES, None])}))
    traffic.route(lambda turn: ("GET", f"{ORDERS}{V1}/{some_id(turn)}"))
    traffic.route(lambda turn: ("GET", f"{ORDERS}{V2}/{some_id(turn)}"))
    traffic.route(lambda turn: ("GET", f"{turn.choice([OLD, NEW])}/screens/o-1"))
    reads = [("GET", f"{ORDERS}{version}/o-2") for version in (V1, V2)]
    invalid = [("POST", ORDERS + V1, body) for body in ({}, {"item": None}, {"item": ["cup"]}, [])]
    kettle = "POST", ORDERS + V2, {"item": "kettle", "phone": PHONES[0]}
    send_in_turn(traffic, *invalid, ("POST", ORDERS + V2, {"phone": PHONES[0]}), *reads, kettle, *reads)
    traffic.run(rounds=8, vary=False)


def send_in_turn(traffic, *requests):
    """Adds a scenario with exactly this sequence, which a random order would seldom produce."""
    traffic.crowd(1, routes=[one if callable(one) else lambda _turn, one=one: one for one in requests])


def shop(items, request):
    if request.method == "POST":
        statuses = statuses_for(request)
        assert request.status in statuses, f"{outcome(request)}, expected {statuses[0]}"
        if request.ok:
            order = new_id(request, items)
            items[order] = request.request_json["item"]
            expect_order(request, order, items[order])
    elif (order := request.segments[-1]) in items:
        expect_status(request, f"{order} had been placed", 200)
        expect_order(request, order, items[order])
    else:
        expect_status(request, f"there was no order {order}", 404)


def statuses_for(post):
    """An extra field or an empty phone number may be accepted or rejected."""
    new, fields = post.request_json, {"item", "phone"} if post.path == V2 else {"item"}
    is_complete = isinstance(new, dict) and all(isinstance(new.get(field), str) for field in fields)
    if not is_complete or new["item"] not in CENTS:
        return [422]
    return [201] if new.keys() == fields and all(new.values()) else [201, 422]


def expect_order(request, order, item):
    price = {"amount": CENTS[item], "currency": "EUR"} if request.path.startswith(V2) else CENTS[item] / 100
    expected = {"id": order, "item": item, "price": price}
    assert has_fields(request, expected), f"{outcome(request)}, expected {json.dumps(expected)} in it"


def new_id(post, taken):
    found = post.json().get("id")
    assert isinstance(found, str) and found not in taken, f"{outcome(post)}, expected a new ID"
    return found


def expect_status(request, reason, *statuses):
    assert request.status in statuses, f"{reason}, and {outcome(request)}, expected {statuses[0]}"


def outcome(request):
    body = f" with {request.request_text[:200]}" if request.request_text else ""
    return f"{request}{body} got {request.summary}"
