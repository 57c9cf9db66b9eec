"""What orders owes the callers of healthy services while another one is slow. Each check starts with fresh, healthy services."""

import pytest

ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
DELIVERY = f"{ORDER}/delivery"
PLACES = 10
REFUSED_WITHIN = 0.5

BIGGER = "A bigger pool only moves the limit, and a slow service gets even more calls at once. Give each service its own ten places."
FULL = "Nothing limits the wait for a place. Put `asyncio.timeout(0.3)` around `acquire`, and return None when the time is up."


@pytest.mark.points(1)
@pytest.mark.hint("While all services are healthy, nothing changes for a single caller: return what they say.")
def test_healthy(lab):
    """When all services are healthy, orders passes on what they say"""
    shown = lab.get(ORDER)
    assert is_paid(shown), f"payments was healthy, and GET /orders/o-1 got {described(shown)}, expected the payment"
    delivery = lab.get(DELIVERY)
    assert is_delivery(delivery), f"the carrier was healthy, and GET /orders/o-1/delivery got {described(delivery)}, expected the parcel"


@pytest.mark.points(3)
@pytest.mark.hint("Calls to the carrier took all the connections, or all the places, so calls to payments had to wait. Give each service places of its own.")
def test_orders_stay_up(lab):
    """While the carrier is slow, orders arrive as fast as ever"""
    with slow(lab, "carrier"):
        lab.burst(DELIVERY, times=60, timeout=0.05)
        shown = lab.load(ORDER, every=0.1, for_=1)
    expect_prompt(shown, is_paid, "the carrier took 1.5 s, and sixty callers had requested a delivery", "orders")


@pytest.mark.points(2)
@pytest.mark.hint("The next outage may hit another service. Payments needs a limit as well as the carrier.")
def test_deliveries_stay_up(lab):
    """While payments is slow, deliveries arrive as fast as ever"""
    with slow(lab, "payments"):
        lab.burst(ORDER, times=60, timeout=0.05)
        shown = lab.load(DELIVERY, every=0.1, for_=1)
    expect_prompt(shown, is_delivery, "payments took 1.5 s, and sixty callers had requested an order", "deliveries")


@pytest.mark.points(3)
@pytest.mark.hint(BIGGER)
def test_ten_at_once(lab):
    """However many callers there are, the carrier gets ten calls at once"""
    with slow(lab, "carrier"):
        for wave in ("first", "second"):
            since = lab.now
            lab.burst(f"{ORDERS}/o-2/delivery", times=20, timeout=0.01)
            lab.burst(DELIVERY, times=20)
            lab.sleep(2)
            at = [request.t for request in lab.events("http.request", from_="orders", to="carrier", since=since)]
            together = sum(t < at[0] + 1 for t in at)
            if sum(t < at[0] + 0.2 for t in at) <= PLACES:
                # The others came once the first callers had been refused.
                lab.hint("Callers who never got a place gave one back, so there are more and more of them. Call `release` only after `acquire` has succeeded.")
            assert together <= PLACES, (
                f"the carrier took 1.5 s, forty callers came at once for the {wave} time, and orders sent it {together} requests at once, expected at most {PLACES}"
            )


@pytest.mark.points(3)
@pytest.mark.hint(FULL)
def test_refuses_when_full(lab):
    """When all places are taken, further callers get a 503 within half a second"""
    with slow(lab, "carrier"):
        responses = sorted(lab.burst(DELIVERY, times=40), key=lambda response: response.elapsed)
    refused, served = responses[:-PLACES], responses[-PLACES:]
    when = "the carrier took 1.5 s, and forty callers came at once"
    slowest = refused[-1]
    assert slowest.elapsed <= REFUSED_WITHIN, f"{when}: of the thirty without a place, the last got its response after {slowest.elapsed:.2f} s, expected {REFUSED_WITHIN} s at most"
    lab.hint("Without a place, `ask` has to return None, like after any other failed call. Then the endpoint returns its 503.")
    assert {response.status for response in refused} == {503}, f"{when}: one of the thirty without a place got {described(next(one for one in refused if one.status != 503))}, expected 503"
    lab.hint("Ten callers had a place, and the carrier responded in time. They should get its response.")
    assert all(map(is_delivery, served)), f"{when}: {sum(map(is_delivery, served))} of them got their delivery, expected {PLACES}"


@pytest.mark.points(2)
@pytest.mark.hint("A few callers more than places is normal, and a place is free again after 0.1 s. Wait up to 0.3 s before you refuse a call.")
def test_a_short_burst(lab):
    """When all services are healthy, a short burst waits and is served"""
    served = sum(map(is_delivery, lab.burst(DELIVERY, times=25)))
    assert served == 25, f"the carrier took 0.1 s, twenty-five callers came at once, and {served} of them got their delivery, expected all"


@pytest.mark.points(3)
@pytest.mark.hint("Each failed call kept its place, until none was left. Give the place back in a `finally` block, which runs whatever happens.")
def test_gives_places_back(lab):
    """After failed calls, all places are free again"""
    for fault in ({"type": "http_abort", "httpStatus": 500}, {"type": "down"}, {"type": "latency", "latency": 5000}):
        with lab.fault(**fault, to="carrier"):
            waits = sorted(response.elapsed for response in lab.burst(DELIVERY, times=12))
        slowest = waits[-1]
        if slowest > 2.5:
            if waits[PLACES - 1] > 2.5:
                lab.hint("A call without a timeout keeps its place for too long. The 0.3 s only limit the wait for a place. Keep `CALL_TIMEOUT` around the call itself.")
            else:
                # The ten calls with a place ended in time. Only the callers behind them were late.
                lab.hint(FULL)
            pytest.fail(f"the carrier did not respond, and a caller waited for {slowest:.1f} s, expected at most 0.3 s for a place and 2 s for the call")
    lab.sleep(3)
    served = sum(map(is_delivery, lab.burst(DELIVERY, times=PLACES)))
    assert served == PLACES, f"the carrier had recovered from three failures, ten callers came at once, and {served} of them got their delivery, expected all"


@pytest.mark.points(1)
@pytest.mark.hint("Orders knows the order. Without a place for the call to payments, return it with payment unknown, as after any other failed call.")
def test_shows_what_it_knows(lab):
    """When the places for payments are taken, callers get the order without its payment"""
    with slow(lab, "payments"):
        responses = lab.burst(ORDER, times=40)
    wrong = [response for response in responses if response.status != 200]
    assert not wrong, f"payments took 1.5 s, forty callers requested an order, and {len(wrong)} of them got {described(wrong[0])}, expected 200"


def slow(lab, service):
    """The service takes 1.5 s longer for each request. That is still within the timeout of a call."""
    return lab.fault("http_delay", fixedDelay=1500, to=service)


def is_paid(response):
    return response.status == 200 and response.json()["payment"] == "paid"


def is_delivery(response):
    return response.status == 200 and response.json()["parcel"] == "on its way"


def expect_prompt(responses, is_right, when, what):
    slowest = max(responses, key=lambda response: response.elapsed)
    assert slowest.elapsed <= 0.3, f"{when}: {what} then took up to {slowest.elapsed:.2f} s, expected at most 0.3 s"
    wrong = [response for response in responses if not is_right(response)]
    assert not wrong, f"{when}: {len(wrong)} of {len(responses)} {what} then failed or were degraded, such as {described(wrong[0])}"


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
