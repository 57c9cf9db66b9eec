"""What orders owes its callers when payments fails. Each check starts with fresh, healthy services."""

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
LEDGER = "http://payments:8002/ledger"
BUDGET = 1.0
FULL = {"id": "o-1", "item": "teapot", "payment": "paid", "degraded": False}
DEGRADED = {"id": "o-1", "item": "teapot", "payment": "unknown", "degraded": True}

NOT_FOUND = "Only the payment can be `unknown`. Look up the order first, as the starter does, and return 404 if needed."


@pytest.mark.points(1)
@pytest.mark.hint("When payments responds, include its status, with `degraded: False`.")
def test_passes_the_payment_on(lab):
    """When payments is healthy, each order includes its own payment"""
    expect_full(lab.get(ORDER), "payments was healthy")
    cup = lab.get(f"{ORDERS}/o-2")
    seen = f"payments says that o-2 is open, and GET /orders/o-2 got {cup.summary}"
    lab.hint(
        "A 200 from payments only means that it knows the order. The payment status is in the body, as `status`.",
        when="paid" in cup.text,
    )
    assert cup.ok and cup.json().get("payment") == "open", f'{seen}, expected "payment": "open"'
    lab.hint("A response is degraded only when the payment is unknown. An open payment is known, so it is not.")
    assert cup.json().get("degraded") is False, f'{seen}, expected "degraded": false'
    nothing = lab.get(f"{ORDERS}/o-9")
    lab.hint(NOT_FOUND)
    assert nothing.status == 404, f"there is no order o-9, and GET /orders/o-9 got {nothing.summary}, expected 404"


@pytest.mark.points(3)
@pytest.mark.hint(
    "Give the call to payments a deadline within the budget, and return a degraded response if it passes."
)
def test_payments_is_slow(lab):
    """When payments is slow, orders returns a degraded response within its budget"""
    with lab.fault("latency", latency=3000, jitter=500, from_="orders", to="payments"):
        expect_degraded(lab, "the link to payments was 3 s slower than usual")
    lab.sleep(5)
    lab.get(ORDER)  # Now a connection is open, and there is a payment status that could be cached.
    with lab.fault("latency", latency=3000, from_="orders", to="payments"):
        expect_degraded(lab, "payments had responded once, and then became 3 s slower")
    lab.sleep(5)
    with lab.fault("http_delay", fixedDelay=600, to="payments"), lab.fault("http_abort", httpStatus=503, to="payments"):
        response = lab.get(ORDER)
    lab.hint("If you try again after an error, the time adds up. Put one asyncio.timeout around all the attempts.")
    in_budget(response, "payments took 0.6 s to return 503")


@pytest.mark.points(2)
@pytest.mark.hint(
    "An HTTPX2 timeout limits each operation separately: waiting for a connection, connecting, each read. With a line "
    "every 0.4 s, no read waits long enough to trigger it. Put `async with asyncio.timeout(...)` around the whole call."
)
def test_payments_drips(lab):
    """When payments responds a little at a time, orders still meets its budget"""
    for pause in (0.4, 0.25):
        set_ledger(lab, pause)
        expect_degraded(lab, f"payments sent five lines, one every {pause} s")
    lab.sleep(5)
    with lab.fault("http_delay", fixedDelay=500, to="payments"):
        expect_degraded(lab, "payments took 0.5 s to begin, and then sent a line every 0.25 s")


@pytest.mark.points(2)
@pytest.mark.hint(
    "A service that is down causes no timeout: the connection is refused immediately, and HTTPX2 raises ConnectError. "
    "Catch its base class, `httpx2.HTTPError`."
)
def test_payments_is_gone(lab, draw):
    """When payments is down, orders returns a degraded response"""
    with lab.fault("down", to="payments"):
        expect_degraded(lab, "payments refused connections")
    lab.sleep(5)
    lab.get(ORDER)
    lab.crash("payments")
    expect_degraded(lab, "payments had crashed")
    order = draw.id("o-")
    nothing = lab.get(f"{ORDERS}/{order}")
    lab.hint(NOT_FOUND)
    assert nothing.status == 404, f"payments had crashed, and GET /orders/{order} got {nothing.summary}, expected 404"


@pytest.mark.points(2)
@pytest.mark.hint("When packets disappear, even connecting hangs. The deadline must cover that too.")
def test_payments_is_unreachable(lab):
    """When the link to payments is cut, orders returns a degraded response within its budget"""
    with lab.fault("partition", from_="orders", to="payments"):
        expect_degraded(lab, "the link to payments was cut")
        expect_degraded(lab, "the link to payments was still cut")


