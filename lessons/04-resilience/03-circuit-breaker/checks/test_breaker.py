"""What callers see of the breaker, and what payments sees. Each check starts with fresh, healthy services."""

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
DELIVERY = f"{ORDER}/delivery"
PAYMENTS = "http://payments:8002"
ATTEMPTS = 4
OPEN_FOR = 5

COUNT = (
    "Keep the results of the last ten calls in a deque(maxlen=10), and open the breaker when five of them are failures. "
    "The breaker has to live as long as the service: create it once, not for each call."
)
STUCK = (
    "The trial succeeded, but the breaker never learned of it, and waits for its result forever. Record how every call ends, "
    "also one that gets a 4xx."
)
OLD = "Old failures must not count forever. Add every result to a deque(maxlen=10), also each success. New results then push the old ones out."
NO_TRIAL = "The breaker never let another call through. Each time it opens, the 5 s begin again, and then the next call is a new trial."


@pytest.mark.points(1)
@pytest.mark.hint("While payments is healthy, the breaker is closed and changes nothing: return what payments says.")
def test_closed(lab):
    """When payments is healthy, orders passes on what it says"""
    expect_paid(lab, "payments was healthy")
    declined = lab.post(f"{ORDERS}/o-3/payment")
    assert declined.status == 402, f"payments declined the card with a 402, and orders returned {described(declined)}, expected 402"
    charged = lab.post(f"{ORDERS}/o-2/payment")
    assert charged.status == 201, f"payments was healthy, and POST /orders/o-2/payment got {described(charged)}, expected 201"


@pytest.mark.points(3)
@pytest.mark.hint(COUNT + " A 503 is a failure, and so is no response at all.")
def test_stops_calling(lab):
    """After repeated failures, orders stops calling payments for five seconds"""
    open_breaker(lab)
    expect_refused(lab, "payments had just failed twenty calls")
    mood(lab)
    lab.sleep(3)
    lab.hint("An open breaker stays open for 5 s, whether or not payments has recovered. Compare time.monotonic() with the time at which it opened.")
    expect_refused(lab, "payments had failed twenty calls 3 s ago")
    start_afresh(lab)
    lab.burst(ORDER, times=5)
    since = lab.now
    fail_calls(lab, 5)
    sent = len(requests(lab, since))
    lab.hint("The breaker opened too early. Wait until five of the last ten calls have failed, and record each result only once.")
    assert sent >= 5, f"payments responded to five calls, and then failed all others. Orders stopped calling it after {counted(sent)} had failed, expected 5"
    lab.hint("The breaker opened too late. Five failures among the last ten calls are enough: compare with `>=`, after you have added the newest result.")
    expect_refused(lab, "payments had failed five of the last ten calls")
    start_afresh(lab)
    lab.burst(ORDER, times=5)
    mood(lab, status=503)
    since = lab.now
    for _ in range(2):
        lab.get(ORDER)
    sent = len(requests(lab, since))
    since = lab.now
    lab.get(ORDER)
    # A breaker around the retries has counted only two failures so far, and is rightly still closed.
    if not requests(lab, since):
        lab.hint("The retries of a call went on although the breaker had opened. Check `allows_call` inside the loop, before each attempt.")
        assert sent <= 5, f"five failed attempts had opened the breaker, and orders still sent payments {counted(sent - 5)} for the same call, expected none"


@pytest.mark.points(2)
@pytest.mark.hint("A call has failed if it got a 5xx, or no response at all. `ask` sees both: the response is None after a timeout, and when the connection was refused.")
def test_every_kind_of_failure(lab):
    """Timeouts, refused connections and a 500 open the breaker, too"""
    for fault, when in (({"type": "latency", "latency": 3000}, "timed out"), ({"type": "down"}, "been refused a connection")):
        with lab.fault(**fault, to="payments"):
            lab.burst(ORDER, times=20)
            since = lab.now
            shown = lab.get(ORDER)
            tried = len(lab.events("net.connect", from_="orders", to="payments", since=since))
        assert tried == 0 and shown.elapsed <= 0.1, (
            f"twenty calls to payments had {when}, and for the next one orders tried to connect {tried} times and took {shown.elapsed:.2f} s, "
            "expected no attempt and a response within 0.1 s"
        )
        start_afresh(lab)
    mood(lab, status=500)
    lab.burst(ORDER, times=20)
    lab.hint("Every status from 500 on is a failure, not only 503. `response.is_server_error` is true for all of them.")
    expect_refused(lab, "payments had just returned 500 for twenty calls")


