"""No caller should wait for another caller's request. Each check starts with fresh, healthy services."""

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
DELIVERY, LABEL, PICKUP = (f"{ORDER}/{what}" for what in ("delivery", "label", "pickup"))
PARCELS = {"o-1": ("teapot", "on its way"), "o-2": ("cup", "delivered"), "o-3": ("kettle", "in the depot")}
PROMPT = 0.1

SAME = "Change how orders waits, not what it does. Paths, statuses and bodies must stay the same as in the starter."
NETWORK = (
    "The call to the carrier blocks the event loop until the response arrives. A plain Client always does, and "
    "wrapping it in an `async def` changes nothing. Use an AsyncClient, and `await` its calls."
)
SLEEP = "time.sleep stops the thread that runs the event loop. `await asyncio.sleep(...)` lets other tasks run."
RESULT = (
    "The work runs in another thread, but the event loop is blocked while it waits for the result. Use "
    "`await asyncio.to_thread(...)` instead of `.result()`."
)
MISSING_AWAIT = (
    "A 500 means that the endpoint raised an exception; the traceback is in the logs of orders. Every call to the "
    "AsyncClient needs an `await`, and `print_label` must not have one. Pass `asyncio.to_thread` the function itself, "
    "without calling it: `asyncio.to_thread(print_label, order)`."
)
PRINTER = (
    "print_label cannot be awaited, so it has to run in another thread: make the endpoint a plain `def`, or write "
    "`await asyncio.to_thread(print_label, order)`."
)
THREADS = (
    "The event loop was free, but the request had to wait for a thread. All plain `def` endpoints and dependencies "
    "share 40 threads, and the printer was using every one. A function that never waits needs no thread: make it "
    "`async def`."
)
POOL = (
    "Each of these calls occupied a thread while it waited, and threads are limited: 40 for `def` endpoints and "
    "dependencies, and the number of processors plus 4 for asyncio.to_thread. Waiting for the network needs no "
    "thread: await one AsyncClient, with its default limits and no lock around it."
)


@pytest.mark.points(2)
@pytest.mark.hint(SAME)
def test_answers_as_before(lab, draw):
    """Every endpoint does what it did before"""
    for order, (item, place) in PARCELS.items():
        url = f"{ORDERS}/{order}"
        expect(lab, lab.get(url), 200, {"id": order, "item": item})
        expect(lab, lab.get(f"{url}/delivery"), 200, {"id": order, "delivery": place})
        expect_label(lab, order)
        expect_pickup(lab, order)
    expect_label(lab, "o-1")
    expect_pickup(lab, "o-1")

    since = lab.now
    lab.get(DELIVERY)
    lab.hint("Parcels move, so a cached status goes stale. Ask the carrier once for each request.")
    asked = len(calls_to_carrier(lab, since))
    assert asked == 1, f"a second GET /orders/o-1/delivery caused {asked} calls to the carrier, expected 1"
    place = f"in {draw.name()}"
    moved = f'{{"order_id": "o-1", "status": "{place}"}}'
    with lab.fault("http_abort", httpStatus=200, json=moved, from_="orders", to="carrier"):
        expect(lab, lab.get(DELIVERY), 200, {"id": "o-1", "delivery": place})

    since, unknown = lab.now, draw.id("o-")
    lab.hint("Call `find` first in every endpoint, and let its HTTPException through.")
    for method, path in (("GET", ""), ("GET", "/delivery"), ("POST", "/label"), ("POST", "/pickup")):
        missing = lab.request(method, f"{ORDERS}/{unknown}{path}")
        assert missing.status == 404, f"{method} /orders/{unknown}{path} got {missing.summary}, expected 404"
    acted = calls_to_carrier(lab, since) or printed(lab, unknown)
    assert not acted, (
        f"there is no order {unknown}, but orders called the carrier or printed a label for it, expected neither"
    )

    expect_failures_reported(lab)
    expect_patience(lab, draw.integer(33, 37))


@pytest.mark.points(3)
@pytest.mark.hint(NETWORK)
def test_while_the_carrier_is_asked(lab):
    """While twenty callers wait for the carrier, an order is still returned promptly"""
    since = lab.now
    give_up(lab, DELIVERY, times=20)
    stays_prompt(lab, since, "twenty callers were waiting for the carrier")


