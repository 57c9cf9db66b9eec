"""What callers see of the breaker, and what payments sees. Each check starts with fresh, healthy services."""

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
DELIVERY = f"{ORDER}/delivery"
PAY = f"{ORDERS}/o-2/payment"
PAYMENTS = "http://payments:8002"
ATTEMPTS = 4
OPEN_FOR = 5

COUNT = (
    "Keep the results of the last ten calls in a `deque(maxlen=10)`, and open the breaker when five of them are "
    "failures. The breaker must live as long as the service: create it once, not for each call."
)
STUCK = (
    "The trial succeeded, but the breaker never found out, or took the 402 for a failure. Record how every call "
    "ends, and count a 4xx as a success."
)
OLD = (
    "Old failures must not count for ever. Add every result, successes included, to a `deque(maxlen=10)`, so "
    "that new results push the old ones out."
)
NO_TRIAL = (
    "The breaker never let another call through. Each time it opens, the 5 s start again, and the first call "
    "after that is a new trial. Check which way round you compare the times."
)
STAYS_OPEN = (
    "An open breaker stays open for 5 s, whether or not payments has recovered. Compare `time.monotonic()` with "
    "the time at which it opened."
)
HEADER = (
    "Add `headers={'Retry-After': ...}` to the 503 in `pay`. The value is a string of whole seconds, such as "
    "'5', and never less than 1."
)


@pytest.mark.points(1)
@pytest.mark.hint("While the breaker is closed, it changes nothing: return what payments says.")
def test_closed(lab):
    """While the breaker is closed, calls and retries work as before"""
    expect_paid(lab, "payments was healthy")
    declined = lab.post(f"{ORDERS}/o-3/payment")
    assert declined.status == 402, (
        f"payments declined the card, and POST /orders/o-3/payment got {declined.summary}, expected 402"
    )
    charged = lab.post(PAY)
    assert charged.status == 201, (
        f"payments was healthy, and POST /orders/o-2/payment got {charged.summary}, expected 201"
    )
    mood(lab, status=503, times=2)
    lab.hint("Two failures do not open the breaker, so the call should carry on with its retries.")
    expect_paid(lab, "payments returned 503 twice and then recovered")
    lab.hint("Keep the retry logic as it was: the idempotency key, the backoff and the retry budget.")
    mood(lab, pause=1.0, times=1)
    charged = lab.post(PAY)
    made = len(lab.get(f"{PAYMENTS}/charges").json()["charges"]) - 1
    assert charged.status == 201 and made == 1, (
        f"the response to a charge was late, and POST /orders/o-2/payment got {charged.summary} after {made} "
        "charges, expected 201 after one"
    )
    lab.burst(ORDER, times=6)
    waits = []
    for _ in range(12):  # At most four attempts in ten fail, so the breaker stays closed.
        mood(lab, status=503, times=1)
        since = lab.now
        lab.get(ORDER)
        at = [request.t for request in requests(lab, since)]
        waits += [t - at[0] for t in at[1:]]
        lab.get(ORDER)
    when = f"payments failed every other call once, and orders retried {len(waits)} of 12"
    assert len(waits) <= 11, f"{when}, expected the retry budget to run out"
    assert len(waits) < 5 or max(waits) > 0.01, f"{when} without waiting, expected backoff"


