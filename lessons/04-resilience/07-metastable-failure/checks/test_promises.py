"""What must hold in every check, and the traffic that tries to break it."""

from bisect import bisect

import pytest

ORDERS = "http://orders:8001/orders"
PAYMENTS = {"o-1": "paid", "o-2": "open"}
PATIENCE = 3
RECOVERY = 12


@pytest.mark.promise
@pytest.mark.hint("Keep the timeout and the short waits. Whenever `ask` gives up, it must return None.")
def responds_in_time(history):
    """Every customer gets a response within 3 s, and never a 500"""
    for request in customers(history):
        assert request.elapsed <= PATIENCE, f"{request} took {request.elapsed:.2f} s, expected at most {PATIENCE} s"
        allowed = (200, 503) if request.segments[1] in PAYMENTS else (404, 503)
        assert request.status in (0, *allowed), f"{request} got {request.summary}, expected {allowed[0]} or 503"


@pytest.mark.promise
@pytest.mark.hint("Return the status that payments has just sent for this order, or None. Do not cache or guess it.")
def reports_what_payments_said(history):
    """A payment status is never cached or made up"""
    shown = list(filter(is_served, customers(history)))
    for order, status in PAYMENTS.items():
        arrivals = sorted(call.ended for call in history.requests(f"GET /payments/{order}", from_="orders") if call.ok)
        for request in (one for one in shown if one.segments[1] == order):
            assert request.json().get("payment") == status, f'{request} got {request.summary}, expected "{status}"'
            assert bisect(arrivals, request.ended) > bisect(arrivals, request.sent), (
                f"{request} got {request.summary} although payments had sent no status meanwhile, expected 503"
            )


@pytest.mark.promise(except_in=["test_bad_days", "test_single_failures"])
@pytest.mark.hint(
    "Limit the retries after every kind of failure. A breaker must learn the result of every trial, and measure time "
    "with `time.monotonic()`."
)
def recovers_by_itself(history):
    """Every customer is served again 12 s after an outage"""
    first = min((fault.start for fault in history.faults), default=history.now)
    for request in customers(history):
        if request.sent > first and request.status and request.segments[1] in PAYMENTS:
            assert request.faults(before=RECOVERY) or is_served(request), (
                f"payments had been healthy for {RECOVERY} s, and {request} got {request.summary}, expected its payment"
            )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.route("GET", f"{ORDERS}/o-1")
    traffic.route("GET", f"{ORDERS}/O-1")
    traffic.probe(f"{ORDERS}/o-2", every=0.25)
    traffic.outage("orders", to="payments", ways=["lost-response", "reset", "slow"], for_=5)
    traffic.trouble("payments hung for 3 s, the clock went back, and payments returned 404", hang_then_reject, for_=4)
    traffic.run(rounds=1, recovery=RECOVERY + 0.1)


def hang_then_reject(lab):
    """A breaker's trial then meets another kind of failure than the one that opened it."""
    with lab.fault("hang", to="payments"):
        lab.load(f"{ORDERS}/o-1", every=0.25, for_=3, timeout=0.1)
    lab.arm("clock_jump", offset=-60_000, to="orders").clear()
    with lab.fault("http_abort", httpStatus=404, from_="orders", to="payments"):
        yield


def customers(history):
    """Returns the requests for orders, except those during which a fault affected orders itself."""
    return [
        request
        for request in history.requests("GET /orders/{id}")
        if all(fault.to == "payments" for fault in request.faults(before=PATIENCE))
    ]


def is_served(request):
    return request.status == 200 and request.json().get("payment") != "unknown"
