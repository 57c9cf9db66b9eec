"""Whether orders recovers by itself, whatever the trigger. Each check starts with fresh, healthy services."""

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
# Four customers arrive each second.
EVERY = 0.25
PATIENCE = 3.0

LOOP = (
    "Payments receives more attempts than it can handle, so they all time out and each causes another. Limit the "
    "retries of all calls together, for example to one per ten calls, so that payments can catch up."
)
SLOW = (
    "Payments is still working through its backlog, and catches up too slowly. Keep the retry budget small: save "
    "up about five retries, and let each call earn a tenth of one."
)
OPENS = (
    "Payments was healthy again, and orders did not even call it. A breaker must let a trial through after a "
    "short time, such as 2 s. A retry budget limits only retries, never the first attempt."
)
SAVED = (
    "The service saved up so many retries in the good times that it can afford a storm. Cap the budget, at five "
    "retries for example. If you use a breaker, make sure that it can open a second time."
)
RETRY = (
    "One failure in ten calls is not an outage, and a second attempt would have succeeded. Keep retrying after "
    "any 5xx, and limit only the share of retries: each call earns a tenth of one."
)
LONGER = (
    "The service gets past a short outage, but a longer one still starts the loop. A longer timeout only "
    "postpones it. Limit the retries of all calls together."
)
DEBT = (
    "The outage is over, and orders is still not retrying. Does your budget go below zero? Spend from it only "
    "when you really retry."
)
DAYS = (
    "Something stops orders from recovering on days like the one shown. Look at what it sends to payments after "
    "the last fault: too much, or nothing at all? Measure time with `time.monotonic()`, because the system clock "
    "can jump."
)


@pytest.mark.points(1)
@pytest.mark.hint("While payments is healthy, nothing changes for the customers.")
def test_quiet(lab, draw):
    """Customers see the payment status that payments reports, and no other"""
    response = lab.get(ORDER)
    assert served(response), (
        f"payments was healthy, and GET /orders/o-1 got {response.summary}, expected the order with its payment"
    )
    missing = draw.id("o-")
    cup, unknown = lab.get(f"{ORDERS}/o-2"), lab.get(f"{ORDERS}/{missing}")
    assert cup.ok and cup.json()["payment"] == "open", (
        f"o-2 is still open, and GET /orders/o-2 got {cup.summary}, expected that status"
    )
    assert unknown.status == 404, (
        f"there is no order {missing}, and GET /orders/{missing} got {unknown.summary}, expected 404"
    )
    lab.hint(
        "When payments does not supply a status, return None from `ask`, so that the caller gets a 503. Do not "
        "cache or guess the status, and keep catching `httpx2.HTTPError`."
    )
    # Enough failures to spend a budget or open a breaker.
    ways = [404, "refused", "reset", 500, draw.integer(501, 599), "silent"]
    for failure in lab.every_failure("orders", to="payments", ways=ways):
        with failure:
            responses = [lab.get(ORDER) for _ in range(2)]
        for response in responses if failure.way else []:
            assert admits_failure(response), f"GET /orders/o-1 got {response.summary}, expected 503"


@pytest.mark.points(4)
def test_recovers(lab):
    """Six seconds after a short outage, everything works again"""
    since = lab.now
    lab.arm("hang", to="payments", duration=3000)
    when = "payments had hung for 3 s, and had then been healthy for 6 s"
    expect_recovered(lab, lab.load(ORDER, every=EVERY, for_=13), since + 9, when)
    lab.sleep(200)  # A budget might also grow with time.
    lab.load(ORDER, every=EVERY / 2, for_=40)
    since = lab.now
    lab.arm("hang", to="payments", duration=3000)
    when = "after serving 320 more customers, payments had hung for another 3 s, and had then been healthy for 6 s"
    expect_recovered(lab, lab.load(ORDER, every=EVERY, for_=13), since + 9, when, too_many=SAVED)


