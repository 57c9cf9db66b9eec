"""What orders owes its callers, whatever payments does. Each check starts with fresh, healthy services."""

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
LEDGER = "http://payments:8002/ledger"
BUDGET = 1.0
FULL = {"id": "o-1", "item": "teapot", "payment": "paid", "degraded": False}
DEGRADED = {"id": "o-1", "item": "teapot", "payment": "unknown", "degraded": True}


@pytest.mark.points(1)
@pytest.mark.hint("When payments responds, include its status, with degraded: False.")
def test_passes_the_payment_on(lab):
    """When payments is healthy, each order includes its own payment"""
    expect_full(lab.get(ORDER), "payments was healthy")
    cup = lab.get(f"{ORDERS}/o-2")
    lab.hint("A 200 from payments only says that it knows the order. Whether the order is paid is in the body, as `status`.")
    assert cup.ok and cup.json().get("payment") == "open", f"payments says that o-2 is open, and GET /orders/o-2 got {described(cup)}, expected \"payment\": \"open\""
    lab.hint("A response is degraded only when the payment is unknown. An open payment is known, so return `degraded: False` with it.")
    assert cup.json().get("degraded") is False, f"payments says that o-2 is open, and GET /orders/o-2 got {described(cup)}, expected \"degraded\": false"
    nothing = lab.get(f"{ORDERS}/o-9")
    lab.hint("Only a missing payment is replaced by `unknown`. Look for the order first, as the starter does, and return 404 if there is none.")
    assert nothing.status == 404, f"there is no order o-9, and GET /orders/o-9 got {described(nothing)}, expected 404"


@pytest.mark.points(3)
@pytest.mark.hint("Put a limit well below the budget around the call to payments. When it is reached, return a degraded response.")
def test_payments_is_slow(lab):
    """When payments is slow, orders returns a degraded response within its budget"""
    with lab.fault("latency", latency=3000, jitter=500, from_="orders", to="payments"):
        expect_degraded(lab, lab.get(ORDER), "the link to payments was 3 s slower than usual")


@pytest.mark.points(2)
@pytest.mark.hint(
    "A timeout of HTTPX limits each operation separately: waiting for a connection, connecting, each read. With one line every "
    "0.4 s, no read waits long enough for it to fire. Put `async with asyncio.timeout(...)` around the whole call."
)
def test_payments_drips(lab):
    """When payments responds a little at a time, orders still keeps its budget"""
    slow = lab.put(LEDGER, json={"pause": 0.4})
    assert slow.status == 200, f"PUT /ledger got {described(slow)}: leave payments/main.py unchanged, another team owns it"
    expect_degraded(lab, lab.get(ORDER), "payments sent one line every 0.4 s, five lines in all")


@pytest.mark.points(2)
@pytest.mark.hint(
    "A service that is gone causes no timeout: the connection is refused at once, and HTTPX raises ConnectError. "
    "Its base class HTTPError covers everything that can go wrong with a call."
)
def test_payments_is_gone(lab):
    """When payments is gone, orders returns a degraded response"""
    with lab.fault("down", to="payments"):
        expect_degraded(lab, lab.get(ORDER), "payments refused connections")
    lab.crash("payments")
    expect_degraded(lab, lab.get(ORDER), "payments had crashed")


@pytest.mark.points(2)
@pytest.mark.hint("When packets disappear, even connecting takes forever. The limit must cover that, too.")
def test_payments_is_unreachable(lab):
    """When the link to payments is cut, orders returns a degraded response within its budget"""
    with lab.fault("partition", from_="orders", to="payments"):
        expect_degraded(lab, lab.get(ORDER), "the link to payments was cut")


@pytest.mark.points(2)
@pytest.mark.hint(
    "A 503 is a response, so HTTPX raises nothing by itself. `response.raise_for_status()` turns it into an "
    "HTTPStatusError, which is an HTTPError, too."
)
def test_payments_answers_503(lab):
    """When payments returns 503, orders returns a degraded response"""
    lab.get(ORDER)  # whoever keeps this payment has one to show
    with lab.fault("http_abort", httpStatus=503, to="payments"):
        response = lab.get(ORDER)
    if response.ok and "paid" in response.text:
        lab.hint("Nobody knows now whether the order is paid. Do not keep payments from earlier responses: they may have changed since.")
    expect_degraded(lab, response, "payments had responded once, and then returned 503")
    with lab.fault("http_abort", httpStatus=500, to="payments"):
        cup = lab.get(f"{ORDERS}/o-2")
    lab.hint("A 503 is only one of many error statuses. `response.raise_for_status()` raises an HTTPStatusError for all of them.")
    assert cup.status == 200, f"payments returned 500, and GET /orders/o-2 got {described(cup)}, expected 200 with a degraded body"
    expected = {**DEGRADED, "id": "o-2", "item": "cup"}
    lab.hint("A degraded response shows the order that the caller asked for. Take its id and item from `ORDERS`, and add the unknown payment.")
    assert cup.json() == expected, f"payments returned 500, and the body for o-2 was {cup.text}, expected {expected}"


@pytest.mark.points(1)
@pytest.mark.hidden
@pytest.mark.hint(
    "A connection can also break during a call. HTTPX then raises ReadError or RemoteProtocolError. Catch their base "
    "class HTTPError instead of naming them one by one."
)
def test_the_connection_breaks(lab):
    """When the connection breaks during a call, orders returns a degraded response"""
    with lab.fault("reset_peer", timeout=0, to="payments"):
        expect_degraded(lab, lab.get(ORDER), "the connection to payments was reset")