@pytest.mark.points(3)
def test_stops_calling(lab):
    """After five failures in ten calls, orders stops calling payments for five seconds"""
    # This call is still waiting for its retry when the others open the breaker.
    mood(lab, status=503, retry_after=1)
    lab.get(ORDER, timeout=0.05)
    open_breaker(lab)
    opened = lab.now
    lab.hint(
        f"Either the breaker did not open, or it did not stay open. {COUNT} Then reject every call for 5 s: check "
        "which way round you compare the times."
    )
    expect_rejected(lab, "payments had just failed twenty calls")
    with lab.fault("clock_jump", offset=60_000, to="orders"):
        lab.hint("Setting the system clock must not affect the breaker. Use `time.monotonic()`, not `time.time()`.")
        expect_rejected(lab, "payments had just failed twenty calls, and the clock was set forward by a minute")
    lab.sleep(1.2)
    late_retries = len(requests(lab, opened))
    start_afresh(lab)
    lab.burst(ORDER, times=5)
    since = lab.now
    fail_calls(lab, 5)
    sent = len(requests(lab, since))
    lab.hint(
        "The breaker opened too early. Wait until five of the last ten calls have failed, and record each result "
        "only once."
    )
    assert sent >= 5, (
        "payments served five calls and then failed the rest, and orders stopped calling it after "
        f"{counted(sent)} had failed, expected 5"
    )
    lab.hint(
        "The breaker opened too late. Five failures in the last ten calls are enough: add the newest result "
        "first, then compare with `>=`."
    )
    expect_rejected(lab, "payments had failed five of the last ten calls")
    mood(lab)
    lab.sleep(OPEN_FOR - 0.3)
    lab.hint(STAYS_OPEN)
    expect_rejected(lab, "the breaker had opened 4.7 s ago")
    start_afresh(lab)
    lab.burst(ORDER, times=5)
    mood(lab, status=503)
    since = lab.now
    for _ in range(2):
        lab.get(ORDER)
    sent = len(requests(lab, since))
    since = lab.now
    lab.get(ORDER)
    lab.hint(
        "A call kept retrying after the breaker had opened. Check `allows_call` inside the loop, before each attempt."
    )
    # A breaker that counts whole calls has seen only two failures so far, and is rightly still closed.
    if not requests(lab, since):
        assert sent <= 5, (
            f"five failed attempts had opened the breaker, and orders sent payments {counted(sent - 5)} more for "
            "the same call, expected none"
        )
    assert late_retries == 0, (
        "a call was waiting 1 s to retry when twenty others opened the breaker, and orders then sent payments "
        f"{counted(late_retries)}, expected none"
    )


@pytest.mark.points(2)
@pytest.mark.hint(
    "A call has failed if it got a 5xx or no response at all. In `ask`, the response is None after a timeout or "
    "a refused connection."
)
def test_every_kind_of_failure(lab, draw):
    """Timeouts, refused connections and any 5xx open the breaker"""
    for fault, when in (({"type": "latency", "latency": 3000}, "timed out"), ({"type": "down"}, "been refused")):
        with lab.fault(**fault, to="payments"):
            lab.burst(ORDER, times=20)
            since = lab.now
            shown = lab.get(ORDER)
            tried = len(lab.events("net.connect", from_="orders", to="payments", since=since))
        assert tried == 0 and shown.elapsed <= 0.1, (
            f"twenty calls to payments had {when}, and for the next one orders tried to connect {tried} times and "
            f"took {shown.elapsed:.2f} s, expected no attempt and a response within 0.1 s"
        )
        start_afresh(lab)
    lab.burst(ORDER, times=5)
    statuses = draw.shuffled([500, 502, 504, draw.integer(505, 599)])
    for status, (method, url) in zip(statuses, [("GET", ORDER), ("POST", PAY)] * 2):
        mood(lab, status=status, retry_after=2)
        lab.request(method, url)
    fail_calls(lab, 1)
    lab.hint(
        "Every 5xx is a failure, for a POST as much as for a GET: see `response.is_server_error`. Five in ten "
        "open the breaker."
    )
    expect_rejected(lab, f"payments had returned {', '.join(map(str, statuses))} and 503 to five of the last ten calls")


@pytest.mark.points(2)
@pytest.mark.hint(
    "A 4xx rejects one request, and shows that payments is working. Count only a 5xx or a missing response as a "
    "failure."
)
def test_a_refusal_is_no_failure(lab, draw):
    """Declined cards and other 4xx responses do not open the breaker"""
    cards = draw.integer(10, 14)
    lab.burst(f"{ORDERS}/o-3/payment", times=cards, method="POST")
    expect_paid(lab, f"payments had declined {cards} cards with a 402")
    for status in (400, 404, 429, draw.integer(410, 499)):
        mood(lab, status=status)
        lab.burst(ORDER, times=10)
        mood(lab)
        expect_paid(lab, f"payments had returned {status} ten times")
    fail_calls(lab, 4)
    mood(lab)
    lab.burst(f"{ORDERS}/o-3/payment", times=6, method="POST")
    fail_calls(lab, 1)
    mood(lab)
    lab.hint("A 4xx is one of the last ten calls too. Record it as a success, so that it pushes old failures out.")
    expect_paid(lab, "payments had failed four calls, declined six cards and failed one more call")


