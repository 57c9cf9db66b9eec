"""What orders owes its callers, and what it owes payments. Each check starts with fresh, healthy services."""

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
PAYMENTS = "http://payments:8002"
BUDGET = 2.0
ATTEMPTS = 4

NO_KEY = (
    "A POST that is sent twice is done twice, unless payments can tell that it is the same one. Send the header Idempotency-Key with it."
)
NEW_KEY = "Each attempt had a key of its own, so each one was a separate charge. Create the key once, before the first attempt."
SAME_KEY = "A key stands for one charge. Create a new one for each payment, with uuid4, and use it only for the attempts of that payment."
TOGETHER = (
    "Callers who were told the same time come back at the same time, unless each adds a random wait of its own. Wait for Retry-After plus "
    "random.uniform(0, longest), not for one of the two."
)
LOOP = "Nothing limits the retries of all callers together. Keep one count for the whole service: each call earns a tenth of a retry, and each retry spends one."
GROW = "Double the longest wait with each attempt: 0.1 s, 0.2 s, 0.4 s. The longer a service is down, the more time it needs."
TOO_FEW = "Make four attempts in all, including the first, while the budget has retries left. A fresh service has ten, and three calls that fail need nine."
EARN = (
    "Each call earns a tenth of a retry, also one that fails. So during a long outage, one call in ten still makes a second attempt."
)
FULL = (
    "The budget holds at most ten retries, however long payments was healthy before. Otherwise, a quiet day pays for a storm."
)
SPENT = (
    "The retries were used up, and successful calls did not bring any back. Each call earns a tenth of a retry, up to ten: "
    "then a healthy service can always afford a few."
)


@pytest.mark.points(1)
@pytest.mark.hint("Retry only after a failure. If a successful response arrives, return it at once, whatever it says.")
def test_asks_once(lab):
    """When payments is healthy, orders calls it only once"""
    expect_paid(lab, ORDER, 1, "payments was healthy")
    still_open = lab.get(f"{ORDERS}/o-2")
    assert still_open.status == 200, f"payments was healthy, and GET /orders/o-2 got {described(still_open)}, expected 200"
    assert still_open.json()["payment"] == "open", f"payments says that o-2 is open, but GET /orders/o-2 returned {still_open.text}"
    charged = lab.post(f"{ORDERS}/o-2/payment")
    assert charged.status == 201, f"payments was healthy, and POST /orders/o-2/payment got {described(charged)}, expected 201"
    assert len(requests(lab)) == 3, f"payments was healthy, and orders sent it {len(requests(lab))} requests for three calls, expected 3"


@pytest.mark.points(2)
@pytest.mark.hint("Both kinds of failure are worth a retry: any 5xx, and no response within the timeout of the attempt.")
def test_gets_over_a_failure(lab):
    """Callers do not notice a brief failure of payments"""
    mood(lab, status=502, times=2)
    expect_paid(lab, ORDER, 3, "payments returned 502 twice and then recovered")
    mood(lab, status=500, times=1)
    expect_paid(lab, ORDER, 2, "payments returned 500 once and then recovered")
    mood(lab, pause=1.0, times=1)
    expect_paid(lab, ORDER, 2, "payments took 1 s for one response, and 0.02 s for the next ones")


@pytest.mark.points(3)
@pytest.mark.hint(NO_KEY)
def test_charges_once(lab):
    """When the response to a payment is lost, the payment succeeds and is charged once"""
    for order_id, times in (("o-1", 1), ("o-2", 1), ("o-2", 2)):
        mood(lab, pause=1.0, times=1)
        since = lab.now
        response = lab.post(f"{ORDERS}/{order_id}/payment")
        keys = [key_of(request) for request in requests(lab, since)]
        if len(keys) > 1:
            lab.hint(NO_KEY if None in keys else NEW_KEY)
        elif response.status != 201:
            lab.hint("There was only one attempt. With a key, you can retry a POST like a GET: payments recognises the charge by its key.")
        if response.status == 422:
            lab.hint(SAME_KEY)
        when = f"payments charged for {order_id}, but its response was late"
        if times == 2:
            lab.hint(SAME_KEY)
            when = f"{order_id} was paid for a second time, and the response was late again"
        assert response.status == 201, f"{when}, and POST /orders/{order_id}/payment got {described(response)}, expected 201"
        charges = [charge for charge in lab.get(f"{PAYMENTS}/charges").json()["charges"] if charge["order_id"] == order_id]
        assert len(charges) == times, f"{when}: {order_id} was then charged {len(charges)} times, expected {'once' if times == 1 else 'twice'}"


