"""What must hold in every check, and the traffic that tries to break it."""

import json
from urllib.parse import quote

import pytest
from test_products import PRODUCTS, STOCKS_ERROR, stock_returns

ODD_NAMES = ["Teapot", "cup ", " cup", "tea+pot", "thé", "cup;1", "cup&a=b", "100%", "cup%20", "cup\n", "{item}"]
# A status and a body that contradict each other.
MISLEADING = [(500, '{"pieces": 3}'), (409, '{"pieces": 0}'), (302, '{"pieces": 3}'), (200, "[]")]
# An item is withdrawn, comes back, and is oversold.
CHANGES = [(404, "{}"), (200, '{"item": "blue cup", "pieces": 1}'), (200, '{"item": "blue cup", "pieces": -1}')]


@pytest.mark.promise(except_in=["test_connections"])
@pytest.mark.hint(
    'Ask stock about `quote(item, safe="")` on every request. Look at its status first, and read the body only after '
    "`raise_for_status()`."
)
def reflects_stock(history):
    """Every response is the translation of what stock has just said about that exact item"""
    for request in history.requests("GET /products/{item}"):
        calls = request.calls or shared_calls(history, request)
        if not calls:
            assert request.faults(before=6) and request.status in (502, 503, 504), (
                f"{request} got {request.summary} although no call reached stock, expected stock's current figure"
            )
            continue
        call, item = calls[-1], request.segments[1]
        assert call.segments == ["items", item], f"for {request}, orders sent {call}, expected a call about {item!r}"
        expect_translation(request, call)


@pytest.mark.promise
@pytest.mark.hint("Await one shared `AsyncClient` with its default timeout, and keep stock out of `/health`.")
def responds_in_time(history):
    """Every request gets a response within 6 s"""
    history.assert_within(6, to="orders")


@pytest.mark.promise
@pytest.mark.hint("Write your own error message. The exception's text and stock's response belong in the log.")
def reveals_nothing(history):
    """No response reveals internal details"""
    history.assert_no_leak(STOCKS_ERROR, "fault filter abort", "stock:8002")


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.route("POST", "http://stock:8002/items/teapot/sold")
    traffic.route(lambda turn: request_for(turn.choice(["teapot", "kettle", *ODD_NAMES])))
    health = traffic.route("GET", "http://orders:8001/health")
    traffic.trouble("customers asked for odd names, and stock sent odd responses", try_oddities, routes=[health])
    if limit := traffic.find_limit("orders", above=2, most=100):
        traffic.trouble(f"{limit + 1} calls to stock failed", lambda lab: fail_often(lab, limit + 1))
    traffic.run(rounds=1)


def request_for(item):
    return "GET", f"{PRODUCTS}/{quote(item)}"


def try_oddities(lab):
    lab.at_once(*map(request_for, ["cup", "kettle", "x" * 300, *ODD_NAMES]))
    for status, body in [*MISLEADING, *CHANGES]:
        with stock_returns(lab, status, body):
            lab.request(*request_for("blue cup"))
    yield


def fail_often(lab, times):
    """Failures must not use anything up. Once stock is back, the next request has to reach it."""
    with lab.fault("down", from_="orders", to="stock"):
        lab.burst(f"{PRODUCTS}/teapot", times=times)
    response = lab.get(f"{PRODUCTS}/teapot")
    assert response.ok, f"stock had recovered, and GET /products/teapot got {response.summary}, expected 200"
    yield


def shared_calls(history, request):
    """Requests that overlap may share one call."""
    calls = (call for call in history.requests(from_="orders") if call.segments[1:] == request.segments[1:])
    return [call for call in calls if request.sent < call.ended <= request.ended]


def expect_translation(request, call):
    seen = f"the call to stock got {call.summary}, and {request} got {request.summary}"
    if call.status == 404:
        assert request.status == 404, f"{seen}, expected 404"
    elif not call.ok:
        assert request.status in (502, 503, 504), f"{seen}, expected 503"
    elif (available := is_available(call)) is None:
        assert request.is_server_error, f"{seen}, expected a 5xx"
    else:
        expected = {"item": request.segments[1], "available": available}
        assert request.status == 200 and request.json() == expected, f"{seen}, expected {expected}"


def is_available(call):
    """Returns None if the body has no number in `pieces`."""
    try:
        return json.loads(call.text)["pieces"] > 0
    except (ValueError, KeyError, TypeError):
        return None
