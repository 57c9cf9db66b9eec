"""What must hold in every check, and the traffic that tries to break it."""

from itertools import pairwise

import pytest
from test_prompt import ORDERS, PARCELS, PICKUP, PROMPT, SAME, keeps_connections, printed

ENDPOINTS = [("POST", "/label"), ("POST", "/pickup"), ("GET", "/delivery"), ("GET", "")]


@pytest.mark.promise
@pytest.mark.hint("Keep blocking calls out of `async def`, and keep the endpoints that never wait `async def`.")
def stays_prompt(history):
    """An order and /health are returned within 0.1 s"""
    history.assert_within(PROMPT, "GET /orders/{id}", "GET /health", to="orders")


@pytest.mark.promise
@pytest.mark.hint(f"{SAME} Requests now overlap, so keep each one's data in local variables.")
def responds_as_before(history):
    """Every request gets the result for its own order"""
    for request in history.requests("/orders/*"):
        if not request.status or request.faults(before=6):
            continue
        if request.segments[1] not in PARCELS:
            assert request.status == 404, f"{request} got {request.summary}, expected 404"
            assert not request.calls, f"{request} caused {request.calls[0]}, expected no call for an unknown order"
            continue
        status, body = result_of(*request.segments[1:])
        assert request.status == status and request.json() == body, (
            f"{request} got {request.summary}, expected {status} with {body}"
        )


@pytest.mark.promise
@pytest.mark.hint("Book once for each request. Keep that pickup in a local variable, and poll until it is confirmed.")
def awaits_its_own_pickup(history):
    """Each request books one pickup, and polls it with pauses until it is confirmed"""
    for request in history.requests("POST /orders/{id}/pickup"):
        if not request.ok or request.faults():
            continue
        booked = [call.path for call in request.calls if call.method == "POST"]
        expected = [f"/parcels/{request.segments[1]}/pickups"]
        assert booked == expected, f"{request} sent the bookings {booked}, expected {expected}"
        booking, *polls = request.calls
        confirmation = {"id": booking.json()["id"], "status": "confirmed"}
        assert any(poll.ok and poll.ended <= request.ended and poll.json() == confirmation for poll in polls), (
            f"{request} returned before the carrier had confirmed its pickup {confirmation['id']}, expected it to wait"
        )
        for earlier, later in pairwise(polls):
            pause = later.sent - earlier.ended
            assert pause >= 0.18, f"for {request}, orders paused for {pause:.2f} s between polls, expected 0.2 s"


@pytest.mark.promise
@pytest.mark.hint("Call `print_label` once for each request, and respond only when it has returned.")
def prints_each_label_once(history):
    """Each request prints its own label once"""
    for order in PARCELS:
        requests = history.requests(f"POST /orders/{order}/label")
        confirmed, times = sum(request.ok for request in requests), printed(history, order)
        assert confirmed <= times <= len(requests), (
            f"the label of {order} was requested {len(requests)} times and printed {times} times, expected once each"
        )


@pytest.mark.promise
@pytest.mark.hint("Let a failed call to the carrier end the request. Do not retry it, or make up a result.")
def stops_at_a_failure(history):
    """A failed call to the carrier is its request's last, and causes a 5xx"""
    for request in history.requests("/orders/*"):
        failed = next((call for call in request.calls if call.is_uncertain), None)
        if failed and request.status:
            seen = f"for {request}, {failed} got {failed.summary}"
            assert failed.seq == request.calls[-1].seq, f"{seen}, and orders called again, expected no retry"
            assert request.is_server_error, f"{seen}, and the caller got {request.summary}, expected a 5xx"


@pytest.mark.points(1)
def test_promises(traffic, lab):
    """The promises hold in generated traffic"""
    for endpoint in ENDPOINTS:
        traffic.route(lambda turn, endpoint=endpoint: request_for(turn.choice(PARCELS), *endpoint))
    traffic.route(lambda turn: request_for(turn.choice(["O-1", "o-10", "o-1%20"]), *turn.choice(ENDPOINTS)))
    # Twelve turns in a row cover every endpoint for every order.
    mixed = traffic.route(lambda turn: request_for(f"o-{turn.number % 3 + 1}", *ENDPOINTS[turn.number % 4]))
    traffic.probe("http://orders:8001/health", every=0.25)
    traffic.crowd(24, routes=[mixed])
    traffic.outage("orders", to="carrier", ways=["refused"])
    traffic.run(rounds=1, vary=False)
    if limit := traffic.find_limit("orders/main.py", above=60, most=150):
        expect_more_polls(lab, limit)


def expect_more_polls(lab, limit):
    lab.hint("The depot may take a long time. Keep polling until it confirms, with no limit on polls.")
    seconds, waiting = limit // 4, '{"id": "p-1", "status": "requested"}'
    polls = {"path": "/pickups", "from_": "orders", "to": "carrier"}
    lab.arm("http_abort", httpStatus=200, json=waiting, duration=seconds * 1000, **polls)
    with keeps_connections(lab):
        pickup = lab.post(PICKUP, timeout=seconds + 30)
    assert pickup.ok and pickup.elapsed >= seconds - 1, (
        f"the depot took {seconds} s to confirm, and the pickup got {pickup.summary} after {pickup.elapsed:.1f} s, "
        "expected it to wait for the confirmation"
    )


def request_for(order, method, suffix):
    return method, f"{ORDERS}/{order}{suffix}"


def result_of(order, field="item"):
    item, place = PARCELS[order]
    values = {"item": item, "delivery": place, "label": f"L-{order}", "pickup": "confirmed"}
    return 201 if field in ("label", "pickup") else 200, {"id": order, field: values[field]}
