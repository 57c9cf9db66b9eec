"""The traffic that tries to break the promises in promises_*.py."""

import pytest
from mishaps import use_a_bad_card
from resending import place_with_a_key, reuse_a_key
from visitors import EVERYDAY, TIMEOUT, visit


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    visit(traffic, place_with_a_key, reuse_a_key, use_a_bad_card, *EVERYDAY)
    traffic.run(rounds=1, timeout=TIMEOUT)
