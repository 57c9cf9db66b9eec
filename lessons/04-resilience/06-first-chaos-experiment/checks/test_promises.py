"""What must hold in every check, and the traffic that tries to break it."""

import pytest

ORDERS = "http://orders:8001/orders"
ITEMS = {"o-1": "teapot", "o-2": "cup", "o-3": "kettle"}
PAYMENTS = {"o-1": "paid", "o-2": "open", "o-3": "paid"}
SHOW = "GET /orders/{id}"
RECOVERY = 5


@pytest.mark.promise
@pytest.mark.hint("Put one `asyncio.timeout(0.8)` around everything that a request waits for.")
def responds_in_time(history):
    """Every request gets a response within 1 s"""
    history.assert_within(1, to="orders")


@pytest.mark.promise
@pytest.mark.hint("Look up the order first. If it exists, no failure of payments may turn it into an error.")
def shows_every_order(history):
    """A known order is a 200, and an unknown one a 404"""
    for request in history.requests(SHOW):
        expected = 200 if request.segments[1] in ITEMS else 404
        assert request.status in (0, expected), f"{request} got {request.summary}, expected {expected}"


@pytest.mark.promise
@pytest.mark.hint("Call payments afresh for each request, and keep the result in a local variable.")
def reports_what_payments_said(history):
    """An order includes its payment if that arrived within 0.7 s, and is degraded if none arrived"""
    for request in history.requests(SHOW):
        order = request.segments[1]
        if request.status != 200 or order not in ITEMS:
            continue
        wait = wait_for_payment(history, request)
        full = {"id": order, "item": ITEMS[order], "payment": PAYMENTS[order], "degraded": False}
        degraded = {**full, "payment": "unknown", "degraded": True}
        is_due = any(call.ok and call.ended - request.sent <= 0.7 for call in request.calls)
        allowed = [full] if is_due else [degraded] if wait is None else [full, degraded]
        seen = "no payment status arrived" if wait is None else f"the payment status arrived after {wait:.2f} s"
        assert request.json() in allowed, f"{seen}, and {request} returned {request.text}, expected {allowed[0]}"


@pytest.mark.promise
@pytest.mark.hint("Give each request its own deadline of 0.8 s, whatever has happened to other requests.")
def waits_while_there_is_time(history):
    """Unless a call fails, orders waits at least 0.7 s for it"""
    for request in history.requests(SHOW):
        is_only_slow = all(fault.type == "http_delay" for fault in request.faults(before=5))
        if request.ok and request.calls and is_only_slow and not any(call.status for call in request.calls):
            assert request.elapsed >= 0.69, (
                f"{request} gave up on payments after {request.elapsed:.2f} s, expected it to wait at least 0.7 s"
            )


@pytest.mark.promise
@pytest.mark.hint("Call payments afresh for each request, however the earlier calls have ended.")
def recovers_by_itself(history):
    """An order is complete if payments has been healthy for 5 s"""
    for request in history.requests(SHOW):
        if request.ok and not request.faults(before=RECOVERY):
            assert not request.json().get("degraded"), (
                f"payments was healthy, and {request} returned {request.text}, expected its payment"
            )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    for order in [*ITEMS, "O-1"]:
        traffic.route("GET", f"{ORDERS}/{order}")
    traffic.probe("http://orders:8001/health", every=1)
    traffic.outage("orders", to="payments", ways=["slow"])
    link = {"from_": "orders", "to": "payments", "direction": "downstream"}
    traffic.fault("payments responded a few bytes at a time", "slicer", average_size=20, delay=200_000, **link)
    traffic.fault("payments closed its connections in mid-response", "limit_data", bytes=140, **link)
    traffic.run(rounds=1, recovery=RECOVERY + 0.1)


def wait_for_payment(history, request):
    """Returns the seconds until the payment status arrived, or None. Simultaneous requests may share a call."""
    calls = request.calls or history.requests(f"GET /payments/{request.segments[1]}", from_="orders")
    waits = (call.ended - request.sent for call in calls if call.ok)
    return next((wait for wait in waits if 0 < wait <= request.elapsed), None)