@pytest.mark.points(2)
@pytest.mark.hint(
    "A 503 is a response, so HTTPX2 raises nothing by itself. `response.raise_for_status()` turns it into an "
    "HTTPStatusError, which is a kind of HTTPError."
)
def test_payments_answers_503(lab, draw):
    """When payments returns 503 or another error, orders returns a degraded response"""
    lab.get(ORDER)  # A solution that caches payments now has one to show.
    with lab.fault("http_abort", httpStatus=503, to="payments"):
        expect_degraded(lab, "payments had responded once, and then returned 503")
    expected = {**DEGRADED, "id": "o-2", "item": "cup"}
    detail = '{"detail": "The request failed"}'
    other = draw.integer(505, 599)
    for status, body in ((500, None), (502, None), (404, detail), (429, detail), (401, detail), (other, detail)):
        lab.sleep(5)
        lab.get(f"{ORDERS}/o-2")
        with lab.fault("http_abort", httpStatus=status, json=body, to="payments"):
            cup = lab.get(f"{ORDERS}/o-2")
        when = f"payments returned {status}"
        lab.hint("A 503 is only one of many error statuses. `response.raise_for_status()` covers every 4xx and 5xx.")
        assert cup.status == 200, f"{when}, and GET /orders/o-2 got {cup.summary}, expected 200 with a degraded body"
        if "cup" not in cup.text:
            lab.hint("A degraded response shows the order that the caller asked for. Take it from `ORDERS`.")
        elif "open" in cup.text:
            lab.hint("The payment status is unknown right now. Do not reuse it from earlier responses.")
        assert cup.json() == expected, f"{when}, and the body for o-2 was {cup.text}, expected {expected}"
        lab.hint("An error response needs no waiting. If you retry, put one asyncio.timeout around all the attempts.")
        assert cup.elapsed <= BUDGET, f"{when}, and GET /orders/o-2 took {cup.elapsed:.3f} s, expected at most 1 s"


@pytest.mark.points(1)
@pytest.mark.hidden
@pytest.mark.hint(
    "A connection can also break during a call. HTTPX2 then raises ReadError or RemoteProtocolError. Catch their base "
    "class, HTTPError, instead of listing them one by one."
)
def test_the_connection_breaks(lab):
    """When the connection breaks during a call, orders returns a degraded response"""
    with lab.fault("reset_peer", timeout=0, to="payments"):
        expect_degraded(lab, "the connection to payments was reset")
    lab.sleep(5)
    with lab.fault("limit_data", bytes=170, direction="downstream", from_="orders", to="payments"):
        expect_degraded(lab, "the connection to payments was closed in the middle of the response")


@pytest.mark.points(2)
@pytest.mark.hint(
    "Slow does not mean down: this response would have arrived within the budget. Give payments most of the budget, "
    "such as 0.8 s of the 1 s, and set no shorter timeout on the client."
)
def test_waits_while_there_is_time(lab):
    """When payments is slow but within the budget, the order still includes its payment"""
    with lab.fault("latency", latency=100, from_="orders", to="payments"):
        expect_full(lab.get(ORDER), "payments took 0.45 s, well within the budget")
    with lab.fault("http_delay", fixedDelay=600, to="payments"):
        expect_full(lab.get(ORDER), "payments took 0.65 s, still within the budget")
    with lab.fault("http_delay", fixedDelay=640, to="payments"):
        expect_full(lab.get(ORDER), "payments took 0.69 s, still within the budget")
    lab.sleep(6)  # The idle connection expires, so the next call has to open one.
    with lab.fault("latency", latency=155, from_="orders", to="payments"):
        expect_full(lab.get(ORDER), "payments took 0.67 s, of which 0.31 s went on connecting")


@pytest.mark.points(3)
@pytest.mark.hint(
    "Call payments afresh for each request. Do not cache a degraded response, or set a flag that nothing ever clears."
)
def test_recovers_by_itself(lab):
    """After a 30 s outage, orders recovers by itself"""
    before = lab.now
    with lab.fault("timeout", timeout=0, from_="orders", to="payments"):
        lab.load(ORDER, every=1.0, for_=30)
    lab.sleep(5)
    start = lab.now
    response = lab.get(ORDER)
    if not lab.events(kind="http.request", from_="orders", to="payments", since=start) and stuck(lab, before) >= 10:
        lab.hint(
            "Abandoned calls are holding all ten of the client's connections. `asyncio.wait` and `asyncio.shield` let "
            "you stop waiting, but the call keeps running. asyncio.timeout cancels it and frees its connection."
        )
    expect_full(response, "payments had been back for 5 s")
    # A long pause may have ended just in time above. This outage ends right after the failure that begins the pause.
    with lab.fault("http_abort", httpStatus=503, to="payments"):
        lab.get(ORDER)
    lab.sleep(5)
    lab.hint("After a failure, orders avoids payments for too long. The payment status must be back within 5 s.")
    expect_full(lab.get(ORDER), "payments had failed one more request, and had then been back for 5 s")
    lab.hint("Every kind of failure can end. Call payments afresh for each request, however the last call failed.")
    for failure in lab.every_failure("orders", to="payments", ways=["refused", "reset", 404, 429, 500]):
        with failure:
            lab.get(ORDER)
        lab.sleep(5)
        expect_full(lab.get(ORDER), "payments had been back for 5 s")


