"""One caller must not have to wait for what others have requested. Each check starts with fresh, healthy services."""

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
DELIVERY, LABEL, PICKUP = (f"{ORDER}/{what}" for what in ("delivery", "label", "pickup"))
PROMPT = 0.1

NETWORK = (
    "The call to the carrier blocks the event loop until the response arrives. A plain Client always does that, and an `async def` "
    "around it changes nothing. Use an AsyncClient, and `await` its calls."
)
SLEEP = "time.sleep stops the thread that runs the event loop. `await asyncio.sleep(...)` lets other tasks run in the meantime."
RESULT = (
    "The work is in another thread, but the event loop stops until its result is there. Await the thread: "
    "`await asyncio.to_thread(...)`, not `.result()`."
)
MISSING_AWAIT = (
    "500 means that the function raised an exception. The traceback is in the logs of orders. Is there an `await` before each call of the "
    "AsyncClient, and none before `print_label`? With `asyncio.to_thread`, pass the function and do not call it: "
    "`asyncio.to_thread(print_label, order)`."
)
PRINTER = (
    "print_label cannot be awaited, so it has to run in another thread: make the endpoint a plain `def`, or write "
    "`await asyncio.to_thread(print_label, order)`."
)
THREADS = (
    "The event loop was free, but the request had to wait for a thread. All plain `def` endpoints and dependencies share 40 threads, and "
    "the printer was using all of them. A function that never waits needs no thread: make it `async def`."
)
POOL = (
    "Each of these calls occupied a thread while it waited, and the number of threads is limited: 40 for `def` endpoints and dependencies, "
    "the number of processors plus 4 for asyncio.to_thread. Waiting for the network needs no thread: an AsyncClient can await it."
)


@pytest.mark.points(2)
@pytest.mark.hint("Change how orders waits, not what its callers get. Paths, statuses and bodies must be the same as in the starter.")
def test_answers_as_before(lab):
    """Every endpoint returns the same responses as before"""
    expect(lab, lab.get(ORDER), 200, {"id": "o-1", "item": "teapot"})
    expect(lab, lab.get(DELIVERY), 200, {"id": "o-1", "delivery": "on its way"})
    label = lab.post(LABEL)
    expect(lab, label, 201, {"id": "o-1", "label": "L-o-1"})
    assert label.elapsed >= 0.4, f"POST {LABEL} took {label.elapsed:.2f} s, but the printer needs 0.4 s: wait until it has printed the label, and leave printer.py unchanged"
    expect(lab, lab.post(PICKUP), 201, {"id": "o-1", "pickup": "confirmed"})
    nobody = lab.get(f"{ORDERS}/o-9/delivery")
    assert nobody.status == 404, f"GET /orders/o-9/delivery got {described(nobody)}, expected 404"


@pytest.mark.points(3)
@pytest.mark.hint(NETWORK)
def test_while_the_carrier_is_asked(lab):
    """While twenty callers wait for the carrier, an order still arrives at once"""
    since = lab.now
    give_up(lab, DELIVERY, times=20)
    stays_prompt(lab, since, "twenty callers were waiting for the carrier")


@pytest.mark.points(3)
@pytest.mark.hint(PRINTER)
def test_while_labels_are_printed(lab):
    """While twenty labels are being printed, an order still arrives at once"""
    since = lab.now
    give_up(lab, LABEL, times=20, method="POST")
    stays_prompt(lab, since, "twenty labels were being printed")


@pytest.mark.points(3)
@pytest.mark.hint(SLEEP)
def test_while_pickups_are_booked(lab):
    """While pickups wait for confirmation, orders and further pickups are not held up"""
    since = lab.now
    give_up(lab, PICKUP, times=20, method="POST")
    stays_prompt(lab, since, "twenty pickups were waiting for confirmation")
    since = lab.now
    give_up(lab, PICKUP, times=60, method="POST")
    lab.sleep(0.1)
    lab.hint(POOL)
    name_the_call(lab, since)
    asked = lab.events(kind="http.request", from_="orders", to="carrier", since=since)
    booked = sum(event.method == "POST" for event in asked)
    assert booked >= 60, f"sixty callers booked a pickup at once, and after 0.15 s only {booked} had reached the carrier, expected all sixty"


@pytest.mark.points(2)
@pytest.mark.hint("The health check is one more request on the same event loop. A service that blocks its event loop looks dead.")
def test_stays_healthy(lab):
    """Under load, orders stays healthy"""
    since = lab.now
    for url, method in ((DELIVERY, "GET"), (LABEL, "POST"), (PICKUP, "POST")):
        lab.load(url, every=0.1, for_=3, method=method)
        lab.sleep(3)
    name_the_call(lab, since)
    unhealthy = lab.events(kind="process.unhealthy", process="orders", since=since)
    assert not unhealthy, (
        f"at ten calls a second, orders became unhealthy after {unhealthy[0].t - since:.1f} s: its health check got no response "
        f"within 0.5 s, twice in a row{blocked_in(lab, since)}"
    )


