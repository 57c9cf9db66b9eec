"""The traffic that tries to break the promises in promises_*.py."""

import pytest
from visitors import EVERYDAY, TIMEOUT, add, full_disk, place, visit


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    visit(traffic, *EVERYDAY)
    traffic.trouble("api could not write to SQLite", full_disk, routes=[add, place])
    traffic.run(rounds=1, timeout=TIMEOUT)