@pytest.mark.points(2)
@pytest.mark.hidden
@pytest.mark.hint(
    "Each request has its own budget. If twenty requests wait for each other, because of a lock or a blocking call, "
    "the last one takes twenty times as long."
)
def test_twenty_at_once(lab):
    """Twenty simultaneous requests are all answered within the budget"""
    with lab.fault("latency", latency=3000, jitter=500, from_="orders", to="payments"):
        responses = lab.burst(ORDER, times=20)
    in_turn = sorted(responses, key=lambda response: (response.status == 0, response.elapsed))
    fastest = in_turn[0]
    # If even the first one is late or fails, the cause is the same as for a single request.
    if fastest.status != 200 or fastest.elapsed > BUDGET or fastest.json() != DEGRADED:
        name_the_cause(lab, fastest, since=0)
    when = "twenty orders were requested at once, with payments slow"
    for response in reversed(in_turn):
        in_budget(response, when)
        is_degraded(response, when)
    lab.sleep(5)
    lab.get(ORDER)
    lab.hint("Payments was healthy again. Let each request wait its turn for a connection, until its own deadline.")
    for response in lab.burst(ORDER, times=20):
        expect_full(response, "twenty orders were requested at once, 5 s after payments had recovered")


def set_ledger(lab, pause):
    response = lab.put(LEDGER, json={"pause": pause})
    assert response.status == 200, (
        f"PUT /ledger got {response.summary}: leave payments/main.py unchanged, another team owns it"
    )


def expect_full(response, when):
    assert response.status == 200, f"{when}, and GET /orders/o-1 got {response.summary}, expected 200"
    assert response.json() == FULL, f"{when}, and the body was {response.text}, expected {FULL}"
    in_budget(response, when)


def expect_degraded(lab, when):
    """Requests the order, which must arrive in time and without its payment."""
    since = lab.now
    response = lab.get(ORDER)
    name_the_cause(lab, response, since)
    in_budget(response, when)
    is_degraded(response, when)


def is_degraded(response, when):
    assert response.status == 200, (
        f"{when}, and GET /orders/o-1 got {response.summary}, expected 200 with a degraded body"
    )
    assert response.json() == DEGRADED, f"{when}, and the body was {response.text}, expected {DEGRADED}"


def in_budget(response, when):
    assert response.status != 0, (
        f"{when}, and GET /orders/o-1 got no response after {response.elapsed:.1f} s ({response.error}), "
        f"expected one within {BUDGET:.0f} s"
    )
    assert response.elapsed <= BUDGET, (
        f"{when}, and GET /orders/o-1 took {response.elapsed:.3f} s, expected at most {BUDGET:.0f} s"
    )


def name_the_cause(lab, response, since):
    """If the response shows which common mistake caused it, sets the hint for that mistake."""
    late = response.elapsed > BUDGET
    tries = len(lab.events(kind="net.connect", from_="orders", to="payments", since=since))
    if response.ok and "unknown" in response.text and '"degraded":false' in response.text:
        lab.hint("The payment is unknown, so tell the caller that something is missing: return `degraded: True`.")
    elif response.ok and "paid" in response.text and not late:
        lab.hint(
            "The payment status is unknown right now. Do not reuse it from earlier responses: it may have changed."
        )
    elif response.status in (502, 503, 504):
        lab.hint(
            f"A {response.status} passes the failure on to the caller, although orders knows the order. "
            "Return 200 with an unknown payment and `degraded: True`."
        )
    elif late and 2 <= tries < 10:
        lab.hint(f"There were {tries} attempts, and their timeouts add up. Put one asyncio.timeout around all of them.")
    elif late and response.elapsed > 10:
        lab.hint("Nothing ended the call. With `timeout=None`, HTTPX2 waits indefinitely. Give the call a deadline.")
    elif late and response.elapsed > 4:
        lab.hint("The timeout that ended the call is longer than the budget of 1 s. HTTPX2 waits 5 s by default.")
    elif late and response.elapsed < BUDGET + 0.02:
        lab.hint("The call used up the whole budget. Leave time for your own work and the return trip: allow it 0.8 s.")
    elif response.status == 500 and response.elapsed > BUDGET / 2:
        lab.hint("The wait ended in an exception. Catch `TimeoutError` as well as `httpx2.HTTPError`.")


def stuck(lab, since):
    """Counts the connections from orders to payments that were opened and never closed."""
    opened = {e.conn for e in lab.events(kind="net.established", from_="orders", to="payments", since=since)}
    closed = {e.conn for kind in ("net.close", "net.reset") for e in lab.events(kind=kind, since=since)}
    return len(opened - closed)