@pytest.mark.points(2)
@pytest.mark.hint("A 4xx is a response to one bad request, and shows that payments works. Count only a 5xx and no response as failures.")
def test_a_refusal_is_no_failure(lab):
    """Refused cards do not open the breaker"""
    lab.burst(f"{ORDERS}/o-3/payment", times=12, method="POST")
    expect_paid(lab, "payments had declined twelve cards with a 402")
    mood(lab, status=404, times=12)
    lab.burst(ORDER, times=12)
    mood(lab)
    expect_paid(lab, "payments had returned 404 twelve times")


@pytest.mark.points(2)
@pytest.mark.hint(
    "A single success set the count back to zero, so a service that fails every other call never opens the breaker. " + COUNT
)
def test_one_success_is_not_enough(lab):
    """When every other call fails, the breaker opens as well"""
    for _ in range(7):
        mood(lab, status=503)
        lab.get(ORDER)
        mood(lab)
        lab.get(ORDER)
    expect_refused(lab, "payments had failed every other call, seven of fourteen")


@pytest.mark.points(2)
@pytest.mark.hint(OLD)
def test_single_failures(lab):
    """Single failures, each followed by ten successes, do not open the breaker"""
    for number in range(1, 7):
        mood(lab, status=503)
        lab.get(ORDER)
        mood(lab)
        if number == 1:
            lab.hint("The breaker opened after a single failed call. Wait until five of the last ten have failed.")
        expect_paid(lab, f"payments had failed {number} of {11 * number - 10} calls")
        lab.hint(OLD)
        lab.sleep(11)
        lab.burst(ORDER, times=10)


@pytest.mark.points(3)
@pytest.mark.hint(
    "While the breaker is open, the next attempt cannot succeed either, so do not wait for it. Leave the loop in `ask` as soon as the breaker refuses a call."
)
def test_refuses_at_once(lab):
    """While the breaker is open, callers get a response at once, and payments get told when to come back"""
    open_breaker(lab)
    slowest = max(lab.get(ORDER).elapsed for _ in range(5))
    assert slowest <= 0.05, f"the breaker was open, and GET /orders/o-1 took up to {slowest:.2f} s, expected at most 0.05 s"
    since = lab.now
    paid = lab.post(f"{ORDERS}/o-2/payment")
    sent = len(requests(lab, since))
    lab.hint("Showing orders and taking payments both call payments, so they need the same breaker. Check it in `ask`, which makes all calls.")
    assert sent == 0, f"the breaker was open, and orders sent payments {counted(sent)} for POST /orders/o-2/payment, expected none"
    assert paid.status == 503, f"the breaker was open, and POST /orders/o-2/payment got {described(paid)}, expected 503"
    wait = paid.headers.get("retry-after", "")
    lab.hint("Add headers={'Retry-After': ...} to the HTTPException in `pay`. The value is a string with whole seconds, such as '5'.")
    assert wait.isdecimal(), f"the breaker was open, and the 503 had {f'Retry-After: {wait}' if wait else 'no Retry-After'}, expected whole seconds"
    lab.hint("Retry-After says how many seconds are left until the breaker lets a call through. Round up, so that nobody comes back too early.")
    assert 1 <= int(wait) <= OPEN_FOR, f"the breaker was open, and the 503 had Retry-After: {wait}, expected 1 to {OPEN_FOR}"
    mood(lab)
    # Callers keep coming until one gets through. That shows whether the others were told the right time.
    told = [(since, int(wait))]
    while paid.status == 503 and lab.now < since + OPEN_FOR + 1:
        lab.sleep(0.2)
        now = lab.now
        paid = lab.post(f"{ORDERS}/o-2/payment")
        if paid.status == 503 and paid.headers.get("retry-after", "").isdecimal():
            told.append((now, int(paid.headers["retry-after"])))
    if paid.status != 201:
        lab.hint(NO_TRIAL + " A refused call must not put off the trial.")
    assert paid.status == 201, f"payments had been healthy for 6 s, and POST /orders/o-2/payment got {described(paid)}, expected 201"
    last_refused = told[-1][0]
    for at, seconds in told:
        assert at + seconds > last_refused, (
            f"a caller got Retry-After: {seconds}, and the breaker still refused a call {last_refused - at:.1f} s later, expected that the wait is long enough"
        )
    lab.hint("Retry-After has to get smaller while the breaker is open. Send the seconds that are left until the trial, not the whole 5 s.")
    for at, seconds in told:
        assert at + seconds <= now + 1.1, f"a caller got Retry-After: {seconds}, and the breaker let a call through {now - at:.1f} s later, expected at most 1 s too much"


