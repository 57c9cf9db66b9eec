"""What must hold in every check, and the traffic that tries to break it."""

from bisect import bisect
from functools import partial

import pytest

ORDERS = "http://orders:8001/orders"
ITEMS = {"o-1": "teapot", "o-2": "cup", "o-3": "kettle"}
ROUTES = {"payments": "GET /orders/{id}", "carrier": "GET /orders/{id}/delivery"}
SLOTS = 10
# These checks also pass without bulkheads.
GUARDS = ["test_a_short_burst", "test_gives_places_back", "test_shows_what_it_knows"]


@pytest.mark.promise(except_in=GUARDS)
@pytest.mark.hint("Release exactly the slot that the call acquired. Keep its semaphore in a local variable.")
def at_most_ten_calls(history):
    """Neither dependency ever has more than ten calls in flight"""
    for service in ROUTES:
        calls = [call for call in history.requests(from_="orders", to=service) if call.status]
        ends = sorted(call.ended for call in calls)
        for begun, call in enumerate(calls, 1):
            running = begun - bisect(ends, call.sent + 1e-6)
            assert running <= SLOTS, f"orders had {running} calls to {service} in flight, expected at most {SLOTS}"


@pytest.mark.promise(except_in=GUARDS)
@pytest.mark.hint("Wait 0.3 s for a slot of the service that you call, and always return the slot to that service.")
def waits_only_when_full(history):
    """A call waits only while its own ten slots are taken, and is not rejected before 0.3 s"""
    for service, route in ROUTES.items():
        calls = history.requests(from_="orders", to=service)
        starts, ends = [call.sent for call in calls], sorted(call.ended for call in calls)
        for request in undisturbed(history, route):
            wait = (request.calls[0].sent if request.calls else request.ended) - request.sent
            assert request.calls or wait >= 0.24, (
                f"{request} got {request.summary} after {wait:.2f} s without a call, expected it to wait 0.3 s"
            )
            assert wait <= 0.4, f"{request} waited {wait:.2f} s for a slot, expected at most 0.3 s"
            taken = bisect(starts, request.sent + 0.1) - bisect(ends, request.sent)
            assert wait <= 0.1 or taken >= SLOTS, (
                f"{request} waited {wait:.2f} s with {taken} calls to {service} in flight, expected {SLOTS} slots"
            )


@pytest.mark.promise
@pytest.mark.hint("A call that has a slot keeps its 2 s. Return its own result, or None if there was no slot.")
def reports_its_own_call(history):
    """A request that gets a slot is complete, and any other is degraded or a 503"""
    for service, route in ROUTES.items():
        for request in undisturbed(history, route):
            result = next((call.json()["status"] for call in request.calls if call.ok), None)
            assert result or not request.calls or request.elapsed >= 1.9, (
                f"{request} gave up on its call after {request.elapsed:.2f} s, expected it to wait 2 s"
            )
            status, fields = outcome(service, request.segments[1], result)
            assert request.status == status and (not fields or fields.items() <= request.json().items()), (
                f"{request} got {request.summary}, expected {status} {fields or ''}".strip()
            )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.route(lambda turn: ("GET", f"{ORDERS}/{turn.choice(ITEMS)}"))
    traffic.route(lambda turn: ("GET", f"{ORDERS}/{turn.choice(ITEMS)}/delivery"))
    traffic.trouble("both dependencies became slow, with a crowd for each before and afterwards", slow_down_both)
    if limit := traffic.find_limit("orders", above=2 * SLOTS, most=150):
        traffic.trouble("a long queue formed for the slow carrier", partial(form_a_queue, length=limit + 1))
    traffic.run(rounds=1)


def slow_down_both(lab):
    """Calls to both services overlap and are abandoned. The last crowd finds any slot that was lost or gained."""
    crowd = [("GET", f"{ORDERS}/{order}{page}") for order in [*ITEMS] * 4 for page in ("", "/delivery")]
    with lab.fault("http_delay", fixedDelay=600, from_="orders"):
        lab.at_once(*crowd)
        lab.burst(f"{ORDERS}/o-3/delivery", times=SLOTS + 1, timeout=0.5)
        yield
        lab.sleep(1)
        lab.at_once(*crowd)


def form_a_queue(lab, length):
    """However many are waiting, each gets its 0.3 s, and none holds up an order."""
    with lab.fault("http_delay", fixedDelay=600, to="carrier"):
        lab.at_once(*[("GET", f"{ORDERS}/o-1/delivery")] * (SLOTS + length), ("GET", f"{ORDERS}/o-1"))
        yield


def undisturbed(history, route):
    """Returns the completed requests for known orders, during which the dependencies were at worst slow."""
    return [
        request
        for request in history.requests(route)
        if request.status and request.segments[1] in ITEMS
        if all(fault.type == "http_delay" for fault in request.faults(before=2))
    ]


def outcome(service, order, result):
    """Returns the status for the caller, and the fields that the body must have."""
    if service == "payments":
        return 200, {"id": order, "item": ITEMS[order], "payment": result or "unknown", "degraded": not result}
    return (200, {"id": order, "parcel": result}) if result else (503, {})