@pytest.mark.points(2)
@pytest.mark.hint("A 4xx status means that something was wrong with the request, so the same request will get the same response. Return it.")
def test_a_no_is_a_no(lab):
    """A 4xx is not retried"""
    since = lab.now
    declined = lab.post(f"{ORDERS}/o-3/payment")
    asked = len(requests(lab, since))
    assert asked == 1, f"payments declined the card with a 402, and orders made {asked} attempts, expected 1"
    assert declined.status == 402, f"payments declined the card with a 402, and orders returned {described(declined)}, expected 402"
    mood(lab, status=401, times=10)
    since = lab.now
    lab.get(ORDER)
    asked = len(requests(lab, since))
    assert asked == 1, f"payments returned 401, and orders made {asked} attempts, expected 1"


@pytest.mark.points(1)
@pytest.mark.hint("Make four attempts in all, including the first. Then return what you know.")
def test_gives_up(lab):
    """When payments stays down, orders gives up after four attempts"""
    mood(lab, status=503)
    since = lab.now
    shown = lab.get(ORDER)
    attempts = len(requests(lab, since))
    assert 3 <= attempts <= ATTEMPTS, f"payments returned 503, and orders made {attempts} attempts, expected {ATTEMPTS}"
    assert shown.status == 200 and shown.json()["degraded"] is True, f"payments returned 503, and GET /orders/o-1 got {described(shown)}, expected 200 and degraded"
    paid = lab.post(f"{ORDERS}/o-2/payment")
    assert paid.status == 503, f"payments returned 503, and POST /orders/o-2/payment got {described(paid)}, expected 503"
    lab.crash("payments")
    since = lab.now
    shown = lab.get(ORDER)
    lab.hint("A service that has crashed refuses connections. HTTPX2 then raises a ConnectError, which is no timeout. `httpx2.HTTPError` covers both.")
    assert shown.status == 200 and shown.json()["degraded"] is True, f"payments had crashed, and GET /orders/o-1 got {described(shown)}, expected 200 and degraded"
    tried = len(lab.events(kind="net.connect", from_="orders", to="payments", since=since))
    lab.hint("A refused connection is no response, and payments may be back in a moment. Retry after an `httpx2.HTTPError`, as you do after a timeout.")
    assert tried > 1, "payments had crashed, and orders gave up after the first refused connection, expected retries"


@pytest.mark.points(2)
@pytest.mark.hint(
    "Four attempts of 0.5 s and the waits between them take more than the caller's 2 s. Remember when the call began, and start nothing that "
    "cannot end in time: each attempt gets the time that is left, but at most 0.5 s."
)
def test_keeps_its_own_promise(lab):
    """When payments is slow, the caller still gets a response within 2 seconds"""
    with lab.fault("latency", latency=3000, from_="orders", to="payments"):
        for method, path in (("GET", "/o-1"), ("POST", "/o-2/payment")):
            response = lab.request(method, ORDERS + path)
            assert response.elapsed <= BUDGET, (
                f"payments was 3 s slower than usual, and {method} /orders{path} took {response.elapsed:.2f} s, "
                f"expected at most {BUDGET:.0f} s"
            )
    # The second attempts begin after about 1.55 s. If they get 0.5 s like the first ones, they end too late.
    mood(lab, status=503, retry_after=1)
    with lab.fault("http_delay", fixedDelay=490, to="payments"):
        slowest = max(response.elapsed for response in lab.burst(ORDER, times=5))
    assert slowest <= BUDGET, (
        f"payments took 0.49 s to return 503 with Retry-After: 1, and the slowest of five callers waited {slowest:.2f} s, "
        f"expected at most {BUDGET:.0f} s"
    )


