"""All or nothing: money, item and parcel. Everybody in these checks orders a teapot for 45 euros."""

import pytest

ORDERS = "http://orders:8001/orders"
BERLIN = {"item": "teapot", "city": "Berlin"}
ISLAND = {"item": "teapot", "city": "Heligoland"}

UNDO = 'If a service refuses, undo what the others have done, all of it: `ask("DELETE", service, order)` for each of them. Then return the 409.'
RESUME = (
    "After a restart, nobody remembered this order. Save it before the first step: `await save(order)`, as nothing happens without `await`. In the lifespan, "
    "start a task that finishes the orders which are neither done nor cancelled."
)
UNDO_ON = (
    "After a restart, orders has to go on with undoing as well. Look for the orders that are being cancelled, too, and undo all of their steps again: "
    "a DELETE that comes twice does no harm. Save `cancelled` only after that. And if a service refuses a step only after the restart, undo the steps then."
)
TWICE = "The customer has paid twice. A step that is repeated needs the same ID as before: use the ID of the order, as `ask` does."
FINISHED = "An order that is done stays done. After a restart, only look for orders that are `new` or `cancelling`."
SAVE_THE_END = (
    "Save `done` or `cancelled` when an order ends, and leave such orders alone after a restart. Otherwise, each restart repeats the steps of all old orders."
)
DECIDED = (
    "Once a service has refused, the order is cancelled for good. Save that before the first DELETE. Otherwise, orders continues after the restart as if "
    "nobody had refused."
)
UNKNOWN = (
    "No response does not mean that nothing happened: the customer may have paid. Repeat the request until there is a response, or undo this step as well."
)
PATIENT = "A refund must not get lost because a service is down for a moment. Repeat the DELETE until there is a response, as `ask` does."
ALL_OF_THEM = (
    "Finish each order that `find_all` returns. One order that is refused must not keep the others from being finished. Raise the 409 only in the endpoint, "
    "and not in what runs after a restart."
)
TOO_EARLY = "The customer was refused before the money was back. Wait for the response to each DELETE, and only then raise the 409."
IN_A_TASK = (
    "Orders takes no requests until the lifespan reaches its `yield`, and an old order may wait for a long time. Do not await the old orders there. "
    "Finish them in a task: `asyncio.create_task(resume())`."
)


@pytest.mark.points(1)
@pytest.mark.hint("If all three services agree, save the order as done, and return it.")
def test_delivered(lab):
    """An order that everybody accepts is paid once and sent, and stays so"""
    response = place(lab, "o-1", BERLIN)
    lab.sleep(5)
    assert response.ok, f"everybody had accepted the order, and PUT /orders/o-1 got {described(response)}, expected 200"
    assert books(lab) == (45, 1, 1), f"a teapot was ordered; afterwards {in_words(books(lab))}, expected 45 € paid, 1 item taken and 1 parcel sent"
    again = steps_after_restart(lab)
    lab.hint(FINISHED)
    assert books(lab) == (45, 1, 1), f"a teapot was ordered and sent. Then orders was restarted, and afterwards {in_words(books(lab))}, expected no change"
    lab.hint(SAVE_THE_END)
    assert not again, f"an order was done. Then orders was restarted, and sent {again[0]} again, expected no request"


@pytest.mark.points(3)
@pytest.mark.hint(UNDO)
def test_refused(lab):
    """If one service refuses, the customer gets the money back, and the item goes back"""
    for number, (order, why) in enumerate(((ISLAND, "there was no ferry"), ({"item": "kettle", "city": "Berlin"}, "there was no kettle left")), 1):
        with lab.fault("latency", latency=200, from_="orders", to="payments"):
            response = place(lab, f"o-{number}", order)
            at_once = books(lab)
        lab.sleep(5)
        assert books(lab) == (0, 0, 0), f"{why}, and afterwards {in_words(books(lab))}, expected nothing of it"
        lab.hint("Tell the customer that the order was refused: raise the 409 after everything has been undone.")
        good = 400 <= response.status < 500 or response.status == 202
        assert good, f"{why}, and PUT /orders/o-{number} got {described(response)}, expected 409"
        lab.hint(TOO_EARLY)
        assert response.status == 202 or at_once == (0, 0, 0), (
            f"{why}. When the customer got the {response.status}, {in_words(at_once)}, expected that everything was undone by then"
        )
        lab.hint(UNDO)
    again = steps_after_restart(lab)
    lab.hint(SAVE_THE_END)
    assert not again, f"two orders were cancelled. Then orders was restarted, and sent {again[0]}, expected no request"


@pytest.mark.points(4)
def test_crash(lab):
    """Wherever orders crashes: everything is done, or nothing is left over"""
    for _ in lab.every_order('PUT http://orders:8001/orders/o-1 {"item": "teapot", "city": "Berlin"}', crash=["orders"], within=1, recovery=5):
        found = books(lab)
        lab.hint(TWICE if found[0] > 45 else RESUME)
        expect_whole(found, "a teapot was ordered")


