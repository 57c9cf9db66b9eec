"""What must hold in every check, and the traffic that tries to break it."""

from collections import deque

import pytest
from test_limits import KEYS, ORDERS, POLICY, REPLICAS, VOUCHER, headers_of

ROUTES = ("GET /products/{item}", "GET /vouchers/{code}")
LIMITS = {"bot": 5, "tearoom": 5, "hotel": 12}
WINDOW = 10
# This close to the end of the window, either response is right.
EDGE = 0.1
# A blocking pool of 50 connections, each held for 0.39 s, needs over 1 s for this many requests, even if some are open.
CROWD = 115
BEFORE_HEADERS = ["test_quota", "test_each_partner", "test_concurrent"]


@pytest.mark.promise
@pytest.mark.hint(
    "Add the request and count in one transaction, and remove a rejected request's own member again. Requests overlap, "
    "so keep the key and the member in local variables."
)
def keeps_the_quota(history):
    """A request is accepted if, and only if, the partner's accepted requests of the last 10 s leave room"""
    for name, request, certain, possible in windows(history):
        if request.status == 429:
            assert possible >= LIMITS[name], (
                f"the {name} had used {possible} of its {LIMITS[name]} requests in the last 10 s, and {request} got "
                "429, expected it to be accepted"
            )
            assert not request.calls, f"{request} got 429 and still reached stock, expected no call"
        else:
            assert len(certain) < LIMITS[name], (
                f"the {name} had {len(certain)} accepted requests in the last 10 s, and {request} got "
                f"{request.summary}, expected 429"
            )


# test_headers has to pass with a fixed window too.
@pytest.mark.promise(except_in=[*BEFORE_HEADERS, "test_headers"])
@pytest.mark.hint(
    "`X-RateLimit-Remaining` is this partner's limit minus its count. `Retry-After` is the time until its oldest "
    "request is 10 s old, rounded up."
)
def headers_are_right(history):
    """A 200 says how many requests are left, and a 429 how long to wait"""
    for name, request, certain, possible in windows(history):
        if request.status == 200:
            earlier, room = sum(counted_by(one) <= request.sent for one in certain), LIMITS[name] - 1
            expect_header(name, request, "X-RateLimit-Remaining", max(0, room - possible), room - earlier)
        elif request.status == 429 and len(certain) == possible == LIMITS[name]:
            shortest = certain[0].sent + WINDOW - request.ended - EDGE
            longest = counted_by(certain[0]) + WINDOW - request.sent + 1 + EDGE
            expect_header(name, request, "Retry-After", shortest, longest)


@pytest.mark.promise
@pytest.mark.hint(f"Authenticate first. {POLICY} Give the client timeouts of 0.2 s.")
def follows_the_policy(history):
    """Strangers get a 401. Without Redis, products are served, and vouchers get a 503 within 1 s"""
    for request in history.requests(*ROUTES):
        if request.status:
            when, allowed = statuses_for(request)
            assert request.status in allowed, f"{when}, and {request} got {request.summary}, expected {allowed[0]}"
    history.assert_within(1, "GET /vouchers/{code}", "GET /health")


@pytest.mark.points(1)
def test_promises(traffic, lab):
    """The promises hold in generated traffic"""
    voucher = traffic.route(lambda turn: request_of("bot", f"/vouchers/{turn.choice(['4821', '7305', 'x'])}"))
    traffic.route(lambda turn: request_of(turn.choice(KEYS), f"/products/{turn.choice(['cup', 'kettle', 'Cup'])}"))
    traffic.route(lambda _turn: request_of("hotel", VOUCHER))
    traffic.route("GET", ORDERS + VOUCHER, headers={"X-API-Key": KEYS["bot"].upper()})
    traffic.route("GET", f"{ORDERS}/health", headers=headers_of("bot"))
    traffic.window(WINDOW)
    traffic.trouble("two partners sent three bursts together, 5.2 s apart", send_bursts, routes=[voucher])
    traffic.run(rounds=2)
    expect_no_long_queue(lab)


def expect_no_long_queue(lab):
    """A slow handshake keeps each connection busy for nearly both timeouts, so a smaller crowd is enough."""
    lab.hint("Limit the wait for a free connection too: give a `BlockingConnectionPool` a `timeout` of 0.5 s.")
    link = {"from_": "orders", "to": "redis", "direction": "upstream"}
    with lab.fault("latency", latency=190, **link), lab.fault("timeout", **link):
        responses = lab.burst(REPLICAS[0] + VOUCHER, times=CROWD, headers=headers_of("bot"))
    slowest = max(response.elapsed for response in responses)
    assert slowest <= 1, (
        f"Redis was slow to connect and then silent, and the last of {CROWD} requests at once took {slowest:.2f} s, "
        "expected at most 1 s"
    )


def request_of(name, path, replica=ORDERS):
    return "GET", replica + path, None, headers_of(name)


def send_bursts(lab):
    """The second burst is rejected, and must leave nothing behind that counts against the third."""
    for pause in (0, 5.2, 5.2):
        lab.sleep(pause)
        lab.at_once(*(request_of(name, VOUCHER, REPLICAS[0]) for name in ["bot", "tearoom"] * 6))
    yield


def counted_by(request):
    """The latest time at which the limiter can have seen the request."""
    return request.calls[0].sent if request.calls else request.ended


def windows(history):
    """Yields each partner's requests, with the others that certainly count against it, and how many possibly do."""
    for name, key in KEYS.items():
        requests = [one for one in history.requests(*ROUTES) if one.request_headers.get("x-api-key") == key]
        admitted = deque(one for one in requests if one.status != 429)
        for request in requests:
            while admitted and counted_by(admitted[0]) < request.sent - WINDOW - EDGE:
                admitted.popleft()
            if request.status and all(fault.to != "redis" for fault in request.faults(before=WINDOW + 3)):
                now = counted_by(request)
                others = [one for one in admitted if one is not request and one.sent < now]
                certain = [one for one in others if one.status and one.sent > now - WINDOW + EDGE]
                yield name, request, certain, len(others)


def statuses_for(request):
    if request.request_headers.get("x-api-key") not in KEYS.values():
        return "the caller had no valid API key", [401]
    is_voucher = request.segments[0] == "vouchers"
    usual = 200 if request.segments[1] in ("teapot", "cup", "kettle", "4821", "7305") else 404
    outages = [fault for fault in request.faults() if fault.to == "redis" and fault.type != "latency"]
    if any(fault.start <= request.sent < fault.end for fault in outages):
        return "Redis was failing", [503 if is_voucher else usual]
    may_fail = any(fault.to == ("redis" if is_voucher else "stock") for fault in request.faults(before=3))
    return "the API key was valid", [usual, 429, 503] if may_fail else [usual, 429]


def expect_header(name, request, header, least, most):
    value = request.headers.get(header, "(missing)")
    allowed = [str(number) for number in range(max(LIMITS.values())) if least <= number <= most]
    assert value in allowed, f"the {name}'s {request} got {header}: {value}, expected {' or '.join(allowed)}"