@pytest.mark.points(3)
@pytest.mark.hint(
    "After five seconds, every call went through. Let the first one change the state to half open, and refuse all others until its result is known."
)
def test_one_trial(lab):
    """After five seconds, a single call tries whether payments is back"""
    open_breaker(lab)
    mood(lab, pause=0.3)
    lab.sleep(OPEN_FOR + 1)
    since = lab.now
    lab.burst(ORDER, times=10)
    at = [request.t for request in requests(lab, since)]
    together = sum(t < at[0] + 0.2 for t in at)
    if not at:
        lab.hint(NO_TRIAL)
    assert together == 1, f"the breaker had been open for 6 s, ten callers came at once, and orders sent payments {counted(together)}, expected 1"


@pytest.mark.points(3)
@pytest.mark.hint("When the trial fails, open the breaker again, for another 5 s. One failure is enough here: do not wait for five.")
def test_a_failed_trial(lab):
    """When the trial fails, the breaker opens again, and tries again later"""
    open_breaker(lab)
    for _ in range(2):
        lab.sleep(OPEN_FOR + 1)
        since = lab.now
        lab.get(ORDER)
        tried = len(requests(lab, since))
        if not tried:
            lab.hint(NO_TRIAL)
        assert 1 <= tried <= ATTEMPTS, f"the breaker had been open for 6 s, and orders sent payments {counted(tried)} for the next call, expected a trial"
        expect_refused(lab, "the trial had just failed")
    mood(lab)
    lab.sleep(OPEN_FOR + 1)
    lab.hint(NO_TRIAL)
    expect_paid(lab, "payments had recovered, and the last trial was 6 s ago")


@pytest.mark.points(2)
@pytest.mark.hint("When the trial succeeds, close the breaker and forget the failures of the outage. Otherwise they open it again.")
def test_recovers(lab):
    """When the trial succeeds, the breaker closes and starts counting afresh"""
    open_breaker(lab)
    mood(lab)
    lab.load(ORDER, every=0.5, for_=OPEN_FOR + 1)
    if not requests(lab, lab.now - OPEN_FOR - 1):
        lab.hint("Each refused call put off the trial, so with steady traffic there never was one. A refused call is no failure of payments: do not record it.")
    expect_paid(lab, "payments had been back for 6 s, with two callers a second")
    expect_paid(lab, "the trial had succeeded")
    mood(lab, status=503, times=1)
    lab.get(ORDER)
    expect_paid(lab, "payments had recovered, and then failed one request")
    paid = [response.json()["payment"] == "paid" for response in lab.burst(ORDER, times=10)]
    assert all(paid), f"payments was back, and {sum(paid)} of the next ten callers got their payment, expected all ten"