@pytest.mark.points(3)
@pytest.mark.hint(GROW)
def test_waits_longer_each_time(lab):
    """The waits between attempts grow"""
    mood(lab, status=503)
    first, last, after = [], [], []
    for call in range(12):
        if call in (3, 6, 9):
            lab.restart("orders")  # with a full budget of retries
            lab.wait_ready("orders")
        since = lab.now
        response = lab.get(ORDER)
        at = [request.t for request in requests(lab, since)]
        lab.hint(TOO_FEW)
        # If the waits happen to be long, the caller's time may be up after three.
        assert len(at) >= ATTEMPTS - 1, (
            f"payments returned 503, and orders made {len(at)} attempts, expected {ATTEMPTS}; it had been called {call % 3} times since its start"
        )
        first.append(at[1] - at[0])
        last.append(at[-1] - at[-2])
        after.append(since + response.elapsed - at[-1])
    lab.hint(GROW)
    if max(last) < 0.05:
        lab.hint("There is hardly any wait between the attempts, so payments has no time to recover. Wait up to `BASE * 2**attempt` seconds.")
    # Each wait is random, but the longest of twelve hardly varies.
    assert max(last) > 1.5 * max(first), (
        f"in twelve calls, the longest wait before a second attempt was {max(first):.3f} s, and before a last attempt {max(last):.3f} s, "
        "expected it to double with each attempt"
    )
    lab.hint("After the last attempt, there is nothing left to wait for. Return at once.")
    assert max(after) <= 0.05, f"payments returned 503 to the last attempt, and orders took {max(after):.2f} s more to respond to its own caller, expected at most 0.05 s"


@pytest.mark.points(3)
@pytest.mark.hint(
    "Callers that fail together come back together, and payments fails again. Spread them with random waits: use random.uniform(0, longest) "
    "instead of the longest wait itself."
)
def test_not_in_step(lab):
    """Callers that fail together do not come back together"""
    mood(lab, status=503)
    lab.burst(ORDER, times=10)
    at = sorted(request.t for request in requests(lab))
    assert len(at) >= 15, f"ten callers failed at once, and orders made {max(len(at) - 10, 0)} retries for them, expected at least one for each"
    seconds = at[10:20]
    spread = seconds[-1] - seconds[0]
    assert spread >= 0.02, f"ten callers failed at once, and the next {len(seconds)} attempts all came within {spread * 1000:.0f} ms, expected them to be spread over at least 20 ms"


@pytest.mark.points(2)
@pytest.mark.hint("Retry-After says how many seconds to stay away. Wait that long, plus your own wait.")
def test_waits_as_told(lab):
    """When payments says when to retry, orders does not retry sooner, and gives up if that is too late"""
    mood(lab, status=503, retry_after=1, times=1)
    response = expect_paid(lab, ORDER, 2, "payments returned 503 with Retry-After: 1")
    assert response.elapsed >= 1, f"payments returned 503 with Retry-After: 1, and orders retried within {response.elapsed:.2f} s, expected a wait of at least 1 s"
    mood(lab, status=503, retry_after=30)
    since = lab.now
    response = lab.get(ORDER)
    lab.hint("In 30 s the caller will be gone. If the wait is longer than the time that is left, give up at once.")
    assert response.elapsed <= 0.5, f"payments returned 503 with Retry-After: 30, and orders took {response.elapsed:.2f} s to respond, expected at most 0.5 s"
    asked = len(requests(lab, since))
    assert asked == 1, f"payments returned 503 with Retry-After: 30, and orders made {asked} attempts, expected 1"
    mood(lab, status=503, retry_after=1)
    since = lab.now
    lab.burst(ORDER, times=8)
    seconds = sorted(request.t for request in requests(lab, since))[8:]
    lab.hint(TOGETHER)
    assert len(seconds) > 1 and seconds[-1] - seconds[0] >= 0.015, (
        f"payments returned 503 with Retry-After: 1 to eight callers at once, and their {len(seconds)} retries all came within "
        f"{(seconds[-1] - seconds[0]) * 1000 if seconds else 0:.0f} ms, expected them to be spread over at least 15 ms"
    )


