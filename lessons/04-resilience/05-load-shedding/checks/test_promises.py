"""What must hold in every check, and the traffic that tries to break it."""

from bisect import bisect

import pytest

ORDERS = "http://orders:8001"
ITEMS = {"o-1": "teapot", "o-2": "cup", "o-3": "kettle"}
DAMAGED = ("o-13", "samovar")
ROUTES = ("POST /orders/{id}/payment", "GET /products/{item}/similar")
REJECTED = (503, 429)
PATIENCE = 0.5
# Any design must have room for this many payments, or recommendations.
ROOM = {"POST": 15, "GET": 4}
# Requests that are sent within this many seconds may arrive in either order.
MARGIN = 0.005


@pytest.mark.promise
@pytest.mark.hint("Keep one count for both endpoints. A request counts until its query has ended, however it ends.")
def responds_in_time(history):
    """Every caller gets a response within 0.5 s"""
    history.assert_within(PATIENCE, *ROUTES)


@pytest.mark.promise
@pytest.mark.hint("Never count or shed a health check.")
def health_is_never_shed(history):
    """/health is never shed or delayed"""
    history.assert_within(0.05, "GET /health", to="orders")
    for request in history.requests("GET /health", to="orders"):
        assert request.status == 200 or request.is_pending, f"{request} got {request.summary}, expected 200"


@pytest.mark.promise
@pytest.mark.hint("Either reject a request with a 503 and `Retry-After`, or handle it as the starter does.")
def serves_or_rejects(history):
    """A request gets its usual response, or a rejection with Retry-After"""
    for request in history.requests(*ROUTES):
        if is_rejected(request):
            wait = request.headers.get("retry-after", "")
            assert wait.isdecimal() and int(wait) > 0, (
                f"{request} got {request.status} with Retry-After: {wait or '(none)'}, expected whole seconds above 0"
            )
        elif request.status:
            expect_served(request)


@pytest.mark.promise
@pytest.mark.hint("Count a request only while it is in flight. Decrement the count in `finally`, in both endpoints.")
def sheds_only_when_busy(history):
    """A request is rejected only while the database is busy with others"""
    requests = [*history.requests(*ROUTES), *history.requests(*ROUTES, from_="customers")]
    admitted = [request for request in requests if not is_rejected(request) or request.elapsed > MARGIN]
    starts = sorted(request.sent for request in admitted)
    # A query goes on after its caller has left.
    ends = sorted(request.ended if request.status else request.sent + PATIENCE for request in admitted)
    for request in filter(is_rejected, requests):
        busy = bisect(starts, request.ended + MARGIN) - bisect(ends, request.sent - MARGIN)
        assert busy >= ROOM[request.method], (
            f"{request} got {request.status} with at most {busy} requests in flight, expected it to be served"
        )


@pytest.mark.promise
@pytest.mark.hint("Keep one count for both endpoints, and decrement it exactly once for each accepted request.")
def keeps_room_for_payments(history):
    """A recommendation never reaches the database while ten requests are in flight"""
    served = [one for one in history.requests(*ROUTES) if one.status not in (0, *REJECTED) and one.elapsed >= 0.1]
    starts, ends = [request.sent for request in served], sorted(request.ended for request in served)
    for request in served:
        # A 200 may be a degraded response, so only a failed query proves that there was one.
        if request.method == "GET" and request.status == 500:
            busy = bisect(starts, request.sent - MARGIN) - bisect(ends, request.sent + MARGIN)
            assert busy < 10, f"{request} reached the database with {busy} requests in flight, expected it to be shed"


@pytest.mark.promise
@pytest.mark.hint("Degrade a recommendation only while the database is busy. Decrement the count in `finally`.")
def recommends_when_quiet(history):
    """Once the shop is quiet again, recommendations are as before"""
    starts = sorted(one.sent for caller in ("client", "customers") for one in history.requests(*ROUTES, from_=caller))
    for request in history.requests(ROUTES[1]):
        item, recent = request.segments[1], bisect(starts, request.ended) - bisect(starts, request.sent - PATIENCE)
        if request.ok and item in ITEMS.values() and recent <= ROOM["GET"] + 1:
            others = [other for other in ITEMS.values() if other != item]
            assert request.json().get("similar") == others, (
                f"the shop was quiet, and {request} got {request.summary}, expected {others}"
            )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    pay = traffic.route(lambda turn: ("POST", f"{ORDERS}/orders/{turn.choice([*ITEMS, 'o-13', 'O-1'])}/payment"))
    browse = traffic.route(
        lambda turn: ("GET", f"{ORDERS}/products/{turn.choice(['cup', 'samovar', 'health', 'payment'])}/similar")
    )
    traffic.probe(f"{ORDERS}/health", every=0.25)
    traffic.probe(f"{ORDERS}/products/samovar/similar", every=0.17)
    traffic.crowd(28, routes=[browse, pay, browse, pay])
    traffic.trouble("a crowd asked for recommendations and left, and ten customers paid", browse_and_leave)
    traffic.run(rounds=1, vary=False)


def browse_and_leave(lab):
    """These requests count although their callers have left, and although their path resembles a health check."""
    lab.burst(f"{ORDERS}/products/health/similar", times=20, timeout=0.02)
    lab.burst(f"{ORDERS}/orders/o-2/payment", times=10, method="POST")
    lab.sleep(1)
    for item in ITEMS.values():
        lab.get(f"{ORDERS}/products/{item}/similar")
    yield


def is_rejected(request):
    """A 503 for a damaged record may report the failed query instead."""
    return request.status in REJECTED and request.segments[1] not in DAMAGED


def expect_served(request):
    key, seen = request.segments[1], f"{request} got {request.summary}"
    if key in DAMAGED:
        is_degraded = request.method == "GET" and request.ok
        assert request.status >= 500 or request.status in REJECTED or is_degraded, f"{seen}, expected a 5xx"
    elif request.method == "GET":
        assert request.status == 200 and isinstance(request.json().get("similar"), list), (
            f"{seen}, expected 200 with a list in `similar`"
        )
    elif key in ITEMS:
        paid = {"id": key, "item": ITEMS[key], "payment": "paid"}
        assert request.status == 201 and paid.items() <= request.json().items(), f"{seen}, expected 201 with {paid}"
    else:
        assert request.status == 404, f"{seen}, expected 404"