@pytest.mark.points(4)
def test_crash_while_undoing(lab):
    """Wherever orders crashes, a refused order leaves nothing behind"""
    for order in lab.every_order('PUT http://orders:8001/orders/o-1 {"item": "teapot", "city": "Heligoland"}', crash=["orders"], within=1, recovery=5):
        found = books(lab)
        lab.hint(UNDO_ON if order else UNDO)
        assert found == (0, 0, 0), f"there was no ferry, and in the end {in_words(found)}, expected nothing of it"


@pytest.mark.points(2)
def test_decided(lab):
    """An order that is being cancelled stays cancelled, even if the storm ends"""
    # The first three requests of orders are the steps, and the others undo them.
    for request in (4, 5, 6):
        lab.put("http://delivery:8002/weather", json={"storm": True})
        since = lab.now
        with lab.fault("restart", to="orders", at="http.request", side="from", nth=request, delay=1000):
            place(lab, f"o-{request}", ISLAND)
            lab.put("http://delivery:8002/weather", json={"storm": False})
            lab.sleep(10)
        found = books(lab)
        crashed = lab.events("process.exit", process="orders")
        lab.hint(DECIDED if found[2] else UNDO_ON if crashed else UNDO)
        expect_whole(found, f"there was no ferry{', orders crashed while it was undoing the steps, and then the ferry sailed again' if crashed else ''}")
        sent = lab.events("http.request", from_="orders", since=since)
        undone = next((one.t for one in sent if one.method == "DELETE"), lab.now)
        again = [one.to for one in sent if one.method == "PUT" and one.t > undone]
        lab.hint(DECIDED)
        assert not again, f"orders crashed while it was undoing the steps. After the restart, it sent {again[0]} a PUT for this order again, expected only DELETEs"


@pytest.mark.points(2)
@pytest.mark.hint(UNKNOWN)
def test_lost_response(lab):
    """If the response of payments is lost, the money is not"""
    with lab.fault("timeout", timeout=0, direction="downstream", from_="orders", to="payments"):
        place(lab, "o-1", BERLIN, timeout=8)
    lab.sleep(20)
    expect_whole(books(lab), "payments took the money, but its response was lost")


@pytest.mark.points(2)
def test_no_refund_yet(lab):
    """If payments is down when the money should go back, it goes back later"""
    for number, (fault, parameters) in enumerate((("http_abort", {"httpStatus": 503}), ("down", {}))):
        with lab.fault("latency", latency=1000, from_="orders", to="delivery"):
            place(lab, f"o-{number}", ISLAND, timeout=0.5)
            with lab.fault(fault, **parameters, from_="orders", to="payments"):
                lab.sleep(8)
        lab.sleep(10)
        found = books(lab)
        lab.hint(UNDO if found[1] else PATIENT)
        assert found == (0, 0, 0), f"there was no ferry, and payments was down for 8 s. 10 s later, {in_words(found)}, expected nothing of it"


@pytest.mark.points(2)
def test_several(lab):
    """After a crash, all orders are finished, not only the first"""
    with lab.fault("latency", latency=1000, from_="orders", to="delivery"):
        for number, order in enumerate((ISLAND, BERLIN, ISLAND, BERLIN)):
            place(lab, f"o-{number}", order, timeout=0.1)
        lab.crash("orders")
    with lab.fault("down", from_="orders", to="delivery"):
        lab.restart("orders")
        started = lab.wait(lambda: lab.get("http://orders:8001/health", timeout=1).ok, within=5, every=0.5)
    lab.hint(IN_A_TASK)
    assert started, "orders was restarted with four unfinished orders while delivery was down. After 5 s, GET /health still failed, expected 200"
    lab.sleep(20)
    found = books(lab)
    lab.hint(ALL_OF_THEM if found[0] < 180 else UNDO_ON if found[2] else RESUME)
    expect_whole(found, "orders crashed while it was working on four orders, two of which delivery refuses")


def place(lab, order_id, order, timeout=30):
    return lab.put(f"{ORDERS}/{order_id}", json=order, timeout=timeout)


def steps_after_restart(lab):
    """Restart orders, and return the steps and compensations that it sends then."""
    since = lab.now
    lab.restart("orders")
    lab.wait_ready("orders")
    lab.sleep(5)
    sent = lab.events("http.request", from_="orders", since=since)
    return [f"{one.method} {one.path} to {one.to}" for one in sent if one.method in ("PUT", "DELETE")]


def books(lab):
    """What the three services have in the end: euros paid, items taken, parcels sent."""
    paid, taken, sent = (lab.get(f"http://{service}:8002/orders").json().values() for service in ("payments", "stock", "delivery"))
    return sum(paid), sum(item is not None for item in taken), sum(city is not None for city in sent)


def expect_whole(found, when):
    paid, taken, sent = found
    assert paid == 45 * sent and taken == sent, f"{when}. In the end, {in_words(found)}, expected all of it for an order, or nothing"


def in_words(found):
    paid, taken, sent = found
    return f"{paid} € were paid, {counted(taken, 'item')} taken and {counted(sent, 'parcel')} sent"


def counted(number, what):
    return f"{number} {what} was" if number == 1 else f"{number} {what}s were"


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