@pytest.mark.points(2)
@pytest.mark.hint("A success must not reset the count, or an intermittent failure never opens the breaker. " + COUNT)
def test_one_success_is_not_enough(lab, draw):
    """The breaker also opens when the failures are not consecutive"""
    lab.burst(ORDER, times=3)
    lab.sleep(11)  # A time-based window forgets these three. A window that starts again every ten calls does not.
    fail_calls(lab, 1)
    mood(lab)
    lab.burst(ORDER, times=5)
    fail_calls(lab, 4)
    expect_rejected(lab, "payments had failed one call, served five and failed four")
    start_afresh(lab)
    failing = [*sorted(draw.sample(range(1, 10), 4)), 10]
    for call in range(1, 11):
        if call in failing:
            fail_calls(lab, 1)
        else:
            mood(lab)
            lab.get(ORDER)
    expect_rejected(lab, f"of ten calls, payments had failed numbers {', '.join(map(str, failing))}")


@pytest.mark.points(2)
@pytest.mark.hint(OLD)
def test_single_failures(lab, draw):
    """Fewer than five failures in ten calls do not open the breaker"""
    for number in range(1, 4):
        mood(lab, **({"pause": 3} if number == 2 else {"status": 503}))
        since = lab.now
        failed = lab.get(ORDER)
        tried = len(requests(lab, since))
        mood(lab)
        if number == 1:
            lab.hint("The breaker opened after a single failed call. Wait until five of the last ten have failed.")
        expect_paid(lab, f"payments had failed {number} of {12 * number - 11} calls")
        lab.hint("While the breaker is closed, a call still makes up to four attempts, with one deadline for them all.")
        assert failed.elapsed <= 2 and (3 if number == 2 else ATTEMPTS) <= tried <= ATTEMPTS, (
            f"payments kept failing one call, and orders sent it {counted(tried)} in {failed.elapsed:.2f} s, expected "
            "four attempts if time allows, within 2 s"
        )
        lab.hint(OLD)
        lab.sleep(11)
        lab.burst(ORDER, times=10)
    # The pattern repeats, so any ten calls in a row include exactly four failures.
    failing = sorted(draw.sample(range(1, 10), 4))
    for call in list(range(1, 11)) * 3:
        if call in failing:
            fail_calls(lab, 1)
            mood(lab)
        else:
            expect_paid(lab, f"of every ten calls, payments had failed only numbers {', '.join(map(str, failing))}")


