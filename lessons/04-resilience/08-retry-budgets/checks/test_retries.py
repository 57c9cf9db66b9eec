"""What orders owes its callers, and what it owes payments. Each check starts with fresh, healthy services."""

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
PAY = f"{ORDERS}/o-2/payment"
PAYMENTS = "http://payments:8002"
BUDGET = 2.0
ATTEMPTS = 4

TOGETHER = (
    "Callers who are given the same time return as a herd unless each adds its own jitter. "
    "Wait for Retry-After plus `random.uniform(0, backoff)`, not for one or the other."
)
SHARED = (
    "Nothing limits the retries of all calls together. Keep one bucket for the whole service: it starts with ten "
    "retries, each retry spends one, and each call earns a tenth."
)
GROW = "Double the backoff with each attempt: `BASE * 2**attempt` gives 0.1 s, 0.2 s and 0.4 s."
FOUR = "Make four attempts in all, including the first. When they have all failed, return None."
TOO_FEW = (
    "Make four attempts in all while the budget lasts. A fresh service has ten retries, and three failed calls need "
    "nine: spend one only when you are really going to retry."
)
EARN = "Each call earns a tenth of a retry, even one that fails. So in a long outage, one call in ten still retries."
FULL = (
    "The bucket holds at most ten retries, however long payments has been healthy, and each call adds only a tenth. "
    "Otherwise a quiet day pays for a storm."
)
GIVE_UP = "Whenever you give up on a transient failure, for lack of attempts, time or budget, return None from `ask`."
SPENT = (
    "If orders retries at all, the budget ran out, and later calls did not refill it. Each call earns a tenth of a "
    "retry, up to ten."
)
FREE = "The budget limits only retries. Always make the first attempt, even when the bucket is empty."


@pytest.mark.points(2)
@pytest.mark.hint("Retry after any 5xx, after 408 and 429, and when there is no response within the timeout.")
def test_gets_over_a_failure(lab, draw):
    """Callers do not notice a transient failure"""
    mood(lab, status=502, times=2)
    expect_paid(lab, 3, "payments returned 502 twice and then recovered")
    for status in draw.shuffled([*draw.integers(500, 599), 408, 429]):
        mood(lab, status=status, times=1)
        expect_paid(lab, 2, f"payments returned {status} once and then recovered")
    mood(lab, pause=0.6, times=1)
    expect_paid(lab, 2, "payments took 0.6 s for one response, and 0.02 s for the rest")
    mood(lab, status=503, times=1)
    expect_status(lab.post(PAY), 201, "payments returned 503 once and then recovered")


@pytest.mark.points(1)
@pytest.mark.hint(FOUR)
def test_gives_up(lab):
    """When payments stays down, orders gives up after four attempts"""
    mood(lab, status=503)
    since = lab.now
    shown = lab.get(ORDER)
    expect_attempts(lab, since, ATTEMPTS, "payments kept returning 503")
    expect_degraded(shown, "payments kept returning 503")
    mood(lab, status=500)
    expect_status(lab.post(PAY), 503, "payments kept returning 500")
    # A fresh budget pays for three calls that fail.
    restart_orders(lab)
    expect_reconnects(lab, "payments refused connections", type="down")
    closed = {"type": "limit_data", "bytes": 1, "direction": "downstream"}
    expect_reconnects(lab, "payments closed its connections in mid-response", pay=True, **closed)
    restart_orders(lab)
    expect_reconnects(lab, "payments reset its connections", pay=True, type="reset_peer")
    mood(lab, status=409)
    since = lab.now
    lab.post(PAY)
    made = len(requests(lab, since))
    lab.hint("An attempt that gets a 409 counts like any other. " + FOUR)
    assert made <= ATTEMPTS, f"payments kept returning 409, and orders made {made} attempts, expected at most 4"


