"""What orders owes its callers while a dependency is slow. Each check starts with fresh, healthy services."""

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
DELIVERY = f"{ORDER}/delivery"
# A request that depends on each service.
NEEDS = {"carrier": DELIVERY, "payments": ORDER}
SLOTS = 10
REJECTED_WITHIN = 0.36
PARCELS = {"o-2": "delivered", "o-3": "in the depot"}

BIGGER = (
    "A bigger pool only moves the limit, and sends a slow service even more calls at once. Give each service "
    "exactly ten slots."
)
FULL = (
    "Nothing limits the wait for a slot to 0.3 s. Put `asyncio.timeout(0.3)` around `acquire`, and return None "
    "when it expires."
)
LEAK = (
    "Either a failed call kept its slot, or the call's timeout is no longer 2 s. Release the slot in a `finally` "
    "block, which runs however the call ends."
)


@pytest.mark.points(1)
@pytest.mark.hint("While all services are healthy, nothing changes for a single caller: return what they say.")
def test_healthy(lab, draw):
    """When all services are healthy, orders passes on what they say"""
    shown = lab.get(ORDER)
    assert is_complete(shown), f"payments was healthy, and GET /orders/o-1 got {shown.summary}, expected the payment"
    delivery = lab.get(DELIVERY)
    assert is_complete(delivery), (
        f"the carrier was healthy, and GET /orders/o-1/delivery got {delivery.summary}, expected the parcel"
    )
    order = draw.choice(PARCELS)
    for url, field, status in ((order, "payment", "open"), (f"{order}/delivery", "parcel", PARCELS[order])):
        response = lab.get(f"{ORDERS}/{url}")
        assert response.ok and response.json().get(field) == status, (
            f'all services were healthy, and GET /orders/{url} got {response.summary}, expected "{field}": "{status}"'
        )


@pytest.mark.points(3)
@pytest.mark.hint(
    "Calls to the carrier took all the connections or all the slots, so calls to payments had to wait. Give each "
    "service its own slots, and a pool with room for all of them."
)
def test_orders_stay_up(lab, draw):
    """While the carrier is slow, orders arrive as fast as ever"""
    callers = draw.integer(50, 70)
    with slow(lab, "carrier"):
        lab.burst(DELIVERY, times=callers, timeout=0.05)
        shown = lab.load(ORDER, every=0.1, for_=1)
        with slow(lab, "payments", 180):
            crowd = lab.burst(ORDER, times=SLOTS)
    expect_prompt(shown, f"the carrier took 1.6 s, and {callers} callers had requested a delivery", "orders")
    expect_prompt(crowd, "the carrier's slots were taken, and payments took 0.2 s", "ten simultaneous orders")


@pytest.mark.points(2)
@pytest.mark.hint("The next slowdown may hit another service. Payments needs its own limit just as the carrier does.")
def test_deliveries_stay_up(lab, draw):
    """While payments is slow, deliveries arrive as fast as ever"""
    callers = draw.integer(50, 70)
    with slow(lab, "payments"):
        lab.burst(ORDER, times=callers, timeout=0.05)
        shown = lab.load(DELIVERY, every=0.1, for_=1)
        with slow(lab, "carrier", 100):
            crowd = lab.burst(DELIVERY, times=SLOTS)
    expect_prompt(shown, f"payments took 1.5 s, and {callers} callers had requested an order", "deliveries")
    lab.hint("The pool needs room for the slots of both services. Set `max_connections` to 20.")
    expect_prompt(crowd, "the slots for payments were taken, and the carrier took 0.2 s", "ten simultaneous deliveries")


@pytest.mark.points(3)
@pytest.mark.hint(BIGGER)
def test_ten_at_once(lab):
    """However many callers there are, a dependency gets at most ten calls at once"""
    for service in NEEDS:
        expect_at_most_ten(lab, service, f"{named(service)} was slow")
    lab.hint(
        "There are now more slots than at the start. Call `release` exactly once for each call, and only after "
        "`acquire` has succeeded."
    )
    for failure in lab.every_failure("orders", ways=["refused", "silent", 404, 500, "empty"]):
        with failure:
            lab.get(NEEDS.get(failure.to, ORDER))
    for service in NEEDS:
        expect_at_most_ten(lab, service, f"some calls had failed or been rejected, {named(service)} was slow")