@pytest.mark.points(3)
def test_another_trigger(lab):
    """After a crowd or a longer outage, everything works again"""
    since = lab.now
    lab.burst(ORDER, times=30, timeout=0.01)
    when = "thirty customers had arrived at once, 10 s earlier"
    expect_recovered(lab, lab.load(ORDER, every=EVERY, for_=14), since + 10, when)
    since = lab.now
    lab.arm("hang", to="payments", duration=8000)
    responses = lab.load(ORDER, every=EVERY, for_=24)
    when = "payments had hung for 8 s, and had then been healthy for 12 s"
    expect_recovered(lab, responses, since + 20, when, too_many=LONGER)
    lab.hint(
        "Customers leave after 3 s, so keep the 0.5 s timeout and the short waits. When `ask` gives up, it must "
        "return None."
    )
    for response in responses:
        assert served(response) or (admits_failure(response) and response.elapsed <= PATIENCE), (
            f"payments hung for 8 s, and a customer got {response.summary} after {response.elapsed:.1f} s, "
            "expected the order or a 503 within 3 s"
        )
    expect_no_status(lab, responses[:16], "payments was hanging")
    for fault, what in (({"type": "http_abort", "httpStatus": 500}, "500s"), ({"type": "down"}, "refused connections")):
        since = lab.now
        lab.arm(**fault, to="payments", duration=8000)
        responses = lab.load(ORDER, every=EVERY, for_=24)
        expect_recovered(lab, responses, since + 20, f"after 8 s of {what}, payments had been healthy for 12 s")
        expect_no_status(lab, responses[:16], f"orders was getting only {what} from payments")


@pytest.mark.points(2)
@pytest.mark.hint(RETRY)
def test_single_failures(lab, draw):
    """When payments fails occasionally, customers do not notice"""
    for number, status in enumerate(draw.shuffled([500, 502, 503, 504, *draw.integers(505, 599)]), 1):
        lab.load(ORDER, every=EVERY, for_=2.5)
        response, single = fail_once(lab, status)
        assert served(response) or not single, (
            f"in round {number} of 8, payments served ten requests and returned {status} to the next. GET "
            f"/orders/o-1 got {response.summary}, expected the order after a retry"
        )
    lab.arm("hang", to="payments", duration=3000)
    # Another check deals with a service that does not recover at all.
    if all(map(served, lab.load(ORDER, every=EVERY, for_=13)[-16:])):
        response, single = fail_once(lab, 503)
        lab.hint(DEBT)
        assert served(response) or not single, (
            "after an outage, payments served sixteen requests and returned 503 to the next. GET /orders/o-1 got "
            f"{response.summary}, expected the order after a retry"
        )


@pytest.mark.points(4)
@pytest.mark.hint(DAYS)
def test_bad_days(lab):
    """On twenty bad days, with a crowd and random faults, the shop recovers"""
    for day in lab.random_faults(for_=4, crash=[]):
        lab.burst(ORDER, times=20, timeout=0.01)
        last = lab.load(ORDER, every=EVERY, for_=10)[-8:]
        right = sum(map(served, last))
        if day.number == 0 and right < len(last):
            # The other days would only take longer to say the same.
            lab.hint("This day had a crowd but no faults. Start with the check in which a crowd arrives.")
            pytest.fail(f"even without faults, {right} of 8 customers were served 8 s after a crowd, expected all")
        day.objective("share of customers served, 4 s after the last fault", right / len(last), at_least=0.97)


def fail_once(lab, status):
    """Requests an order while payments fails for a moment.

    Returns the response, and whether only one attempt ran into the fault, which a very quick retry does too.
    """
    since = lab.now
    lab.arm("http_abort", httpStatus=status, percentage=100, to="payments", path="/payments", duration=20)
    response = lab.get(ORDER)
    requests = lab.events(kind="http.request", from_="orders", to="payments", since=since)
    failed = sum(request.t <= since + 0.02 and request.path.startswith("/payments") for request in requests)
    return response, failed <= 1


def expect_recovered(lab, responses, since, when, too_many=None):
    """The customers of the last four seconds, which begin at `since`, must all have been served."""
    last = responses[-16:]
    right = sum(map(served, last))
    requests = lab.events(kind="http.request", from_="orders", to="payments", since=since)
    asked = sum(request.t < since + 4 for request in requests)
    if asked < len(last):
        lab.hint(OPENS)
    else:
        # Payments can handle 40 requests in these 4 s.
        lab.hint(too_many or (LOOP if asked >= 40 else SLOW))
    assert right == len(last), (
        f"{when}. Of the next {len(last)} customers, {right} were served, expected all. Payments can handle 10 "
        f"requests a second, and orders was sending {asked / 4:.0f}"
    )


def expect_no_status(lab, responses, when):
    """These customers came and went during an outage, so orders cannot have known their payment status."""
    lab.hint("Whenever `ask` gives up, even without calling payments, return None. Do not cache or guess the status.")
    for response in responses:
        assert admits_failure(response) and response.elapsed <= PATIENCE, (
            f"{when}, and a customer got {response.summary} after {response.elapsed:.1f} s, expected a 503 "
            "within 3 s"
        )


def served(response):
    return response.status == 200 and response.json()["payment"] == "paid" and response.elapsed <= PATIENCE


def admits_failure(response):
    return response.status == 503 or (response.status == 200 and response.json()["payment"] == "unknown")