@pytest.mark.points(2)
@pytest.mark.hint(
    "Four attempts of 0.5 s, plus the waits, exceed the latency budget of 2 s. Set a deadline when the call begins, "
    "and give each attempt the time that is left, but at most 0.5 s."
)
def test_keeps_its_own_promise(lab):
    """When payments is slow, the caller still gets a response within 2 seconds"""
    when = "payments was 3 s slower than usual"
    with lab.fault("latency", latency=3000, from_="orders", to="payments"):
        shown, paid = lab.get(ORDER), lab.post(PAY)
    for response, request in ((shown, "GET /orders/o-1"), (paid, "POST /orders/o-2/payment")):
        assert response.elapsed <= BUDGET, f"{when}, and {request} took {response.elapsed:.2f} s, expected at most 2 s"
    restart_orders(lab)
    # The second attempts begin after about 1.55 s. If they get 0.5 s like the first ones, they end too late.
    mood(lab, status=503, retry_after=1)
    with lab.fault("http_delay", fixedDelay=490, to="payments"):
        slowest = max(lab.burst(ORDER, times=5), key=lambda response: response.elapsed)
    assert slowest.elapsed <= BUDGET, (
        f"payments took 0.49 s to return 503 with Retry-After: 1, and the slowest of five callers waited "
        f"{slowest.elapsed:.2f} s, expected at most 2 s"
    )
    lab.hint("Reaching the deadline is a failure like any other: catch the TimeoutError, and return None.")
    expect_degraded(shown, when)
    expect_status(paid, 503, when)
    expect_degraded(slowest, "the deadline passed during a retry")
    longest = max(shown.elapsed, paid.elapsed)
    lab.hint("There was time for another attempt. Retry after a timeout too, until the deadline of 1.8 s.")
    assert longest >= 1.52, f"{when}, and orders gave up after {longest:.2f} s, expected it to try for about 1.8 s"
    lab.sleep(6)  # The idle connections expire.
    mood(lab, pause=1.0)
    with lab.fault("latency", latency=245, from_="orders", to="payments"):
        slowest = max(lab.burst(ORDER, times=3), key=lambda response: response.elapsed)
    lab.hint("HTTPX2's `timeout` starts again for each step. Keep `asyncio.timeout` around the whole attempt.")
    assert slowest.elapsed <= BUDGET, (
        f"payments was slow both to connect and to respond, and GET /orders/o-1 took {slowest.elapsed:.2f} s, "
        "expected at most 2 s"
    )


@pytest.mark.points(2)
@pytest.mark.hint(GROW)
def test_waits_longer_each_time(lab):
    """The waits between attempts grow exponentially"""
    mood(lab, status=503)
    first, second, last, after = [], [], [], []
    # Each wait is random, so look at the longest. With full jitter, the odds that 30 last waits all stay below 0.31 s,
    # as those of a linear backoff do, are 1 in 2000.
    while len(last) < 9 or (len(last) < 30 and 0.1 < max(last) <= 0.31):
        if last and len(last) % 3 == 0:
            restart_orders(lab)
        since = lab.now
        response = lab.get(ORDER)
        at = [request.t for request in requests(lab, since)]
        lab.hint(TOO_FEW if len(at) < ATTEMPTS else FOUR)
        expect_attempts(lab, since, ATTEMPTS, f"payments returned 503 to call {len(last) % 3 + 1} of a fresh orders")
        first.append(at[1] - at[0])
        second.append(at[2] - at[1])
        last.append(at[-1] - at[-2])
        after.append(since + response.elapsed - at[-1])
    lab.hint(GROW)
    if max(last) < 0.05:
        lab.hint("There is hardly any wait between attempts, so payments has no time to recover. " + GROW)
    elif max(first) >= 0.11:
        lab.hint("The first wait is too long. Is `attempt` still 0 when you calculate it? " + GROW)
    assert 0.03 < max(first) < 0.11 and 0.31 < max(last) < 0.42, (
        f"in {len(last)} calls, the longest wait was {max(first):.3f} s before a second attempt and {max(last):.3f} s "
        "before a fourth, expected up to 0.1 s and up to 0.4 s"
    )
    assert max(second) < 0.21, f"orders waited {max(second):.3f} s before a third attempt, expected at most 0.2 s"
    lab.hint("After the last attempt, there is nothing left to wait for. Return immediately.")
    assert max(after) <= 0.05, (
        f"payments returned 503 to the last attempt, and orders took another {max(after):.2f} s to respond, "
        "expected at most 0.05 s"
    )
    restart_orders(lab)
    with lab.fault("down", to="payments"):
        took = max(lab.get(ORDER).elapsed for _ in range(2))
    lab.hint("Back off after an exception too. Does a `continue` or a `return` in your `except` block skip the wait?")
    assert took >= 0.05, (
        f"payments refused connections, and orders gave up within {took * 1000:.0f} ms, expected retries with backoff"
    )
    mood(lab, pause=1.0, times=4)
    since = lab.now
    lab.burst(ORDER, times=4)
    took = requests(lab, since)[-1].t - since
    assert took >= 0.505, "four attempts timed out, and orders did not wait before any retry, expected backoff"