@pytest.mark.points(3)
@pytest.mark.hint(PRINTER)
def test_while_labels_are_printed(lab):
    """While twenty labels are printing, an order is still returned promptly"""
    since = lab.now
    give_up(lab, LABEL, times=20, method="POST")
    stays_prompt(lab, since, "twenty labels were being printed")


@pytest.mark.points(3)
@pytest.mark.hint(SLEEP)
def test_while_pickups_are_booked(lab):
    """Pickups that await confirmation hold up neither orders nor other pickups"""
    since = lab.now
    give_up(lab, PICKUP, times=20, method="POST")
    stays_prompt(lab, since, "twenty pickups were waiting for confirmation")
    since = lab.now
    give_up(lab, PICKUP, times=60, method="POST")
    lab.sleep(0.1)
    lab.hint(POOL)
    name_the_call(lab, since)
    booked = sum(call.method == "POST" for call in calls_to_carrier(lab, since))
    assert booked >= 60, (
        f"sixty callers booked a pickup at once, and after 0.15 s only {booked} had reached the carrier, "
        "expected all sixty"
    )
    lab.sleep(1.35)
    polls = {call.exchange for call in calls_to_carrier(lab, since)}
    answers = lab.events("http.response", from_="orders", to="carrier", since=since)
    confirmed = {one.body.text for one in answers if one.exchange in polls and "confirmed" in one.body.text}
    assert len(confirmed) >= 60, (
        f"sixty callers booked a pickup at once, and after 1.5 s orders had seen {len(confirmed)} confirmations, "
        "expected all sixty"
    )


@pytest.mark.points(2)
@pytest.mark.hint("The health check is just another request on the same event loop, so a blocked service looks dead.")
def test_stays_healthy(lab):
    """orders stays healthy under load"""
    since = lab.now
    for url, method in ((DELIVERY, "GET"), (LABEL, "POST"), (PICKUP, "POST")):
        lab.load(url, every=0.1, for_=3, method=method)
        lab.sleep(3)
    name_the_call(lab, since)
    unhealthy = lab.events(kind="process.unhealthy", process="orders", since=since)
    assert not unhealthy, (
        f"at ten calls a second, orders became unhealthy after {unhealthy[0].t - since:.1f} s: twice in a row, its "
        f"health check got no response within 0.5 s{blocked_in(lab, since)}"
    )


@pytest.mark.points(3)
def test_sixty_deliveries(lab, draw):
    """Sixty concurrent callers all see their delivery status within half a second"""
    since, order = lab.now, draw.choice(PARCELS)
    responses = lab.burst(f"{ORDERS}/{order}/delivery", times=60)
    lab.hint(SAME)
    for response in responses:
        expect(lab, response, 200, {"id": order, "delivery": PARCELS[order][1]})
    lab.hint(POOL)
    name_the_call(lab, since)
    slowest = max(response.elapsed for response in responses)
    assert slowest <= 0.5, (
        f"the carrier responds after 0.3 s, but the last of sixty callers waited {slowest:.2f} s, "
        f"expected at most 0.5 s{blocked_in(lab, since)}"
    )
    lab.hint("Ask the carrier once for each request, as the starter does. Do not share results between requests.")
    asked = len(calls_to_carrier(lab, since))
    assert asked == 60, f"sixty callers requested a delivery, and orders asked the carrier {asked} times, expected 60"


@pytest.mark.points(1)
@pytest.mark.hint(
    "The printer can print several labels at once, but too few were in progress. Remove any lock or small pool "
    "around it."
)
def test_twenty_labels(lab):
    """Twenty labels requested at once are ready within 2 seconds"""
    responses = lab.burst(LABEL, times=20, method="POST")
    failed = next((response for response in responses if response.status != 201), None)
    if failed is not None and failed.status:
        lab.hint(MISSING_AWAIT if failed.status == 500 else SAME)
    assert failed is None, f"twenty labels were requested, and one request got {failed.summary}, expected 201"
    slowest = max(response.elapsed for response in responses)
    name_the_call(lab, 0)
    assert slowest <= 2, (
        f"a label takes 0.4 s, but the last of twenty was ready after {slowest:.1f} s, expected at most 2 s"
    )


