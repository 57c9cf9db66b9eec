"""What customers owe, even if billing crashes. Each check starts with a fresh cluster, an empty topic and an empty database."""

import pytest

TOPIC, GROUP = "orders", "billing"
ACCOUNTS = "http://billing:8002/accounts"
TEAPOT = 45

LOST = (
    "Kafka was told that the message was done before it was, so the message was not delivered again after the crash. Switch off automatic "
    "commits (enable_auto_commit=False), and commit once the work is in the database, not before."
)
MARKED = (
    "The event was recorded as counted, but its amount was not written with it. Both belong in one transaction: one connection, "
    "one commit, and nothing to wait for in between."
)
TWICE = (
    "After a crash between the work and the commit, Kafka delivers the message again, so billing has to recognise it. Insert the event's id into a "
    "table, in the same transaction that changes what the customer owes, and skip the event if its id is already there."
)
PLACE = (
    "The same event was in the topic twice, because a producer that gets no response sends it again. The two copies have different "
    "offsets, and may even be in different partitions. The event's `id` is the same."
)
ORDER = "These were two events about one order, and both count. Recognise an event by its own `id`, not by the order that it is about."
DROPPED = (
    "An event that cannot be counted yet is not done. Retry it after a pause, however often it takes, and whether prices returned an error or "
    "nothing at all: `httpx2.HTTPError` covers both. Do not commit the event, and do not read on, until it has worked."
)
UNCOMMITTED = (
    "Billing did the work, but did not tell Kafka, so it would read everything again after each restart. Call `await consumer.commit()` "
    "once the work is in the database. Without `await`, the call does nothing."
)
EARLY = (
    "A crash would now lose the event that waits. Switch off automatic commits (enable_auto_commit=False). If you read with `getmany`, "
    "commit after the whole batch: `commit()` covers every message that you have received."
)
PAUSE = "A service that fails needs time to recover. Wait a second before you retry."
AWAIT = "time.sleep stops everything that billing does. `await asyncio.sleep(1)` only stops the task that reads the topic."


@pytest.mark.points(1)
@pytest.mark.hint("Each event adds the price times the number of pieces to what its customer owes.")
def test_counts(lab):
    """Customers owe what they have ordered"""
    publish(lab, event("e-1", pieces=2))
    publish(lab, event("e-2", customer="c-2", item="cup"))
    publish(lab, event("e-3"))
    settle(lab)
    expect_owed(lab, "c-1", 3 * TEAPOT, "three teapots were ordered, in two orders")
    expect_owed(lab, "c-2", 12, "one cup was ordered")
    waiting = lab.lag("kafka", GROUP, TOPIC)
    lab.hint(UNCOMMITTED)
    assert waiting == 0, f"billing has counted three events, but after 12 s it has not committed {waiting} of them, expected a commit for all"


@pytest.mark.points(3)
@pytest.mark.hint(LOST)
def test_killed_while_it_works(lab):
    """When billing crashes while it waits for a price, the order is not lost"""
    with lab.fault("http_delay", fixedDelay=3000, to="prices"):
        publish(lab, event("e-1"))
        lab.sleep(2.5)
        lab.crash("billing")
    if lab.lag("kafka", GROUP, TOPIC) > 0:
        lab.hint(MARKED)
    lab.restart("billing")
    lab.wait_ready("billing")
    settle(lab)
    expect_owed(lab, "c-1", TEAPOT, "billing was killed while it waited for the price, 2.5 s after the order, and then restarted")


@pytest.mark.points(5)
def test_killed_anywhere(lab):
    """Wherever billing crashes, each order is counted once"""
    for number, point in enumerate(lab.crash_points("billing")):
        customer = f"c-{number}"
        with point:
            publish(lab, event(f"e-{number}", customer))
            lab.sleep(0.3)
        settle(lab)
        owed = owed_by(lab, customer)
        lab.hint(TWICE if owed > TEAPOT else MARKED if delivered_again(lab) else LOST)
        assert owed == TEAPOT, f"a teapot was ordered for {TEAPOT}, {point}, and after its restart the customer owes {owed}, expected {TEAPOT}"


@pytest.mark.points(2)
@pytest.mark.hint(TWICE)
def test_read_again(lab):
    """When the group reads the whole topic again, nobody owes more"""
    for number in range(4):
        publish(lab, event(f"e-{number}"))
    settle(lab)
    expect_owed(lab, "c-1", 4 * TEAPOT, "four teapots were ordered")
    lab.replay("kafka", TOPIC, GROUP)
    lab.sleep(1)
    # Whatever is read again is committed again.
    settle(lab, within=30)
    expect_owed(lab, "c-1", 4 * TEAPOT, "four teapots were ordered, and the group then read the topic again from offset 0")


