"""What customers pay for an order. Each check starts with a fresh service."""

import json

import pytest

ORDERS = "http://orders:8001/orders"
PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
GRAMS = {"teapot": 900, "cup": 250, "kettle": 1400}
VOUCHERS = {"WELCOME": 5, "TEATIME": 10}


@pytest.mark.points(2)
@pytest.mark.hint("Keep the tests that raise `HTTPException(422, ...)`. A customer who mistypes a voucher must be told.")
def test_unknown_names(lab, draw):
    """An unknown item or voucher is still rejected with a 422"""
    place(lab, {"items": ["cup", draw.word()]}, status=422)
    for voucher in (draw.word(), draw.word().upper()):
        place(lab, {"items": [draw.choice(PRICES)], "voucher": voucher}, status=422)


@pytest.mark.points(4)
@pytest.mark.hint("Press Debug, and step into `discount_for`. Which spelling does it look up in VOUCHERS?")
def test_vouchers(lab, draw):
    """A voucher gives its discount, in upper or lower case"""
    for code in draw.shuffled(VOUCHERS):
        letters = draw.integer(1, len(code) - 1)
        for voucher in (code, code.lower(), code[:letters] + code[letters:].lower()):
            item = draw.choice(PRICES)
            new = {"items": [item], "voucher": voucher}
            total = place(lab, new).get("total")
            full = PRICES[item] + 4
            if total == full:
                lab.hint("The exception has gone, but so has the discount. Look up the spelling that VOUCHERS has.")
            assert total == full - VOUCHERS[code], (
                f"POST /orders with {json.dumps(new)} got a total of {total}, expected {full - VOUCHERS[code]}: "
                f"{PRICES[item]} for the {item}, plus 4 for postage, less {VOUCHERS[code]} for the voucher"
            )


@pytest.mark.points(4)
@pytest.mark.hint("Press Debug, and step into `postage_for`. After the loop, `weight` must be that of all the items.")
def test_postage(lab, draw):
    """Postage is 4 for a parcel of up to 2,000 g, and 9 for a heavier one"""
    expect_postage(lab, draw.shuffled(["kettle", "teapot", "cup"]))
    lab.hint("Add up the weight of each item in the list, as often as it appears there.")
    expect_postage(lab, ["cup"] * draw.integer(9, 12))
    expect_postage(lab, ["cup", "cup", "kettle"])
    expect_postage(lab, ["kettle", "cup", "kettle"])
    expect_postage(lab, [draw.choice(PRICES)])
    expect_postage(lab, draw.shuffled(["teapot"] + ["cup"] * draw.integer(1, 4)))
    lab.hint("A parcel of exactly 2,000 g still costs 4.")
    expect_postage(lab, ["cup"] * 8)


def place(lab, new, status=201):
    """Sends POST /orders, which must return this status, and returns the body."""
    response = lab.post(ORDERS, json=new)
    assert response.status == status, f"POST /orders with {json.dumps(new)} got {response.summary}, expected {status}"
    return response.json()


def expect_postage(lab, items):
    new = {"items": items}
    order = place(lab, new)
    weight = sum(GRAMS[item] for item in items)
    postage = 4 if weight <= 2000 else 9
    total = sum(PRICES[item] for item in items) + postage
    assert (order.get("postage"), order.get("total")) == (postage, total), (
        f"POST /orders with {json.dumps(new)} got a postage of {order.get('postage')} and a total of "
        f"{order.get('total')}, expected {postage} and {total}, since the parcel weighs {weight:,} g"
    )