@pytest.mark.points(1)
def test_comes_back_as_told(lab):
    """Orders honours Retry-After, and its callers do not come back together"""
    for status in (503, 429):
        when = f"payments returned {status} with Retry-After"
        lab.hint("Retry-After says how many seconds to stay away. Wait that long, plus your own jittered backoff.")
        mood(lab, status=status, retry_after=1, times=1)
        took = expect_paid(lab, 2, f"{when}: 1").elapsed
        assert took >= 1, f"{when}: 1, and orders retried within {took:.2f} s, expected a wait of at least 1 s"
    mood(lab, status=503, retry_after=1, times=8)
    since = lab.now
    lab.burst(ORDER, times=8)
    retries = sorted(request.t for request in requests(lab, since))[8:]
    spread = retries[-1] - retries[0] if retries else 0
    lab.hint(TOGETHER, when=len(retries) > 1)
    assert spread >= 0.015, (
        f"payments returned 503 with Retry-After: 1 to eight callers at once, and their {len(retries)} retries all "
        f"came within {spread * 1000:.0f} ms, expected a spread of at least 15 ms"
    )


@pytest.mark.points(1)
def test_waits_as_told(lab, draw):
    """Orders fails fast if Retry-After reaches past the deadline"""
    for seconds in (draw.integer(3, 120), 2):
        when = f"payments returned 503 with Retry-After: {seconds}"
        mood(lab, status=503, retry_after=seconds)
        since = lab.now
        response = lab.get(ORDER)
        lab.hint("By then the caller will be gone. If the wait would run past the deadline, return None immediately.")
        assert response.elapsed <= 0.1, f"{when}, and orders took {response.elapsed:.2f} s, expected at most 0.1 s"
        expect_attempts(lab, since, 1, when)
        expect_degraded(response, when)
    seconds = draw.integer(3, 120)
    mood(lab, status=429, retry_after=seconds)
    lab.hint(GIVE_UP)
    expect_status(lab.post(PAY), 503, f"payments returned 429 with Retry-After: {seconds}")