@pytest.mark.points(3)
def test_refuses_when_full(lab, draw):
    """When all slots are taken, further callers are rejected after 0.3 s"""
    for service, url in NEEDS.items():
        lab.get(url)  # A solution that caches responses now has one to show.
        callers, delay = draw.integer(31, 45), 100 * draw.integer(10, 15)
        with slow(lab, service, delay):
            responses = sorted(lab.burst(url, times=callers), key=lambda response: response.elapsed)
        rejected, served = responses[:-SLOTS], responses[-SLOTS:]
        when = f"{named(service)} was {delay / 1000:g} s slower than usual, and {callers} callers came at once"
        slowest = rejected[-1]
        lab.hint(FULL)
        assert slowest.elapsed <= REJECTED_WITHIN, (
            f"{when}. The last of the {len(rejected)} without a slot waited {slowest.elapsed:.2f} s, expected 0.3 s"
        )
        lab.hint("Without a slot, `ask` must return None, as after any other failed call. The endpoint does the rest.")
        for response in rejected:
            assert is_failure(response, url), (
                f"{when}. One of the {len(rejected)} without a slot got {response.summary}, expected {failure_of(url)}"
            )
        complete = sum(map(is_complete, served))
        lab.hint(
            "Ten callers should have had a slot, and the service responded within 2 s. They should get its response."
        )
        assert complete == SLOTS, f"{when}. {complete} of them got a complete response, expected {SLOTS}"


@pytest.mark.points(2)
@pytest.mark.hint(
    "A few more callers than slots is normal, and a slot soon comes free. Wait up to 0.3 s before you reject a call."
)
def test_a_short_burst(lab):
    """A short burst waits for slots and is served"""
    served = sum(map(is_complete, lab.burst(DELIVERY, times=25)))
    assert served == 25, (
        f"the carrier took 0.1 s, 25 callers came at once, and {served} of them were served, expected all"
    )
    for service, delay in (("carrier", 140), ("payments", 220)):
        with slow(lab, service, delay):
            served = sum(map(is_complete, lab.burst(NEEDS[service], times=20)))
        assert served == 20, (
            f"{named(service)} took 0.24 s, 20 callers came at once, and {served} of them were served, expected all"
        )


@pytest.mark.points(3)
def test_gives_places_back(lab):
    """However a call ends, its slot is released"""
    for service, url in NEEDS.items():
        with lab.fault("latency", latency=5000, to=service):
            waits = sorted(response.elapsed for response in lab.burst(url, times=12))
        if waits[SLOTS - 1] > 2.4:
            lab.hint(
                "A call without a timeout holds its slot for too long. The 0.3 s limit only the wait for a slot, "
                "so keep `CALL_TIMEOUT` around the call itself."
            )
        else:
            lab.hint(FULL)
        assert waits[-1] <= 2.4, (
            f"{named(service)} did not respond, and a caller waited {waits[-1]:.1f} s, expected at most 0.3 s for "
            "a slot and 2 s for the call"
        )
    lab.sleep(10)
    lab.hint(
        "HTTPX2's `timeout` limits each read separately, so a response that trickles in holds its slot for too long. "
        "Keep `asyncio.timeout(CALL_TIMEOUT)` around the whole call."
    )
    for service, url in NEEDS.items():
        with lab.fault("slicer", average_size=20, delay=500_000, direction="downstream", from_="orders", to=service):
            response = lab.get(url)
        assert response.elapsed <= 2.4, (
            f"{named(service)} sent its response a few bytes at a time, and GET {path_of(url)} took "
            f"{response.elapsed:.1f} s, expected the call to end after 2 s"
        )
    lab.hint("Catch both TimeoutError and `httpx2.HTTPError`, as the starter does, and return None from `ask`.")
    ways = ["refused", "reset", "silent", 404, 500, "garbage", "empty"]
    for failure in lab.every_failure("orders", to=list(NEEDS), ways=ways):
        url = NEEDS.get(failure.to, ORDER)
        with failure:
            response = lab.get(url)
        # An unusable body may raise an exception that `ask` does not handle. It must only release the slot.
        if failure.way not in (None, "garbage", "empty"):
            assert is_failure(response, url), (
                f"GET {path_of(url)} got {response.summary}, expected {failure_of(url)}"
            )
    lab.hint("Look up the order before you call another service, as the starter does.")
    for url in NEEDS.values():
        unknown = lab.get(url.replace("o-1", "o-9"))
        assert unknown.status == 404, (
            f"there is no order o-9, and a request for it got {unknown.summary}, expected 404"
        )
    lab.hint(LEAK)
    for service, url in NEEDS.items():
        with slow(lab, service, 1800):
            served = sum(map(is_complete, lab.burst(url, times=SLOTS)))
        assert served == SLOTS, (
            f"after failures of every kind, {named(service)} responded in under 2 s to ten simultaneous callers, "
            f"and {served} of them were served, expected all"
        )


