"""The traffic that tries to break the promises in promises_*.py."""

import pytest
from audience import MIA, order
from mishaps import LOST, behind_api, full_ledger, use_a_bad_card
from resending import place_with_a_key, reuse_a_key
from visitors import EVERYDAY, TIMEOUT, place, show_order, visit


def long_outage(lab):
    lab.sleep(10)
    with lab.fault("http_abort", httpStatus=429, to="payments"):
        for quantity in (*[1] * 6, 2):
            order(lab, MIA | {"Idempotency-Key": "impatient"}, quantity=quantity)
        yield


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    visit(traffic, place_with_a_key, reuse_a_key, use_a_bad_card, *EVERYDAY)
    orders = [place, place_with_a_key, use_a_bad_card]
    traffic.trouble("the provider returned 429, and mia kept resending an order", long_outage, for_=125, routes=orders)
    traffic.trouble("the selling side went silent", behind_api(**LOST), routes=[place_with_a_key, show_order])
    traffic.trouble("the selling side could not write to SQLite", full_ledger, routes=[place_with_a_key])
    traffic.run(rounds=1, timeout=TIMEOUT)
