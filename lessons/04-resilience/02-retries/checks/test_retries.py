"""What orders owes its callers, and what it owes payments. Each check starts with fresh, healthy services."""

from itertools import pairwise

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
PAY = f"{ORDERS}/o-2/payment"
PAYMENTS = "http://payments:8002"
BUDGET = 2.0
ATTEMPTS = 4
# Other 4xx statuses than those that a check names. Some clients retry 421 and 425, so they are left out.
PERMANENT = [403, 405, 406, *range(410, 421), *range(430, 500)]

NO_KEY = "A POST that is sent twice is charged twice, unless payments can recognise it. Send an Idempotency-Key header."
NEW_KEY = "Each attempt had its own key, so each was a separate charge. Create the key once, before the first attempt."
SAME_KEY = (
    "A key identifies one charge. Create a new one with uuid4 for each payment, and keep it in a local variable, "
    "so that only the attempts at that payment use it."
)
GROW = "Double the backoff with each attempt: `BASE * 2**attempt` gives 0.1 s, 0.2 s and 0.4 s."
FOUR = "Make four attempts in all, including the first. When they have all failed, return None."


@pytest.mark.points(1)
@pytest.mark.hint("Retry only after a failure. Return a successful response immediately, whatever it says.")
def test_asks_once(lab):
    """When payments is healthy, orders calls it only once"""
    expect_paid(lab, 1, "payments was healthy")
    cup = lab.get(f"{ORDERS}/o-2")
    assert cup.status == 200, f"payments was healthy, and GET /orders/o-2 got {cup.summary}, expected 200"
    assert cup.json()["payment"] == "open", f"payments says that o-2 is open, but GET /orders/o-2 returned {cup.text}"
    expect_status(lab.post(PAY), 201, "payments was healthy")
    sent = len(requests(lab))
    assert sent == 3, f"payments was healthy, and orders sent it {sent} requests for three calls, expected 3"
    mood(lab, pause=0.45)
    lab.hint("This response would have arrived in time. Give each attempt 0.5 s.")
    expect_paid(lab, 1, "payments took 0.45 s")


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


@pytest.mark.points(3)
@pytest.mark.hint(NO_KEY)
def test_charges_once(lab, draw):
    """When the response to a payment is lost, the payment succeeds and is charged once"""
    for order_id, times in (("o-1", 1), ("o-2", 1), ("o-2", 2)):
        mood(lab, pause=1.0, times=1)
        since = lab.now
        response = lab.post(f"{ORDERS}/{order_id}/payment")
        keys = keys_sent(lab, since)
        if None in keys:
            lab.hint(NO_KEY)
        elif len(set(keys)) > 1:
            lab.hint(NEW_KEY)
        elif len(keys) == 1 and response.status not in (422, 502):
            lab.hint("There was only one attempt. With an idempotency key, you can retry a POST like a GET.")
        else:
            lab.hint(SAME_KEY)
        when = f"payments charged for {order_id}, but its response was late"
        if times == 2:
            when = f"{order_id} was paid for a second time, and the response was late again"
        assert response.status == 201, (
            f"{when}, and POST /orders/{order_id}/payment got {response.summary}, expected 201"
        )
        made = len(charges(lab, order_id))
        assert made == times, f"{when}. The number of charges for {order_id} was then {made}, expected {times}"
    callers = draw.integer(3, 5)
    mood(lab, pause=1.0, times=callers)
    told = {response.json()["charge"] for response in lab.burst(PAY, times=callers, method="POST") if response.ok}
    made = charges(lab, "o-2")[2:]
    lab.hint(SAME_KEY)
    assert len(made) == callers and told == set(made), (
        f"{callers} payments were made at once, and each first response was late. Payments made the charges {made}, "
        f"and the callers were told {sorted(told)}, expected one charge for each caller"
    )
    mood(lab, status=500, times=1)
    since = lab.now
    lab.post(PAY)
    used = len(set(keys_sent(lab, since)))
    lab.hint("A 500 does not prove that nothing was charged. Keep the same key for every attempt.")
    assert used == 1, f"payments returned 500 once, and the attempts at that payment used {used} keys, expected 1"
    earlier = keys_sent(lab, 0)
    restart_orders(lab)
    since = lab.now
    lab.post(f"{ORDERS}/o-1/payment")
    lab.hint("A counter starts again after a restart, but payments remembers its keys. Create each key with uuid4.")
    for key in keys_sent(lab, since):
        assert key not in earlier, (
            f"orders restarted, and then sent a new payment with the key {key} of an earlier one, expected a new key"
        )


@pytest.mark.points(2)
@pytest.mark.hint(
    "A 409 means that payments is still working on the first attempt, so the card may yet be charged. "
    "Retry it with the same key, as you would a 503."
)
def test_still_in_progress(lab):
    """When a retry finds the charge still in progress, orders asks again"""
    mood(lab, bank=0.75, times=1)
    response = lab.post(PAY)
    lab.sleep(1)
    when = "the bank took 0.75 s over a charge"
    expect_status(response, 201, when)
    made = len(charges(lab, "o-2"))
    lab.hint("Send the same Idempotency-Key with every attempt, including those after a 409.", when=made > 1)
    assert made == 1, f"{when}, and the card was charged {made} times, expected once"
    mood(lab, bank=3, times=1)
    response = lab.post(PAY)
    lab.hint("If the charge is still in progress when you give up, its outcome is unknown. Return None from `ask`.")
    expect_status(response, 503, "the bank took 3 s over a charge")