@pytest.mark.points(1)
@pytest.mark.hint(
    "An order can be shown without its payment. If there is no slot, return a degraded 200, as after any other "
    "failed call."
)
def test_shows_what_it_knows(lab):
    """When the slots for payments are taken, callers get the order without its payment"""
    with slow(lab, "payments"):
        responses = lab.burst(ORDER, times=40)
    for response in responses:
        assert response.status == 200, (
            f"payments took 1.5 s, forty callers requested an order, and one got {response.summary}, expected 200"
        )


def slow(lab, service, delay=1500):
    """Delays each request to the service, by less than the timeout of a call."""
    return lab.fault("http_delay", fixedDelay=delay, to=service)


def expect_at_most_ten(lab, service, when):
    url = NEEDS[service]
    with slow(lab, service):
        since = lab.now
        lab.burst(url.replace("o-1", "o-2"), times=12, timeout=0.01)
        lab.burst(url, times=12, timeout=0.5)
        # These arrive after the first rejections, and find any slots that were wrongly released.
        lab.burst(url, times=2)
        lab.sleep(4)
    at = [request.t for request in lab.events("http.request", from_="orders", to=service, since=since)]
    together = sum(t < at[0] + 1 for t in at)
    if together > SLOTS >= sum(t < at[0] + 0.2 for t in at):
        lab.hint(
            "A slot was released while its call was still running, or by a caller that never had one. Call "
            "`release` once the call has ended, and only after `acquire` has succeeded."
        )
    assert together <= SLOTS, f"{when}, and orders sent it {together} requests at once, expected at most {SLOTS}"


def expect_prompt(responses, when, what):
    slowest = max(responses, key=lambda response: response.elapsed)
    assert slowest.elapsed <= 0.3, f"{when}: {what} then took up to {slowest.elapsed:.2f} s, expected at most 0.3 s"
    wrong = [response for response in responses if not is_complete(response)]
    assert not wrong, (
        f"{when}: {len(wrong)} of {len(responses)} {what} then failed or were degraded, such as "
        f"{wrong[0].summary}, expected none"
    )


def is_complete(response):
    body = response.json() if response.status == 200 else {}
    return body.get("payment") == "paid" or body.get("parcel") == "on its way"


def is_failure(response, url):
    if url == DELIVERY:
        return response.status == 503
    return response.status == 200 and response.json()["degraded"] is True and response.json()["payment"] == "unknown"


def failure_of(url):
    return "503" if url == DELIVERY else "a degraded 200"


def path_of(url):
    return url.removeprefix("http://orders:8001")


def named(service):
    return "the carrier" if service == "carrier" else service