@pytest.mark.points(2)
@pytest.mark.hint(PLACE)
def test_published_twice(lab):
    """An event that is in the topic twice counts once"""
    publish(lab, event("e-1"), times=2)
    settle(lab)
    expect_owed(lab, "c-1", TEAPOT, "one event was published twice, with the same id")


@pytest.mark.points(1)
@pytest.mark.hint(ORDER)
def test_two_events_of_one_order(lab):
    """Two events about one order both count"""
    publish(lab, event("e-1", order="o-1"))
    publish(lab, event("e-2", order="o-1", item="cup"))
    settle(lab)
    expect_owed(lab, "c-1", TEAPOT + 12, "a teapot was ordered, and a cup was added to the same order")


@pytest.mark.points(3)
@pytest.mark.hint(DROPPED)
def test_prices_fail(lab):
    """When prices fails for a while, orders wait and are counted afterwards"""
    with lab.fault("http_abort", httpStatus=503, path="/prices/cup", to="prices"):
        # They share a partition. The first three work, so a consumer that reads batches gets the cup together with a teapot.
        for number, item in enumerate(["teapot", "teapot", "teapot", "cup", "teapot"]):
            lab.publish("kafka", TOPIC, json=event(f"e-{number}", item=item), partition=0)
            # The first message creates the topic. Without a pause, the others could overtake it.
            lab.sleep(0.005)
        lab.sleep(0.5)
        asked = sum("cup" in request.path for request in lab.events("http.request", from_="billing", to="prices"))
        lab.hint(PAUSE)
        assert asked <= 5, f"prices returned 503, and billing asked it {asked} times within 0.5 s, expected a pause of about 1 s between two attempts"
        slowest = max(response.elapsed for response in lab.load(f"{ACCOUNTS}/c-1", every=0.2, for_=1))
        lab.hint(AWAIT)
        assert slowest <= 0.5, f"while billing was waiting for its next attempt, GET /accounts/c-1 took {slowest:.2f} s, expected at most 0.5 s"
        lab.sleep(18)
        when = "three teapots, a cup and a fourth teapot were ordered, and prices has returned 503 for the cup for 20 s"
        owed, waiting = owed_by(lab, "c-1"), lab.lag("kafka", GROUP, TOPIC)
        lab.hint(DROPPED)
        assert owed <= 3 * TEAPOT, f"{when}: c-1 owes {owed}, expected {3 * TEAPOT}, because the fourth teapot waits behind the cup"
        lab.hint(EARLY)
        assert waiting >= 2, f"{when}: billing has committed {5 - waiting} of the 5 events, expected at most 3"
    # HTTPX gives up after 5 s.
    with lab.fault("http_delay", fixedDelay=10_000, to="prices"):
        lab.sleep(7)
        lab.crash("prices")
    lab.sleep(20)
    lab.restart("prices")
    lab.wait_ready("prices")
    settle(lab, within=40)
    lab.hint(DROPPED)
    expect_owed(lab, "c-1", 4 * TEAPOT + 12, "prices returned 503 for 20 s, did not respond for 7 s, was gone for 20 s, and then recovered")


def event(event_id, customer="c-1", item="teapot", pieces=1, order=None):
    return {"id": event_id, "order": order or f"o-{event_id}", "customer": customer, "item": item, "pieces": pieces}


def publish(lab, one, times=1):
    lab.publish("kafka", TOPIC, json=one, key=one["order"], times=times)


def delivered_again(lab):
    """Whether billing has received the newest event more than once, as it should after a crash."""
    newest = lab.messages("kafka", TOPIC)[-1].message
    return sum(event.message == newest for event in lab.events("bus.deliver", process="kafka")) > 1


def settle(lab, within=12):
    """Wait until billing has handled the whole topic. A member that crashed keeps its partitions for 6 s."""
    lab.wait(lambda: lab.lag("kafka", GROUP, TOPIC) == 0, within=within, every=0.5)
    lab.sleep(0.5)


def owed_by(lab, customer):
    return lab.get(f"{ACCOUNTS}/{customer}").json()["owed"]


def expect_owed(lab, customer, owed, when):
    found = owed_by(lab, customer)
    assert found == owed, f"{when}: {customer} owes {found}, expected {owed}"