@pytest.mark.points(1)
@pytest.mark.hint("Keep the pause of 0.2 s between polls. `asyncio.sleep` only pauses if you `await` it.")
def test_asks_with_patience(lab):
    """orders pauses for 0.2 s between polls"""
    pickup = lab.post(PICKUP)
    polls = [call.t for call in calls_to_carrier(lab, 0) if call.method == "GET"]
    # The carrier takes 0.05 s to respond to a poll.
    pauses = [later - earlier - 0.05 for earlier, later in zip(polls, polls[1:])]
    for pause in pauses:
        assert 0.19 <= pause <= 0.24, f"orders paused for {max(pause, 0):.2f} s between two polls, expected 0.2 s"
    assert pickup.elapsed <= 1.5 and (len(polls) >= 3 or not pickup.ok), (
        f"orders polled the carrier only {len(polls)} times in {pickup.elapsed:.1f} s, expected a pause of 0.2 s"
    )


@pytest.mark.points(2)
@pytest.mark.hidden
@pytest.mark.hint(THREADS)
def test_when_no_thread_is_left(lab):
    """While a hundred labels wait for the printer, the health check and an order are still returned promptly"""
    since = lab.now
    give_up(lab, LABEL, times=100, method="POST")
    health = lab.get("http://orders:8001/health")
    name_the_call(lab, since)
    assert health.ok and health.elapsed <= PROMPT, (
        f"while a hundred labels were waiting for the printer, GET /health got {health.status} after "
        f"{health.elapsed:.2f} s, expected 200 within {PROMPT} s"
    )
    stays_prompt(lab, since, "a hundred labels were waiting for the printer")

    lab.hint("Every label must be printed once, however long the queue is. Set no timeout, and turn no request away.")
    responses = lab.burst(f"{ORDERS}/o-2/label", times=100, method="POST", timeout=120)
    failed = next((response for response in responses if response.status != 201), None)
    assert failed is None, f"a hundred labels were requested, and one request got {failed.summary}, expected 201"
    times = printed(lab, "o-2")
    assert times == 100, f"a hundred labels were requested, and {times} were printed, expected 100"


def expect_failures_reported(lab):
    ways = ["refused", "reset", "lost-response", "silent", 404, 500, 503, "empty"]
    for failure in lab.every_failure("orders", to="carrier", ways=ways):
        with failure:
            if failure.way:
                expect_error(lab, "GET", DELIVERY, "the call to the carrier failed")
                expect_error(lab, "POST", PICKUP, "the booking failed")
    polls = {"path": "/pickups", "from_": "orders", "to": "carrier"}
    with lab.fault("http_abort", httpStatus=500, json='{"detail": "The depot is closed"}', **polls):
        expect_error(lab, "POST", PICKUP, "the carrier returned 500 to every poll", calls=2)
    with keeps_connections(lab), lab.fault("http_delay", fixedDelay=60_000, **polls):
        expect_error(lab, "POST", PICKUP, "the carrier responded to no poll", calls=2)


def expect_patience(lab, seconds):
    link = {"from_": "orders", "to": "carrier"}
    lab.hint("A slow call is not a failed one. Keep the client open, with its default timeout of 5 s.")
    with lab.fault("http_delay", fixedDelay=4400, **link):
        response = lab.get(DELIVERY)
    assert response.ok, f"the carrier took 4.7 s, and {named(response)} got {response.summary}, expected 200"

    lab.hint("The depot may take a long time. Keep polling until it confirms, with no deadline and no limit on polls.")
    # First a few slow responses, and then many quick ones.
    lab.arm("http_delay", fixedDelay=4000, duration=20_000, **link)
    waiting = '{"id": "p-1", "status": "requested"}'
    lab.arm("http_abort", httpStatus=200, json=waiting, path="/pickups", duration=seconds * 1000, **link)
    with keeps_connections(lab):
        pickup = lab.post(PICKUP, timeout=60)
    expected = {"id": "o-1", "pickup": "confirmed"}
    assert pickup.status == 201 and pickup.json() == expected and pickup.elapsed >= seconds - 1, (
        f"the depot took {seconds} s to confirm, and {named(pickup)} got {pickup.summary} after {pickup.elapsed:.1f} s, "
        "expected it to wait for the confirmation"
    )


def keeps_connections(lab):
    """Slows the carrier's clock. Otherwise it would close a connection as idle while a fault intercepts the polls."""
    return lab.fault("clock_skew", rate=0.1, to="carrier")


