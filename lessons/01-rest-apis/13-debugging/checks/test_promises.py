"""What must hold in every check, and the traffic that tries to break it."""

import json

import pytest
from test_debugging import GRAMS, ORDERS, PRICES, VOUCHERS


@pytest.mark.promise
@pytest.mark.hint("Press Debug, and compare `price`, `postage` and `discount` with what they should be.")
def charges_the_right_total(history):
    """Every order costs its price plus postage, less its voucher, and an unknown name gets a 422"""
    for post in history.requests("POST /orders"):
        items, voucher = post.request_json["items"], post.request_json.get("voucher")
        discount = 0 if voucher is None else VOUCHERS.get(voucher.upper())
        is_valid = items and set(items) <= PRICES.keys() and discount is not None
        status = 201 if is_valid else 422
        assert post.status == status, f"{outcome(post)}, expected {status}"
        if is_valid:
            postage = 4 if sum(GRAMS[item] for item in items) <= 2000 else 9
            total = sum(PRICES[item] for item in items) + postage - discount
            expect_fields(post, {"items": items, "postage": postage, "total": total})


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def parcel(turn):
        return [turn.choice(["cup", *PRICES]) for _ in range(turn.integer(1, 5))]

    def voucher(turn):
        return "".join(turn.choice([letter, letter.lower()]) for letter in turn.choice(VOUCHERS))

    def order(items, voucher=None):
        return "POST", ORDERS, {"items": items, "voucher": voucher}

    plain = traffic.route(lambda turn: order(parcel(turn), voucher(turn)))
    traffic.route(lambda turn: order(parcel(turn)))
    # 2,050 g is the lightest parcel above the limit.
    traffic.route(lambda turn: order(turn.shuffled(["teapot", "teapot", "cup"]), voucher(turn)))
    traffic.route(lambda turn: order(parcel(turn), turn.choice(["tea", "WELCOM", "welcome2"])))
    traffic.route(lambda turn: order(turn.choice([[], turn.shuffled([*parcel(turn), "tray"])]), voucher(turn)))
    traffic.route("GET", "http://orders:8001/health")
    traffic.edges(plain, "items", kinds=["repeated"])
    traffic.edges(plain, "voucher", kinds=["missing", "unicode", "long"])
    traffic.run(rounds=5)


def expect_fields(request, expected):
    assert contains(request.json(), expected), f"{outcome(request)}, expected {json.dumps(expected)} in it"


def contains(found, expected):
    return isinstance(found, dict) and expected.items() <= found.items()


def outcome(request):
    body = f" with {request.request_text[:200]}" if request.request_text else ""
    return f"{request}{body} got {request.summary}"