@pytest.mark.points(1)
@pytest.mark.hint(SHARED)
def test_a_crowd_shares_the_budget(lab, draw):
    """Twenty callers that fail together share ten retries"""
    # These calls cannot retry in time, so they must leave the bucket full.
    mood(lab, status=503, retry_after=2)
    lab.burst(ORDER, times=draw.integer(5, 9))
    mood(lab, status=503)
    since = lab.now
    lab.burst(ORDER, times=20)
    sent = len(requests(lab, since))
    if sent < 30:
        lab.hint(
            "Start with ten retries, and spend one only when you are really going to retry. First attempts are free."
        )
    elif sent < 60:
        lab.hint("The bucket holds ten. Take each retry out before you wait, or many callers will use the same one.")
    assert 30 <= sent <= 32, (
        f"twenty callers came at once while payments was down, and it got {sent} requests, expected 30"
    )
    for settings, what in (({"pause": 1.0}, "timed out"), ({"status": 429}, "got a 429")):
        mood(lab, **settings)
        since = lab.now
        calls = draw.integer(3, 5)
        responses = lab.burst(ORDER, times=calls)
        sent = len(requests(lab, since))
        lab.hint(FREE if sent < calls else "Every retry comes out of the same bucket, whatever the failure was.")
        assert calls <= sent <= calls + 3, (
            f"the budget was spent, {calls} calls {what}, and payments got {sent} requests, "
            f"expected {calls} to {calls + 3}"
        )
        lab.hint(GIVE_UP)
        for response in responses:
            expect_degraded(response, f"the budget was spent, {calls} calls {what}")