@pytest.mark.points(2)
@pytest.mark.hint(
    "Apart from 408, 409 and 429, a 4xx means that the same request will get the same response. Return it."
)
def test_a_no_is_a_no(lab, draw):
    """A declined card and other permanent errors are not retried"""
    for expected, when in ((1, "payments declined the card"), (2, "payments returned 503, then declined the card")):
        mood(lab, status=503 if expected == 2 else 200, times=1)
        since = lab.now
        declined = lab.post(f"{ORDERS}/o-3/payment")
        expect_attempts(lab, since, expected, f"{when} with a 402")
        assert declined.status == 402, f"{when}, and POST /orders/o-3/payment got {declined.summary}, expected 402"
    refusals = []
    for status in (400, 401, 404, 422, *draw.sample(PERMANENT, 2)):
        mood(lab, status=status)
        since = lab.now
        shown = lab.get(ORDER)
        expect_attempts(lab, since, 1, f"payments returned {status} to a GET")
        expect_degraded(shown, f"payments returned {status}")
        since = lab.now
        refused = lab.post(PAY)
        expect_attempts(lab, since, 1, f"payments returned {status} to a POST")
        refusals.append((status, refused))
    lab.hint("Only a declined card is the caller's business. Any other 4xx is not the caller's fault: return a 502.")
    for status, refused in refusals:
        assert refused.status in (502, 503), (
            f"payments returned {status}, and POST /orders/o-2/payment got {refused.summary}, expected 502"
        )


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
        lab.hint(FOUR)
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


@pytest.mark.points(2)
@pytest.mark.hint(
    "Callers that fail together come back together. Spread them out with jitter: before each retry, "
    "`await asyncio.sleep(random.uniform(0, backoff))`."
)
def test_not_in_step(lab):
    """Callers that fail together do not come back together"""
    mood(lab, status=503, times=10)
    responses = lab.burst(ORDER, times=10)
    retries = sorted(request.t for request in requests(lab))[10:]
    when = "ten callers failed at once"
    if len(retries) < 5:
        lab.hint("A 503 is a transient failure. Retry every call that gets one.")
    assert len(retries) >= 5, f"{when}, and orders made {len(retries)} retries, expected one for each"
    spread = retries[-1] - retries[0]
    assert spread >= 0.025, (
        f"{when}, and their retries all came within {spread * 1000:.0f} ms, expected a spread of at least 25 ms"
    )
    slowest = max(response.elapsed for response in responses)
    lab.hint(
        "The first wait is at most 0.1 s, and callers must not queue. Use `await asyncio.sleep`, not `time.sleep`, "
        "and hold no lock."
    )
    assert slowest <= 0.25, f"{when}, and the last was served after {slowest:.2f} s, expected at most 0.25 s"
    shares = [(retry - requests(lab)[0].t) / 0.1 for retry in retries]
    restart_orders(lab)
    calls = []
    with lab.fault("down", to="payments"):
        for _ in range(3):
            since = lab.now
            lab.get(ORDER)
            calls.append([later.t - earlier.t for earlier, later in pairwise(connections(lab, since))])
    lab.hint("Use full jitter for every wait, whatever the failure: `random.uniform(0, backoff)`.")
    # Other checks deal with too few attempts, or too many.
    for waits, backoff in zip(zip(*calls, strict=False), (0.1, 0.2, 0.4), strict=False):
        assert max(waits) - min(waits) > 0.0002, (
            f"payments refused connections, and three calls each waited {waits[0]:.3f} s before the same attempt, "
            "expected random waits"
        )
        shares += [wait / backoff for wait in waits]
    # With full jitter, the odds that all 19 are longer are 1 in 250,000.
    assert min(shares) < 0.48, (
        f"the shortest of {len(shares)} waits was {min(shares):.0%} of its backoff, expected waits from zero upwards"
    )


def mood(lab, **settings):
    """Tells payments how to behave from now on."""
    response = lab.put(f"{PAYMENTS}/mood", json=settings)
    assert response.status == 200 and settings.items() <= response.json().items(), (
        f"PUT /mood got {response.summary}: reset payments/main.py, another team owns it"
    )


def restart_orders(lab):
    """Restarts orders, so that a solution that also has a retry budget never runs out."""
    lab.restart("orders")
    lab.wait_ready("orders")


def requests(lab, since=0):
    """Returns the requests from orders that have reached payments, oldest first."""
    return lab.events(kind="http.request", from_="orders", to="payments", since=since)


def connections(lab, since):
    return lab.events(kind="net.connect", from_="orders", to="payments", since=since)


def keys_sent(lab, since):
    """Returns each request's idempotency key, or None where it had none."""
    return [
        next((value for name, value in request.headers if name.lower() == "idempotency-key"), None)
        for request in requests(lab, since)
    ]


def charges(lab, order_id):
    """Returns the IDs of the order's charges, oldest first."""
    return [one["id"] for one in lab.get(f"{PAYMENTS}/charges").json()["charges"] if one["order_id"] == order_id]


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
