"""The traffic that tries to break the promises in promises_*.py."""

import pytest
from audience import MIA, new_order, own_services
from mishaps import behind_api, full_ledger, use_a_bad_card
from visitors import EVERYDAY, ORDERS, TIMEOUT, list_orders, place, show_concert, show_order, visit

SEND = "httpx2.AsyncClient.send"
CLOSE = ["httpx2.AsyncClient.aclose", "httpx2.AsyncClient.__aexit__"]


@pytest.mark.points(1)
def test_promises(traffic, lab):
    """The promises hold in generated traffic"""
    visit(traffic, use_a_bad_card, *EVERYDAY)
    reset = behind_api(type="reset_peer", timeout=0)
    traffic.trouble("the selling side reset connections", reset, routes=[place, show_concert, show_order, list_orders])
    traffic.trouble("the selling side could not write to SQLite", full_ledger, routes=[place])
    traffic.run(rounds=1, timeout=TIMEOUT)
    expect_closed_clients(lab)


def expect_closed_clients(lab):
    """Stops the services, so it has to come last. With `times=0`, the fault only logs the calls."""
    _, callers = own_services(lab)
    since = lab.now
    for service in callers:
        lab.arm("call_error", calls=[SEND, *CLOSE], times=0, to=service)
    lab.post(ORDERS, new_order(1), headers=MIA)
    lab.hint("In each service's `lifespan`, put the `yield` inside `async with client:`.")
    for service in reversed(callers):
        lab.stop(service)
        calls = {event.call for event in lab.events("process.fallible", process=service, since=since)}
        has_lifespan = "Application shutdown complete" in lab.logs(service)
        assert not has_lifespan or calls != {SEND}, (
            f"{service} shut down with its HTTP client still open, expected it to close the client"
        )