@pytest.mark.points(3)
@pytest.mark.hint(
    "While the breaker is open, the next attempt will be rejected too, so do not wait for it. Leave the loop in "
    "`ask` as soon as the breaker rejects a call."
)
def test_refuses_at_once(lab, draw):
    """While the breaker is open, orders fails fast and says when to come back"""
    mood(lab, status=503)
    while_closed = lab.post(PAY)
    open_breaker(lab)
    slowest = max(lab.get(ORDER).elapsed for _ in range(5))
    assert slowest <= 0.05, (
        f"the breaker was open, and GET /orders/o-1 took up to {slowest:.2f} s, expected at most 0.05 s"
    )
    since = lab.now
    paid = lab.post(PAY)
    sent = len(requests(lab, since))
    lab.hint(
        "Showing an order and paying for it both call payments, so they need the same breaker. Check it in `ask`, "
        "which makes every call. Once it is open, it must reject every call for 5 s."
    )
    assert sent == 0, (
        f"the breaker was open, and orders sent payments {counted(sent)} for POST /orders/o-2/payment, expected none"
    )
    told = [(since, retry_after(lab, paid, "the breaker was open"))]
    mood(lab)
    # Callers keep coming until one gets through, which shows whether the others were told the right time.
    while lab.now < since + OPEN_FOR + 1:
        lab.sleep(0.2)
        now = lab.now
        paid = lab.post(PAY)
        if paid.status != 503:
            break
        told.append((now, retry_after(lab, paid, "the breaker was open")))
    lab.hint(NO_TRIAL + " A rejected call must not postpone the trial.", when=paid.status == 503)
    assert paid.status == 201, (
        f"payments had recovered, and POST /orders/o-2/payment got {paid.summary}, expected 201 after 5 s"
    )
    lab.hint("Retry-After is the number of seconds until the trial. Round up, so that nobody comes back too early.")
    last_rejected = told[-1][0]
    for at, seconds in told:
        assert at + seconds > last_rejected, (
            f"a caller was told Retry-After: {seconds}, and the breaker still rejected a call "
            f"{last_rejected - at:.1f} s later, expected a long enough wait"
        )
    lab.hint(
        "Retry-After must count down while the breaker is open. Send the seconds left until the trial, not the "
        "whole 5 s."
    )
    for at, seconds in told:
        assert at + seconds <= now + 1.1, (
            f"a caller was told Retry-After: {seconds}, and the breaker let a call through {now - at:.1f} s "
            "later, expected at most 1 s too much"
        )
    open_breaker(lab)
    mood(lab, pause=0.3)
    lab.sleep(OPEN_FOR + 2)
    during_trial = [response for response in lab.burst(PAY, times=2, method="POST") if response.status != 201]
    for response, state in [(while_closed, "closed"), *((one, "half-open") for one in during_trial)]:
        seconds = retry_after(lab, response, f"a payment failed while the breaker was {state}")
        lab.hint("Unless the breaker is open, there is no trial to wait for. Send `Retry-After: 1`.")
        assert seconds == 1, (
            f"a payment failed while the breaker was {state}, and the 503 had Retry-After: {seconds}, expected 1"
        )
    open_breaker(lab)
    lab.sleep(OPEN_FOR + 0.2)
    mood(lab, status=503, retry_after=2)
    wait = lab.post(PAY).headers.get("retry-after")
    lab.hint(
        "A failed trial starts another 5 s. Work out Retry-After once the call has failed, with `time.monotonic()`."
    )
    # With exactly 5 s left, `int(left) + 1` makes 6.
    assert wait in ("5", "6"), f"a payment failed as the trial, and its response had Retry-After: {wait}, expected 5"
    left = draw.integer(2, 4)
    ago = OPEN_FOR - left + 0.5
    lab.sleep(ago)
    with lab.fault("clock_jump", offset=60_000, to="orders"):
        wait = lab.post(PAY).headers.get("retry-after")
    assert wait == str(left), (
        f"the trial had failed {ago} s ago and the clock had been set forward, and a payment got Retry-After: {wait}, "
        f"expected {left}"
    )


@pytest.mark.points(3)
def test_one_trial(lab):
    """After five seconds, a single trial call finds out whether payments is back"""
    for outage in ("first", "second"):
        open_breaker(lab)
        mood(lab, pause=0.3)
        lab.sleep(OPEN_FOR + 0.2)
        since = lab.now
        responses = lab.burst(ORDER, times=10)
        at = [request.t for request in requests(lab, since)]
        together = sum(t < at[0] + 0.2 for t in at)
        if together:
            lab.hint(
                f"After five seconds, {'every call' if together >= 10 else 'several calls'} went through. Let the "
                "first one move the breaker to half-open, and reject the others until its result is known."
            )
        else:
            lab.hint(NO_TRIAL)
        when = f"5.2 s after the {outage} outage, ten callers came at once"
        assert together == 1, f"{when}, and orders sent payments {counted(together)}, expected 1"
        waited = sum(response.elapsed > 0.05 for response in responses)
        lab.hint("Do not make other callers wait for the trial. Reject them immediately, as when the breaker is open.")
        assert waited <= 1, f"{when}, and {waited} of them had to wait, expected only the one that made the trial"
        lab.hint("The trial succeeded, but the breaker did not close. Record the trial's result, and close it.")
        expect_closed(lab, "the trial had succeeded")


@pytest.mark.points(3)
def test_a_failed_trial(lab):
    """When the trial fails, the breaker opens for another five seconds"""
    open_breaker(lab)
    lab.sleep(OPEN_FOR + 0.2)
    for settings, how in (({"status": 503}, "returned 503"), ({"pause": 3}, "timed out")):
        mood(lab, **settings)
        since = lab.now
        lab.get(ORDER)
        tried = len(requests(lab, since))
        lab.hint(NO_TRIAL, when=tried == 0)
        assert 1 <= tried <= ATTEMPTS, (
            f"the breaker had been open for 5.2 s, and orders sent payments {counted(tried)} for the next call, "
            "expected a trial"
        )
        lab.hint(
            "When the trial fails, open the breaker for another 5 s. One failure is enough here: do not wait for five."
        )
        expect_rejected(lab, f"the trial had just {how}")
        lab.sleep(OPEN_FOR - 0.5)
        expect_rejected(lab, f"the trial had {how} 4.5 s ago")
        lab.sleep(0.7)
    mood(lab)
    lab.hint(NO_TRIAL + " Record the result even if the trial gets no response.")
    expect_paid(lab, "payments had recovered, and the last trial had timed out 5.2 s ago")