@pytest.mark.points(2)
@pytest.mark.hint(
    "All services shared one breaker, so payments took the carrier down with it. Create a breaker for each: `Service.__init__` runs once for each service."
)
def test_one_for_each(lab):
    """Each service has a breaker of its own"""
    open_breaker(lab)
    delivery = lab.get(DELIVERY)
    assert delivery.status == 200 and delivery.json()["parcel"] == "on its way", (
        f"payments was down and the carrier healthy, and GET /orders/o-1/delivery got {described(delivery)}, expected the parcel on its way"
    )
    start_afresh(lab)
    fail_calls(lab, 4)
    lab.arm("http_abort", httpStatus=503, to="carrier", duration=20)
    lab.get(DELIVERY)
    lab.sleep(0.1)
    delivery = lab.get(DELIVERY)
    lab.hint(
        "Either the breaker opens too early, or the failures of payments counted against the carrier. "
        "All objects of a class share a deque that is created in the class itself. "
        "Create it in `__init__`, so that each breaker has its own."
    )
    assert delivery.status == 200 and delivery.json()["parcel"] == "on its way", (
        f"payments had failed four calls and the carrier one, and GET /orders/o-1/delivery got {described(delivery)}, expected the parcel on its way"
    )
    lab.hint("Only payments has a breaker. The carrier can fail as well, so give it one of its own.")
    with lab.fault("http_abort", httpStatus=503, to="carrier"):
        lab.burst(DELIVERY, times=20)
        since = lab.now
        lab.get(DELIVERY)
    sent = len(requests(lab, since, to="carrier"))
    assert sent == 0, f"the carrier had just failed twenty calls, and orders sent it {counted(sent)} for the next one, expected none"


@pytest.mark.points(1)
@pytest.mark.hidden
@pytest.mark.hint(STUCK)
def test_a_bad_card_as_trial(lab):
    """When the trial gets a 4xx, payments is back"""
    open_breaker(lab)
    mood(lab)
    lab.sleep(OPEN_FOR + 1)
    declined = lab.post(f"{ORDERS}/o-3/payment")
    assert declined.status == 402, f"payments declined the card of the trial with a 402, and orders returned {described(declined)}, expected 402"
    expect_paid(lab, "the trial had got a 402, so payments was back")


@pytest.mark.points(1)
@pytest.mark.hidden
@pytest.mark.hint("Only a successful trial closes the breaker. This success belonged to a call from before it opened, so ignore its result.")
def test_a_late_success(lab):
    """The late response to an old call does not close the breaker"""
    mood(lab, pause=0.4, times=1)
    lab.burst(ORDER, times=1, timeout=0.01)
    open_breaker(lab)
    lab.sleep(0.5)
    expect_refused(lab, "payments had failed twenty calls, and then answered an older one")


def open_breaker(lab):
    """Let payments fail everything, until any breaker is open."""
    mood(lab, status=503)
    lab.burst(ORDER, times=20)


def fail_calls(lab, times):
    """Let so many calls fail, each with a single attempt: the Retry-After leaves no time for a retry."""
    mood(lab, status=503, retry_after=2)
    for _ in range(times):
        lab.get(ORDER)


def start_afresh(lab):
    """Payments is healthy, and all breakers are closed."""
    mood(lab)
    lab.restart("orders")
    lab.wait_ready("orders")


def mood(lab, **settings):
    """Tell payments how to behave from now on."""
    response = lab.put(f"{PAYMENTS}/mood", json=settings)
    assert response.status == 200, f"PUT /mood got {described(response)}: leave payments/main.py unchanged, another team owns it"


def requests(lab, since, to="payments"):
    """The requests from orders that reached the service since then, oldest first."""
    return lab.events("http.request", from_="orders", to=to, since=since)


def expect_refused(lab, when):
    """The order comes without its payment, and payments is left alone."""
    since = lab.now
    shown = lab.get(ORDER)
    sent = len(requests(lab, since))
    assert sent == 0, f"{when}, and orders sent it {counted(sent)} for the next call, expected none"
    if shown.status != 200:
        lab.hint("An order can be shown without its payment. Return 200 with payment unknown, as after any other failed call.")
    assert shown.status == 200 and shown.json()["degraded"] is True, f"{when}, and GET /orders/o-1 got {described(shown)}, expected 200 and degraded"


def expect_paid(lab, when):
    shown = lab.get(ORDER)
    assert shown.status == 200 and shown.json()["payment"] == "paid", f"{when}, and GET /orders/o-1 got {described(shown)}, expected the payment"


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"


def counted(number):
    return "1 request" if number == 1 else f"{number} requests"
