"""What must hold in every check, and the traffic that tries to break it."""

import json
from urllib.parse import quote

import pytest
from test_database import ORDERS, TEAPOT, expect_order

IDS = ["b-1", "b_1", "b-1 "]


@pytest.mark.promise
@pytest.mark.hint("Commit before you respond, store nothing for a rejected PUT, and read by the exact ID every time.")
def serves_the_latest_version(history):
    """Both replicas serve the latest accepted version of each order"""

    def model(stored, request):
        order = request.segments[1]
        if request.method == "PUT":
            stored[order] = request.request_json["item"]
        if order not in stored:
            assert request.status == 404, f"no PUT had been accepted, and {request} got {request.summary}, expected 404"
        elif not request.is_uncertain:
            expect_order(request, order, stored[order], request)

    for requests in by_order(history):
        history.assert_consistent(model, {}, [one for one in requests if not was_rejected(one)])


@pytest.mark.promise(except_in=["test_both_copies", "test_restart"])
@pytest.mark.hint("Ask stock for every PUT. Test for a 404, call `raise_for_status()`, and only then read `pieces`.")
def follows_stock(history):
    """Every PUT follows what stock says about that exact item"""
    for put in history.requests("PUT /orders/{id}"):
        if not put.calls:
            is_guess = put.ok or (put.status == 409 and put.request_json["item"] in ("teapot", "cup", "kettle"))
            assert not is_guess, f"{put} got {put.summary} although no call reached stock, expected orders to ask first"
            continue
        call, item = put.calls[-1], put.request_json["item"]
        assert call.segments == ["items", item], f"for {put}, orders sent {call}, expected a call about {item!r}"
        allowed = statuses_after(call)
        assert put.status in allowed, (
            f"the call to stock got {call.summary}, and {put} got {put.summary}, expected {allowed[0]}"
        )


@pytest.mark.promise
@pytest.mark.hint("Open one session for each request, and close it with `with`. The logs of orders show the error.")
def fails_only_for_a_reason(history):
    """Until something fails, only PUTs that create the same order at once may get a 5xx"""
    for requests in by_order(history):
        first = next((one for one in requests if one.method == "PUT" and one.ok), None)
        for one in requests:
            lost_race = one.method == "PUT" and first and one.sent <= first.ended and first.sent <= one.ended
            # A pool can hold a dead connection long after an outage.
            had_outage = any(fault.type != "http_abort" for fault in one.faults(before=history.now))
            assert not one.is_uncertain or lost_race or had_outage or one.faults(), (
                f"nothing was failing, and {one} got {one.summary}, expected it to be served"
            )


@pytest.mark.promise
@pytest.mark.hint("Write your own error message. The exception's text belongs in the log, if anywhere.")
def reveals_nothing(history):
    """No response reveals internal details"""
    history.assert_no_leak("psycopg", "fault filter abort", "stock:8002")


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(send_a_misleading_figure)
    traffic.route(lambda turn: ("PUT", url_of(turn), {"item": turn.choice(["teapot", "cup", "teapot", "cup "])}))
    traffic.route(lambda turn: ("GET", url_of(turn)))
    traffic.run(rounds=2, vary=False)


def send_a_misleading_figure(lab):
    with lab.fault("http_abort", httpStatus=500, json='{"item": "teapot", "pieces": 3}', from_="orders", to="stock"):
        lab.put(f"{ORDERS}/b-1", json=TEAPOT)


def url_of(turn):
    return f"{ORDERS}/{quote(turn.choice(IDS))}"


def by_order(history):
    groups = {}
    for request in history.requests("GET|PUT /orders/{id}"):
        groups.setdefault(request.segments[1], []).append(request)
    return groups.values()


def was_rejected(request):
    was_unconfirmed = request.is_server_error and request.calls and not request.calls[-1].ok
    return request.method == "PUT" and (request.is_client_error or was_unconfirmed)


def statuses_after(call):
    """Returns the statuses that a PUT may get, the usual one first. Storing an order can still fail."""
    if not call.ok:
        return [409] if call.status == 404 else [503, 502, 504]
    try:
        return [200, *range(500, 600)] if json.loads(call.text)["pieces"] > 0 else [409]
    except (ValueError, KeyError, TypeError):
        return [503, *range(500, 600)]