@pytest.mark.points(3)
@pytest.mark.hint(POOL)
def test_sixty_deliveries(lab):
    """Sixty callers at once all get their delivery within half a second"""
    since = lab.now
    responses = lab.burst(DELIVERY, times=60)
    failed = next((response for response in responses if response.status != 200), None)
    assert failed is None, f"sixty callers requested a delivery, and one of them got {described(failed)}, expected 200"
    name_the_call(lab, since)
    slowest = max(response.elapsed for response in responses)
    assert slowest <= 0.5, (
        f"the carrier responds after 0.3 s, but the last of sixty callers waited {slowest:.2f} s, "
        f"expected at most 0.5 s{blocked_in(lab, since)}"
    )


@pytest.mark.points(1)
@pytest.mark.hint("The labels were printed one at a time. Is there a lock, or a pool with a single worker? The printer can print several at once.")
def test_twenty_labels(lab):
    """Twenty labels at once are ready within 2 seconds"""
    responses = lab.burst(LABEL, times=20, method="POST")
    failed = next((response for response in responses if response.status != 201), None)
    assert failed is None, f"twenty labels were requested, and one request got {described(failed)}, expected 201"
    slowest = max(response.elapsed for response in responses)
    name_the_call(lab, 0)
    assert slowest <= 2, f"a label takes 0.4 s, but the last of twenty was ready after {slowest:.1f} s, expected at most 2 s"


@pytest.mark.points(1)
@pytest.mark.hint("Without a pause, orders polls the carrier again as soon as it has responded. Keep the pause of 0.2 s. `asyncio.sleep` only pauses if you `await` it.")
def test_asks_with_patience(lab):
    """orders polls the carrier at most five times a second"""
    since = lab.now
    lab.post(PICKUP)
    took = lab.now - since
    asked = len(lab.events(kind="http.request", from_="orders", to="carrier", since=since)) - 1
    assert asked <= 5 * took + 1, f"orders polled the carrier {asked} times within {took:.1f} s, expected once every 0.2 s"


@pytest.mark.points(2)
@pytest.mark.hidden
@pytest.mark.hint(THREADS)
def test_when_no_thread_is_left(lab):
    """While a hundred labels wait for the printer, the health check and an order still get a response at once"""
    since = lab.now
    give_up(lab, LABEL, times=100, method="POST")
    health = lab.get("http://orders:8001/health")
    name_the_call(lab, since)
    assert health.elapsed <= PROMPT, (
        f"while a hundred labels were waiting for the printer, GET /health took {health.elapsed:.2f} s, expected at most {PROMPT} s"
    )
    stays_prompt(lab, since, "a hundred labels were waiting for the printer")


def give_up(lab, url, times, method="GET"):
    """Callers who hang up after 0.05 s. The service does not notice and keeps working, so the check can send other requests meanwhile."""
    lab.burst(url, times=times, method=method, timeout=0.05)


def stays_prompt(lab, since, when):
    responses = lab.load(ORDER, every=0.1, for_=1)
    name_the_call(lab, since)
    failed = next((response for response in responses if response.status != 200), None)
    assert failed is None, f"while {when}, GET /orders/o-1 got {described(failed)}, expected 200"
    slowest = max(response.elapsed for response in responses)
    assert slowest <= PROMPT, (
        f"while {when}, GET /orders/o-1 took {slowest:.2f} s, expected at most {PROMPT} s{blocked_in(lab, since)}"
    )


def name_the_call(lab, since):
    """If the event loop was blocked, the hint says what to do about the call that blocked it for longest."""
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
    """The call, as (file:line, what), that has blocked the event loop of orders for longest since then."""
    spent = {}
    for event in lab.events(kind="process.blocked", process="orders", since=since):
        call = (f"{event.file.removeprefix('/app/')}:{event.line}", event.what)
        spent[call] = spent.get(call, 0) + event.t - event.since / 1e9
    return max(spent, key=spent.get) if spent else None


def expect(lab, response, status, body):
    asked = f"{response.method} {response.url.removeprefix('http://orders:8001')}"
    if response.status == 500:
        lab.hint(MISSING_AWAIT)
    assert response.status == status, f"{asked} got {described(response)}, expected {status}"
    assert response.json() == body, f"{asked} returned {response.text[:200]}, expected {body}"


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