@pytest.mark.points(2)
@pytest.mark.hint(
    "Slow does not mean gone: this response would have arrived within the budget. Give payments most of the budget, and keep "
    "a little for the way back, for example 0.8 s of 1 s."
)
def test_waits_while_there_is_time(lab):
    """When payments is slow but within the budget, the order still includes its payment"""
    with lab.fault("latency", latency=100, from_="orders", to="payments"):
        expect_full(lab.get(ORDER), "payments took 0.45 s, well within the budget")


@pytest.mark.points(3)
@pytest.mark.hint(
    "Ask payments again for each request. Do not keep a degraded response, or a flag that payments is down: nothing would ever clear it."
)
def test_recovers_by_itself(lab):
    """After an outage of 30 s, orders recovers by itself"""
    before = lab.now
    with lab.fault("timeout", timeout=0, from_="orders", to="payments"):
        lab.load(ORDER, every=1.0, for_=30)
    lab.sleep(5)
    start = lab.now
    response = lab.get(ORDER)
    if not lab.events(kind="http.request", from_="orders", to="payments", since=start) and stuck(lab, before) >= 10:
        lab.hint(
            "All ten connections of the client are still in use by calls that nobody waits for any more. `asyncio.wait` and "
            "`asyncio.shield` stop waiting, but do not stop the call. asyncio.timeout cancels it, and frees its connection."
        )
    expect_full(response, "payments had been back for 5 s")
    # A long pause may have ended just in time above. This outage ends right after the failure that begins the pause.
    with lab.fault("http_abort", httpStatus=503, to="payments"):
        lab.get(ORDER)
    lab.sleep(5)
    lab.hint("After a failure, orders stays away from payments for too long. The payment has to be back within 5 s, so ask payments again for each request.")
    expect_full(lab.get(ORDER), "payments had failed one more request, and had then been back for 5 s")


@pytest.mark.points(2)
@pytest.mark.hidden
@pytest.mark.hint("Each request has its own budget. If twenty requests wait for each other, for example because of a lock, the last one takes twenty times as long.")
def test_twenty_at_once(lab):
    """Twenty requests at once all get a response within the budget"""
    with lab.fault("latency", latency=3000, jitter=500, from_="orders", to="payments"):
        responses = lab.burst(ORDER, times=20)
    in_turn = sorted(responses, key=lambda response: (response.status == 0, response.elapsed))
    fastest, slowest = in_turn[0], in_turn[-1]
    # If even the first one is late or fails, they do not wait for each other: the cause is the same as for a single request.
    if fastest.status != 200 or fastest.elapsed > BUDGET or fastest.json() != DEGRADED:
        name_the_cause(lab, fastest)
    when = "twenty orders were requested at once, with payments slow"
    in_budget(slowest, when)
    is_degraded(slowest, when)


def expect_full(response, when):
    assert response.status == 200, f"{when}, and GET /orders/o-1 got {described(response)}, expected 200"
    assert response.json() == FULL, f"{when}, and the body was {response.text}, expected {FULL}"
    in_budget(response, when)


def expect_degraded(lab, response, when):
    name_the_cause(lab, response)
    in_budget(response, when)
    is_degraded(response, when)


def is_degraded(response, when):
    assert response.status == 200, f"{when}, and GET /orders/o-1 got {described(response)}, expected 200 with a degraded body"
    assert response.json() == DEGRADED, f"{when}, and the body was {response.text}, expected {DEGRADED}"


def in_budget(response, when):
    assert response.status != 0, f"{when}, and GET /orders/o-1 got no response after {response.elapsed:.1f} s ({response.error}), expected one within {BUDGET:.0f} s"
    assert response.elapsed <= BUDGET, f"{when}, and GET /orders/o-1 took {response.elapsed:.3f} s, expected at most {BUDGET:.0f} s"


def name_the_cause(lab, response):
    """If the response shows which common mistake caused it, the hint names that one."""
    late = response.elapsed > BUDGET
    tries = len(lab.events(kind="net.connect", from_="orders", to="payments"))
    gave_up = response.status in (502, 503, 504)
    if response.ok and "unknown" in response.text and '"degraded":false' in response.text:
        lab.hint("The payment is unknown, and the page has to know that something is missing. Return `degraded: True` with it.")
    elif gave_up:
        lab.hint(f"A {response.status} passes the failure on to the caller. But orders knows the order: return 200, with payment unknown and degraded: True.")
    elif late and 2 <= tries < 10:
        lab.hint(f"orders made {tries} attempts, each with a limit of its own, and the limits add up. Put one asyncio.timeout around all of them.")
    elif late and response.elapsed > 10:
        lab.hint("Nothing ended the call. With timeout=None, HTTPX waits as long as the network does. Put a limit around the call.")
    elif late and response.elapsed > 4:
        lab.hint("The timeout that ended the call is longer than the budget. HTTPX waits 5 s by default, and the budget is 1 s.")
    elif late and response.elapsed < BUDGET + 0.05:
        lab.hint("The call to payments used up the whole budget. Orders itself and the way back need some time, too, so give payments 0.8 s.")


def stuck(lab, since):
    """Connections from orders to payments that were opened and never closed."""
    opened = {e.conn for e in lab.events(kind="net.established", from_="orders", to="payments", since=since)}
    closed = {e.conn for kind in ("net.close", "net.reset") for e in lab.events(kind=kind, since=since)}
    return len(opened - closed)


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
