"""The traffic that tries to break the promises in promises_*.py."""

import pytest
from mishaps import behind_api, full_ledger, use_a_bad_card
from visitors import EVERYDAY, TIMEOUT, list_orders, place, show_concert, show_order, visit


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    visit(traffic, use_a_bad_card, *EVERYDAY)
    reset = behind_api(type="reset_peer", timeout=0)
    traffic.trouble("the selling side reset connections", reset, routes=[place, show_concert, show_order, list_orders])
    traffic.trouble("the selling side could not write to SQLite", full_ledger, routes=[place])
    traffic.run(rounds=1, timeout=TIMEOUT)