@pytest.mark.points(2)
@pytest.mark.hint(
    "When the trial succeeds, close the breaker and forget the failures of the outage. Otherwise they open it again."
)
def test_recovers(lab):
    """When the trial succeeds, the breaker closes and starts counting afresh"""
    open_breaker(lab)
    mood(lab)
    lab.load(ORDER, every=0.5, for_=OPEN_FOR + 1)
    if not requests(lab, lab.now - OPEN_FOR - 1):
        lab.hint(
            "Under steady traffic, there never was a trial. Does each rejected call postpone it? A rejected call says "
            "nothing about payments: do not record it."
        )
    expect_paid(lab, "payments had been back for 6 s, with two callers a second")
    expect_paid(lab, "the trial had succeeded")
    fail_calls(lab, 4)
    mood(lab)
    paid = sum(is_paid(response) for response in lab.burst(ORDER, times=10))
    assert paid == 10, (
        f"payments had recovered and then failed four calls, and {paid} of the next ten orders were complete, "
        "expected all ten"
    )
    fail_calls(lab, 4)
    mood(lab)
    lab.hint("The window must still slide after an outage. Empty it with `clear()`, which keeps its `maxlen`.")
    expect_paid(lab, "payments had recovered, and had then failed four calls, served ten and failed four")


@pytest.mark.points(2)
@pytest.mark.hint(
    "All services shared one breaker, so payments took the carrier down with it. Create one in "
    "`Service.__init__`, which runs once for each service."
)
def test_one_for_each(lab):
    """Each dependency has its own breaker"""
    open_breaker(lab)
    expect_parcel(lab, "payments was down and the carrier was healthy")
    start_afresh(lab)
    fail_calls(lab, 4)
    lab.arm("http_abort", httpStatus=503, to="carrier", duration=20)
    lab.get(DELIVERY)
    lab.sleep(0.1)
    lab.hint(
        "Either the breaker opens too early, or failures of payments were counted against the carrier. A deque "
        "created in the class body is shared by all instances, so create it in `__init__`."
    )
    expect_parcel(lab, "payments had failed four calls and the carrier one")
    lab.hint(
        "Only payments has a breaker, or the carrier's does not stay open. The carrier can fail too, so it needs one "
        "of its own."
    )
    with lab.fault("http_abort", httpStatus=503, to="carrier"):
        lab.burst(DELIVERY, times=20)
        since = lab.now
        delivery = lab.get(DELIVERY)
    sent = len(requests(lab, since, to="carrier"))
    assert sent == 0, (
        f"the carrier had just failed twenty calls, and orders sent it {counted(sent)} for the next one, expected none"
    )
    lab.hint("When the breaker rejects a call, return None from `ask`, as after any other failure.")
    assert delivery.status == 200 and delivery.json()["degraded"] is True, (
        f"the carrier's breaker was open, and GET /orders/o-1/delivery got {delivery.summary}, expected a "
        "degraded 200"
    )
    mood(lab)
    lab.hint("The carrier's breaker must not affect payments. Keep all of a breaker's state on the instance.")
    expect_paid(lab, "the carrier's breaker was open and payments was healthy")


@pytest.mark.points(1)
@pytest.mark.hidden
@pytest.mark.hint(STUCK)
def test_a_bad_card_as_trial(lab):
    """A trial that gets a 4xx closes the breaker"""
    open_breaker(lab)
    mood(lab)
    lab.sleep(OPEN_FOR + 1)
    declined = lab.post(f"{ORDERS}/o-3/payment")
    if declined.status != 402:
        lab.hint(NO_TRIAL if declined.status == 503 else "The trial is a call like any other. Pass its response on.")
    assert declined.status == 402, (
        f"payments declined the card in the trial call, and POST /orders/o-3/payment got {declined.summary}, "
        "expected 402"
    )
    expect_closed(lab, "the trial had got a 402, so payments was back")


