"""Whether orders recovers by itself, whatever has made it stumble. Each check starts with fresh, healthy services."""

import pytest

ORDER = "http://orders:8001/orders/o-1"
# Four customers come each second.
EVERY = 0.25
PATIENCE = 3.0

LOOP = (
    "Payments gets more attempts than it can do, so all of them are late, and each late one causes another. Limit the retries of all calls together: "
    "to a tenth of the calls, for example. Then payments gets less than it can do, and catches up."
)
SLOW = (
    "Payments is still busy with the attempts that piled up before, and catches up too slowly. Limit the retries of all calls together: "
    "save up only about five, and let each call earn only a tenth of one."
)
OPENS = (
    "Payments was healthy again, and orders did not even ask. A breaker has to let calls through again after a short time. "
    "A budget limits only the retries, never the first attempt."
)
SAVED = (
    "Orders has saved up so many retries in the good times that it can afford a whole storm. Put a limit on what it saves up, such as five retries."
)
RETRY = (
    "One failure in ten calls is no outage, and a second attempt would have worked. Keep the retries, also after a 503. Only limit their share: "
    "each call earns a tenth of a retry."
)
LONGER = (
    "Orders gets past a short outage, but a longer one still starts the loop. A longer timeout only moves the point at which it begins. "
    "Limit the retries of all calls together."
)
DEBT = "The outage is over, and orders still makes no retries. Does your budget go below zero? Take from it only when you really make a retry."

DAYS = (
    "Something keeps orders from recovering on days like the one shown. Look at what it sends to payments after the last fault: too much, or nothing at "
    "all? If you measure time, use `asyncio.get_running_loop().time()`: the time of day can jump."
)


@pytest.mark.points(1)
@pytest.mark.hint("While payments is healthy, nothing changes for the customers.")
def test_quiet(lab):
    """When payments is healthy, customers see their order"""
    response = lab.get(ORDER)
    assert served(response), f"payments was healthy, and GET /orders/o-1 got {described(response)}, expected the order with its payment"


@pytest.mark.points(4)
def test_recovers(lab):
    """Six seconds after a short outage, everything works again"""
    since = lab.now
    lab.arm("hang", to="payments", duration=3000)
    expect_recovered(lab, lab.load(ORDER, every=EVERY, for_=13), since + 9, "payments had hung for 3 s, and was healthy again for 6 s")
    lab.load(ORDER, every=EVERY / 2, for_=40)
    since = lab.now
    lab.arm("hang", to="payments", duration=3000)
    when = "320 customers had been served. Then payments had hung for 3 s once more, and was healthy again for 6 s"
    expect_recovered(lab, lab.load(ORDER, every=EVERY, for_=13), since + 9, when, too_many=SAVED)


@pytest.mark.points(3)
def test_another_trigger(lab):
    """After a crowd or a longer outage, everything works again"""
    since = lab.now
    lab.burst(ORDER, times=30, timeout=0.01)
    expect_recovered(lab, lab.load(ORDER, every=EVERY, for_=14), since + 10, "thirty customers had come at once, 10 s before")
    since = lab.now
    lab.arm("hang", to="payments", duration=8000)
    when = "payments had hung for 8 s, and was healthy again for 12 s"
    expect_recovered(lab, lab.load(ORDER, every=EVERY, for_=24), since + 20, when, too_many=LONGER)


@pytest.mark.points(2)
@pytest.mark.hint(RETRY)
def test_single_failures(lab):
    """When payments fails now and then, customers do not notice"""
    for number in range(1, 9):
        lab.load(ORDER, every=EVERY, for_=2.5)
        response, single = fail_once(lab)
        assert served(response) or not single, (
            f"payments failed one request after ten good ones, in round {number} of 8. GET /orders/o-1 then got {described(response)}, expected the order, after a second attempt"
        )
    lab.arm("hang", to="payments", duration=3000)
    # Whether it recovers at all is the matter of another check.
    if all(map(served, lab.load(ORDER, every=EVERY, for_=13)[-16:])):
        response, single = fail_once(lab)
        lab.hint(DEBT)
        assert served(response) or not single, (
            f"the shop had recovered from an outage, and payments failed one request after sixteen good ones. GET /orders/o-1 then got {described(response)}, "
            "expected the order, after a second attempt"
        )


@pytest.mark.points(4)
@pytest.mark.hint(DAYS)
def test_bad_days(lab):
    """After twenty bad days with a crowd and random faults, customers are served again"""
    for day in lab.random_faults(for_=4, crash=[]):
        lab.burst(ORDER, times=20, timeout=0.01)
        last = lab.load(ORDER, every=EVERY, for_=10)[-8:]
        right = sum(map(served, last))
        if day.number == 0 and right < len(last):
            # The other days would only take longer to say the same.
            lab.hint("This day had only the crowd, and no fault. So first make the check pass in which a crowd comes.")
            pytest.fail(f"already on a day without any fault, {right} of {len(last)} customers were served 8 s after a crowd had come, expected all")
        day.objective("share of customers served, 4 s after the last fault", right / len(last), at_least=0.97)


def fail_once(lab):
    """Request an order while payments fails for a moment. Return the response, and whether only one attempt met the fault: a quick retry meets it, too."""
    since = lab.now
    lab.arm("http_abort", httpStatus=503, percentage=100, to="payments", path="/payments", duration=20)
    response = lab.get(ORDER)
    requests = lab.events(kind="http.request", from_="orders", to="payments", since=since)
    return response, sum(request.t <= since + 0.02 and request.path.startswith("/payments") for request in requests) <= 1


def expect_recovered(lab, responses, since, when, too_many=None):
    """Everybody who came after that moment was served."""
    last = responses[-16:]
    right = sum(map(served, last))
    asked = sum(request.t < since + 4 for request in lab.events(kind="http.request", from_="orders", to="payments", since=since))
    if asked <= 8:
        lab.hint(OPENS)
    else:
        # Payments can do 40 requests in these 4 s.
        lab.hint(too_many or (LOOP if asked >= 40 else SLOW))
    assert right == len(last), f"{when}. Of the next {len(last)} customers, {right} were served. Payments can do 10 requests a second, and orders sent it {asked / 4:.0f}"


def served(response):
    return response.status == 200 and response.json()["payment"] == "paid" and response.elapsed <= PATIENCE


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