@pytest.mark.points(3)
@pytest.mark.hint(LOOP)
def test_no_storm(lab):
    """While payments is down, orders sends it hardly more requests than without retries"""
    for _ in range(3):
        lab.burst(ORDER, times=50)
    mood(lab, status=503)
    since = lab.now
    responses = lab.load(ORDER, every=0.1, for_=5)
    calls, sent = len(responses), len(requests(lab, since))
    allowed = round(1.1 * calls) + 15
    if sent <= allowed + 15:
        lab.hint(FULL)
    assert sent <= allowed, f"payments was down for 5 s, after 150 successful calls, and orders sent it {sent} requests for {calls} calls, expected at most {allowed}"
    waited = sorted(response.elapsed for response in responses)[calls // 2]
    lab.hint("When there are no retries left, there is nothing to wait for. Look at the budget before you wait.")
    assert waited <= 0.03, f"payments was down and no retries were left, and half of the callers waited for {waited:.2f} s or more, expected a response at once"
    late = len(requests(lab, since + 2)) - 30
    lab.hint(EARN)
    assert late > 0, "payments was down for 5 s, and orders made no retries in the last 3 s, expected about one for every ten calls"
    since = lab.now
    for _ in range(5):
        lab.post(f"{ORDERS}/o-2/payment")
    sent = len(requests(lab, since))
    lab.hint("GET and POST go to the same payments service, so they have to share one budget.")
    assert sent <= 7, f"payments was still down, and orders sent it {sent} requests for five calls of POST /orders/o-2/payment, expected at most 7"
    lab.restart("orders")  # with a full budget of retries
    lab.wait_ready("orders")
    since = lab.now
    lab.burst(ORDER, times=20)
    sent = len(requests(lab, since))
    lab.hint("Many callers saw the same retries in the budget, and all of them used those. Take the retry out as soon as you have seen it, before you wait.")
    assert sent <= 37, f"payments was down, twenty callers came at once after a restart of orders, and orders sent it {sent} requests, expected about 30"


@pytest.mark.points(2)
@pytest.mark.hint(SPENT)
def test_single_failures(lab):
    """When one request in twelve fails, callers do not notice"""
    with lab.fault("http_abort", httpStatus=503, percentage=8, to="payments", path="/payments"):
        responses = lab.load(ORDER, every=0.1, for_=25)
    paid = sum(response.status == 200 and response.json()["payment"] == "paid" for response in responses)
    assert paid >= 0.99 * len(responses), f"payments failed 8 % of its requests, and {paid} of {len(responses)} callers got their payment, expected 99 %"


@pytest.mark.points(1)
@pytest.mark.hidden
@pytest.mark.hint(SPENT)
def test_after_the_storm(lab):
    """After an outage, orders recovers and can afford retries again"""
    mood(lab, status=503)
    lab.load(ORDER, every=0.1, for_=2)
    mood(lab)
    expect_paid(lab, ORDER, 1, "payments had recovered from an outage of 2 s")
    lab.load(ORDER, every=0.1, for_=3)
    mood(lab, status=503, times=1)
    expect_paid(lab, ORDER, 2, "payments failed once, 3 s and thirty calls after an outage")


def mood(lab, **settings):
    """Tell payments how to behave from now on."""
    response = lab.put(f"{PAYMENTS}/mood", json=settings)
    assert response.status == 200, f"PUT /mood got {described(response)}: leave payments/main.py unchanged, another team owns it"


def requests(lab, since=0):
    """The requests from orders that reached payments since then, oldest first."""
    return lab.events(kind="http.request", from_="orders", to="payments", since=since)


def key_of(request):
    """The request's Idempotency-Key, if any."""
    return next((value for name, value in request.headers if name.lower() == "idempotency-key"), None)


def expect_paid(lab, url, attempts, when):
    since = lab.now
    response = lab.get(url)
    asked = len(requests(lab, since))
    assert response.status == 200, f"{when}, and GET /orders/o-1 got {described(response)}, expected 200"
    assert response.json()["payment"] == "paid", f"{when}, and GET /orders/o-1 returned {response.text} after {asked} attempts, expected the payment"
    assert asked == attempts, f"{when}, and orders made {asked} attempts, expected {attempts}"
    assert response.elapsed <= BUDGET, f"{when}, and GET /orders/o-1 took {response.elapsed:.2f} s, expected at most {BUDGET:.0f} s"
    return response


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