@pytest.mark.points(1)
@pytest.mark.hidden
@pytest.mark.hint(
    "Only the trial decides what happens to an open breaker. Ignore the results of calls that began before it opened."
)
def test_a_late_success(lab):
    """Late results of old calls do not affect an open breaker"""
    for pause in (0.4, 3):  # One call will succeed after the breaker has opened, and one will time out.
        mood(lab, pause=pause, times=1)
        lab.burst(ORDER, times=1, timeout=0.01)
    mood(lab, status=503, retry_after=2)
    lab.burst(ORDER, times=20)
    mood(lab)
    lab.sleep(0.45)
    expect_rejected(lab, "payments had failed twenty calls, and then responded to an older one")
    lab.sleep(OPEN_FOR - 0.25)
    expect_paid(lab, "the breaker had opened 5.2 s ago, and an older call had timed out since")


def open_breaker(lab):
    """Makes payments fail enough calls to open any breaker."""
    mood(lab, status=503)
    lab.burst(ORDER, times=20)


def fail_calls(lab, times):
    """Makes calls fail after a single attempt each: the Retry-After leaves no time for a retry."""
    mood(lab, status=503, retry_after=2)
    for _ in range(times):
        lab.get(ORDER)


def start_afresh(lab):
    """Makes payments healthy, and closes all breakers."""
    mood(lab)
    lab.restart("orders")
    lab.wait_ready("orders")


def mood(lab, **settings):
    """Tells payments how to behave from now on."""
    response = lab.put(f"{PAYMENTS}/mood", json=settings)
    assert response.status == 200, (
        f"PUT /mood got {response.summary}: leave payments/main.py unchanged, another team owns it"
    )


def requests(lab, since, to="payments"):
    """Returns the requests from orders that have reached the service, oldest first."""
    return lab.events("http.request", from_="orders", to=to, since=since)


def retry_after(lab, response, when):
    """Returns the seconds in the Retry-After header of a payment that must have got a 503."""
    lab.hint("When a call fails or the breaker rejects it, return None from `ask`, so that `pay` returns a 503.")
    assert response.status == 503, f"{when}, and POST /orders/o-2/payment got {response.summary}, expected 503"
    wait = response.headers.get("retry-after", "")
    seen = f"Retry-After: {wait}" if wait else "no Retry-After"
    lab.hint(HEADER)
    assert wait.isdecimal() and 1 <= int(wait) <= OPEN_FOR, (
        f"{when}, and the 503 had {seen}, expected whole seconds from 1 to {OPEN_FOR}"
    )
    return int(wait)


def expect_rejected(lab, when):
    """The order must arrive without its payment, and payments must be left alone."""
    since = lab.now
    shown = lab.get(ORDER)
    sent = len(requests(lab, since))
    assert sent == 0, f"{when}, and orders sent payments {counted(sent)} for the next call, expected none"
    lab.hint("An order can be shown without its payment. Return a degraded 200, as after any other failed call.")
    assert shown.status == 200 and shown.json()["degraded"] is True, (
        f"{when}, and GET /orders/o-1 got {shown.summary}, expected a degraded 200"
    )


def is_paid(response):
    return response.status == 200 and response.json()["payment"] == "paid"


def expect_paid(lab, when):
    shown = lab.get(ORDER)
    if shown.status == 500:
        lab.hint("Orders raised an exception. The traceback is in its log.")
    assert is_paid(shown), f"{when}, and GET /orders/o-1 got {shown.summary}, expected the payment"


def expect_closed(lab, when):
    """A half-open breaker would let only one of several callers through."""
    paid = sum(map(is_paid, lab.burst(ORDER, times=3)))
    if paid:
        lab.hint("One trial is enough. Close the breaker as soon as it gets a response other than a 5xx.")
    assert paid == 3, f"{when}, and {paid} of three simultaneous orders were complete, expected all"


def expect_parcel(lab, when):
    delivery = lab.get(DELIVERY)
    assert delivery.status == 200 and delivery.json()["parcel"] == "on its way", (
        f"{when}, and GET /orders/o-1/delivery got {delivery.summary}, expected the parcel to be on its way"
    )


def counted(number):
    return "1 request" if number == 1 else f"{number} requests"