@pytest.mark.points(2)
@pytest.mark.hint(SHARED)
def test_no_storm(lab):
    """During an outage, retries add only a tenth to the load on payments"""
    for _ in range(2):
        lab.burst(ORDER, times=50)
    mood(lab, status=503)
    since = lab.now
    responses = [lab.get(ORDER) for _ in range(4)]
    at_first = len(requests(lab, since))
    responses += lab.load(ORDER, every=0.1, for_=4.6)
    calls, sent = len(responses), len(requests(lab, since))
    expected = round(1.1 * calls) + 10
    seen = f"payments was down after 100 successful calls, and orders sent it {sent} requests for {calls} calls"
    if sent <= expected + 30:
        lab.hint(FULL)
    assert sent <= expected + 2, f"{seen}, expected about {expected}"
    lab.hint(FREE if sent < calls else EARN)
    assert sent >= expected - 2, f"{seen}, expected about {expected}"
    if at_first < 14:
        lab.hint(TOO_FEW)
    else:
        lab.hint("A retry costs a whole one from the bucket. If less than one is left, give up. " + FULL)
    assert at_first == 14, (
        f"payments was down, and orders sent it {at_first} requests for the first four calls, expected 14: four first "
        "attempts and ten retries"
    )
    waited = sorted(response.elapsed for response in responses)[calls // 2]
    lab.hint("With no retries left, there is nothing to wait for. Check the budget before you wait.")
    assert waited <= 0.03, (
        f"payments was down and the budget was spent, and half of the callers waited {waited:.2f} s or more, "
        "expected an immediate response"
    )
    since = lab.now
    for _ in range(4):
        lab.burst(ORDER, times=50)
    sent = len(requests(lab, since))
    if sent < 210:
        lab.hint(EARN)
    else:
        lab.hint("Only calls earn retries. Add the tenth once, at the start of `ask`, and not with every attempt.")
    assert 210 <= sent <= 221, (
        f"payments was still down, and orders sent it {sent} requests for 200 calls, expected 220"
    )
    mood(lab, status=500)
    since = lab.now
    payments = [lab.post(PAY) for _ in range(5)]
    sent = len(requests(lab, since))
    lab.hint("GET and POST go to the same payments service, so they must share one budget.")
    assert sent <= 7, (
        f"payments was still down, and orders sent it {sent} requests for five payments, expected at most 7"
    )
    lab.hint(GIVE_UP)
    for response in payments:
        expect_status(response, 503, "the budget was spent, payments returned 500")
    mood(lab, status=409)
    since = lab.now
    lab.burst(PAY, times=3, method="POST")
    sent = len(requests(lab, since))
    lab.hint("Every retry comes out of the same bucket, including one after a 409.")
    assert sent <= 5, f"the budget was spent, and orders sent {sent} requests for three 409s, expected at most 5"


@pytest.mark.points(2)
@pytest.mark.hint(SPENT)
def test_single_failures(lab):
    """When one request in twelve fails, callers do not notice"""
    with lab.fault("http_abort", httpStatus=503, percentage=8, to="payments", path="/payments"):
        responses = lab.load(ORDER, every=0.1, for_=25)
    paid = sum(response.status == 200 and response.json()["payment"] == "paid" for response in responses)
    assert paid >= 0.99 * len(responses), (
        f"payments failed 8% of its requests, and {paid} of {len(responses)} orders were complete, expected 99%"
    )


@pytest.mark.points(1)
@pytest.mark.hidden
@pytest.mark.hint(SPENT)
def test_after_the_storm(lab):
    """After an outage, orders recovers and can afford retries again"""
    mood(lab, status=503)
    lab.load(ORDER, every=0.1, for_=2)
    mood(lab)
    lab.hint(FREE)
    expect_paid(lab, 1, "payments had recovered from a 2 s outage")
    lab.load(ORDER, every=0.1, for_=3)
    mood(lab, status=503, times=1)
    lab.hint(SPENT)
    expect_paid(lab, 2, "payments failed once, 3 s and thirty calls after an outage")


def mood(lab, **settings):
    """Tells payments how to behave from now on."""
    response = lab.put(f"{PAYMENTS}/mood", json=settings)
    assert response.status == 200 and settings.items() <= response.json().items(), (
        f"PUT /mood got {response.summary}: reset payments/main.py, another team owns it"
    )


def restart_orders(lab):
    """Restarts orders, which refills its retry budget."""
    lab.restart("orders")
    lab.wait_ready("orders")


def requests(lab, since=0):
    """Returns the requests from orders that have reached payments, oldest first."""
    return lab.events(kind="http.request", from_="orders", to="payments", since=since)


def connections(lab, since):
    return lab.events(kind="net.connect", from_="orders", to="payments", since=since)


def expect_attempts(lab, since, expected, when):
    made = len(requests(lab, since))
    assert made == expected, f"{when}, and the number of attempts was {made}, expected {expected}"


def expect_reconnects(lab, when, pay=False, **fault):
    """Under this fault, a GET must give up after four connections. With `pay`, so must a POST."""
    with lab.fault(**fault, to="payments"):
        since = lab.now
        shown = lab.get(ORDER)
        lab.hint(
            "A service that refuses connections, resets or closes them causes no timeout. Catch `httpx2.HTTPError` "
            "too, which covers all of these."
        )
        expect_degraded(shown, when)
        tried = len(connections(lab, since))
        if tried < ATTEMPTS:
            lab.hint("Payments may be back in a moment. Retry after any `httpx2.HTTPError`, as you do after a timeout.")
        else:
            lab.hint(FOUR)
        assert tried == ATTEMPTS, f"{when}, and the number of attempts was {tried}, expected {ATTEMPTS}"
        if pay:
            since = lab.now
            expect_status(lab.post(PAY), 503, when)
            tried = len(connections(lab, since))
            if tried < ATTEMPTS:
                lab.hint("With an idempotency key, you can retry a POST like a GET, even if the connection broke.")
            assert tried == ATTEMPTS, f"{when}, and the number of attempts at a payment was {tried}, expected {ATTEMPTS}"


def expect_status(response, status, when):
    assert response.status == status, (
        f"{when}, and POST /orders/o-2/payment got {response.summary}, expected {status}"
    )


def expect_degraded(response, when):
    assert response.status == 200 and response.json()["degraded"] is True and "unknown" in response.text, (
        f"{when}, and GET /orders/o-1 got {response.summary}, expected a degraded 200"
    )


def expect_paid(lab, attempts, when):
    since = lab.now
    response = lab.get(ORDER)
    assert response.status == 200 and response.json()["payment"] == "paid", (
        f"{when}, and GET /orders/o-1 got {response.summary}, expected 200 with the payment"
    )
    expect_attempts(lab, since, attempts, when)
    assert response.elapsed <= BUDGET, (
        f"{when}, and GET /orders/o-1 took {response.elapsed:.2f} s, expected at most 2 s"
    )
    return response