def expect_label(lab, order):
    before = printed(lab, order)
    expect(lab, lab.post(f"{ORDERS}/{order}/label"), 201, {"id": order, "label": f"L-{order}"})
    lab.hint("Call `print_label` once, and respond only when it has returned. Leave printer.py unchanged.")
    times = printed(lab, order) - before
    assert times == 1, f"when POST /orders/{order}/label returned, the label had been printed {times} times, expected 1"
    lab.hint(SAME)


def expect_pickup(lab, order):
    since = lab.now
    pickup = lab.post(f"{ORDERS}/{order}/pickup")
    expect(lab, pickup, 201, {"id": order, "pickup": "confirmed"})
    lab.hint("Book the pickup once, then poll until the carrier says that it is confirmed.")
    booked = [call.path for call in calls_to_carrier(lab, since) if call.method == "POST"]
    assert booked == [f"/parcels/{order}/pickups"], (
        f"POST /orders/{order}/pickup sent these bookings to the carrier: {booked}, expected one for {order}"
    )
    answers = lab.events("http.response", from_="orders", to="carrier", since=since)
    assert any("confirmed" in answer.body.text for answer in answers), (
        f"POST /orders/{order}/pickup reported a confirmation, but the carrier had not sent one, expected it to wait"
    )
    lab.hint(SAME)


def printed(lab, order):
    return lab.logs("orders").count(f"printer: printed L-{order}")


def calls_to_carrier(lab, since):
    return lab.events(kind="http.request", from_="orders", to="carrier", since=since)


def give_up(lab, url, times, method="GET"):
    """Sends requests and hangs up after 0.05 s. The service keeps working on them while the check sends others."""
    lab.burst(url, times=times, method=method, timeout=0.05)


def stays_prompt(lab, since, when):
    responses = lab.load(ORDER, every=0.1, for_=1)
    name_the_call(lab, since)
    failed = next((response for response in responses if response.status != 200), None)
    if failed is not None and failed.status:
        lab.hint(SAME)
    assert failed is None, f"while {when}, GET /orders/o-1 got {failed.summary}, expected 200"
    slowest = max(response.elapsed for response in responses)
    assert slowest <= PROMPT, (
        f"while {when}, GET /orders/o-1 took {slowest:.2f} s, expected at most {PROMPT} s{blocked_in(lab, since)}"
    )


def name_the_call(lab, since):
    """If the event loop was blocked, chooses the hint for the call that blocked it longest."""
    worst = longest(lab, since)
    if worst is None:
        return
    where, what = worst
    if where.startswith("printer.py"):
        lab.hint(PRINTER)
    elif what == "waiting for a lock":
        lab.hint(RESULT)
    else:
        lab.hint(SLEEP if "sleep" in what else NETWORK)


def blocked_in(lab, since):
    worst = longest(lab, since)
    return f". The event loop was blocked, mostly by {worst[1]} ({worst[0]})" if worst else ""


def longest(lab, since):
    """Returns (file:line, what) for the call that has blocked the event loop of orders longest."""
    spent = {}
    for event in lab.events(kind="process.blocked", process="orders", since=since):
        call = (f"{event.file.removeprefix('/app/')}:{event.line}", event.what)
        spent[call] = spent.get(call, 0) + event.t - event.since / 1e9
    return max(spent, key=spent.get) if spent else None


def expect(lab, response, status, body):
    if response.status == 500:
        lab.hint(MISSING_AWAIT)
    assert response.status == status, f"{named(response)} got {response.summary}, expected {status}"
    assert response.json() == body, f"{named(response)} returned {response.text[:200]}, expected {body}"


def expect_error(lab, method, url, when, calls=1):
    since = lab.now
    response = lab.request(method, url, timeout=11)
    lab.hint("If the carrier fails, so must the request. Keep the default timeout, and do not make up a result.")
    assert response.is_server_error, f"{when}, and {named(response)} got {response.summary}, expected a 5xx"
    lab.hint("Do not retry a failed call. The carrier may have done the work, and would then send two vans.")
    made = len(calls_to_carrier(lab, since))
    assert made <= calls, f"{when}, and {named(response)} caused {made} calls to the carrier, expected {calls}"


def named(response):
    return f"{response.method} {response.url.removeprefix('http://orders:8001')}"
