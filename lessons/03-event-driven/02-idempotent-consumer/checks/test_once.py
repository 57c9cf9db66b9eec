"""What customers owe, even if billing crashes. Each check starts with a fresh cluster, topic and database."""

import pytest

TOPIC, GROUP = "orders", "billing"
ACCOUNTS = "http://billing:8002/accounts"
TEAPOT = 45
# An attempt to call prices shows up as one of these events, or as both.
ATTEMPT = ("net.connect", "http.request")
DAY_MS = 24 * 60 * 60 * 1000

ADDS = "Each event adds its price times its number of pieces to the customer's balance."
FIRST_COPY = "Skip only an event whose ID was already in the database. Its first copy must still be billed."
LOST = (
    "The offset was committed before the work was done, so Kafka did not redeliver the message after the crash. Turn "
    "off automatic commits (enable_auto_commit=False), and commit once the work is in the database, not before."
)
MARKED = (
    "The event was recorded as billed, but its amount was not written with it. Both belong in one transaction: one "
    "session, one commit, and no call to another service in between."
)
TWICE = (
    "After a crash between the work and the commit, Kafka redelivers the message, so billing has to recognise it. "
    "Insert the event ID into a table, in the same transaction that updates the balance, and skip the event if its ID "
    "is already there."
)
PLACE = (
    "The same event was in the topic twice, as happens when a producer gets no response and retries. The two copies "
    "have different offsets, and may even be in different partitions. Only the event's `id` is the same."
)
CARRY_ON = (
    "A duplicate is not an error. Skip the work, but still commit its offset and carry on with the next message."
)
ORDER = (
    "These were separate events, and each one counts. Identify an event by its own `id`, not by the order or the item."
)
DROPPED = (
    "An event that cannot be billed yet is not done. Pause and retry it as often as it takes, whether prices returned "
    "an error status or nothing at all: `httpx2.HTTPError` covers both. Do not commit or move on until it succeeds."
)
UNCOMMITTED = (
    "Billing did the work but did not tell Kafka, so it would reread everything after each restart. Call "
    "`await consumer.commit()` once the work is in the database. Without `await`, the call does nothing."
)
EARLY = (
    "A crash now would lose the waiting event. Turn off automatic commits (enable_auto_commit=False). If you read with "
    "`getmany`, commit after the whole batch: `commit()` covers every message that you have received."
)
UNWRITTEN = (
    "The offset was committed although the write had failed. Await `store`, and commit only if it has succeeded, with "
    "automatic commits turned off (enable_auto_commit=False)."
)
PAUSE = "A failing service needs time to recover. Wait a second before each retry."
AWAIT = (
    "`time.sleep` blocks the event loop, and with it all of billing. So does a synchronous HTTP call. "
    "`await asyncio.sleep(1)` pauses only one task."
)


@pytest.mark.points(1)
@pytest.mark.hint(ADDS)
def test_counts(lab, draw):
    """Customers owe the price of what they ordered"""
    first, second = draw.id("c-"), draw.id("c-")
    teapots, cups = draw.integer(2, 9), draw.integer(2, 40)
    # These order IDs do not all share a partition.
    publish(lab, event(draw.id("e-"), first, pieces=teapots, order="o-1"))
    publish(lab, event(draw.id("e-"), second, item="cup", pieces=cups, order="o-2"))
    publish(lab, event(draw.id("e-"), first, order="o-3"))
    settle(lab)
    expect_owed(lab, first, (teapots + 1) * TEAPOT, f"{teapots + 1} teapots were bought in two orders")
    expect_owed(lab, second, cups * 12, f"{cups} cups were ordered")
    lab.hint(UNCOMMITTED)
    expect_committed(lab, "billing has handled three events")


@pytest.mark.points(3)
@pytest.mark.hint(LOST)
def test_killed_while_it_works(lab):
    """An order is not lost when billing crashes while waiting for a price"""
    with lab.fault("http_delay", fixedDelay=3000, to="prices"):
        publish(lab, event("e-1"))
        lab.sleep(2.5)
        lab.crash("billing")
    if lag(lab) > 0:
        lab.hint(MARKED)
    lab.restart("billing")
    lab.wait_ready("billing")
    settle(lab)
    when = "billing was killed 2.5 s into its wait for a teapot's price, and restarted"
    expect_owed(lab, "c-1", TEAPOT, when, too_much=TWICE)


@pytest.mark.points(5)
def test_killed_anywhere(lab):
    """Wherever billing crashes, each order is billed once"""
    for number, point in enumerate(lab.crash_points("billing")):
        customer = f"c-{number}"
        with point:
            publish(lab, event(f"e-{number}", customer))
            lab.sleep(0.3)
        settle(lab)
        owed = owed_by(lab, customer)
        lab.hint(TWICE if owed > TEAPOT else MARKED if delivered_again(lab) else LOST)
        assert owed == TEAPOT, (
            f"a teapot was ordered, {point}, and after the restart the customer owes {owed}, expected {TEAPOT}"
        )
    # A write takes no time in the lab, so only one that fails shows whether the commit waits for it.
    with lab.fault("disk_full", free=0, to="billing"):
        publish(lab, event("e-full", "c-full"))
        lab.sleep(6)
        lab.crash("billing")
    lab.hint(UNWRITTEN if lag(lab) == 0 else MARKED)
    lab.restart("billing")
    lab.wait_ready("billing")
    settle(lab)
    when = "a teapot was ordered while billing's disk was full, and it restarted with room"
    expect_owed(lab, "c-full", TEAPOT, when, too_much=TWICE)
    lab.hint("Balances must survive a restart. Keep them in the database on the volume, and never reset it.")
    expect_owed(lab, "c-0", TEAPOT, "a teapot was billed, and billing then restarted several times", too_much=TWICE)


@pytest.mark.points(2)
@pytest.mark.hint(TWICE)
def test_read_again(lab):
    """Replaying the whole topic changes no balance"""
    for number in range(4):
        publish(lab, event(f"e-{number}"))
    settle(lab)
    expect_owed(lab, "c-1", 4 * TEAPOT, "four teapots were ordered", too_much=ADDS, too_little=ADDS)
    lab.replay("kafka", TOPIC, GROUP)
    lab.sleep(1)
    # Whatever is read again is committed again.
    settle(lab, within=30)
    expect_owed(lab, "c-1", 4 * TEAPOT, "four teapots were ordered, and the group then reread the topic from offset 0")


@pytest.mark.points(2)
@pytest.mark.hint(PLACE)
def test_published_twice(lab, draw):
    """An event that is in the topic twice is billed once"""
    customer, other, known, order = draw.id("c-"), draw.id("c-"), draw.id("e-"), draw.id("o-")
    days, cups = draw.integer(40, 400), draw.integer(101, 110)
    teapot = event(known, customer, order=order)
    publish(lab, teapot, times=2)
    settle(lab)
    expect_owed(lab, customer, TEAPOT, "one event was published twice, with the same ID", too_little=FIRST_COPY)
    lab.hint(CARRY_ON)
    expect_committed(lab, "one event was published twice")
    lab.arm("clock_jump", offset=days * DAY_MS, to="billing")
    for _ in range(cups):
        publish(lab, event(draw.id("e-"), customer, item="cup", order=order))
    owed = TEAPOT + cups * 12
    settle(lab, within=60)
    # A commit that runs ahead of the work is reported by other checks.
    lab.wait(lambda: owed_by(lab, customer) >= owed, within=10, every=1)
    if lag(lab) == 0:
        lab.hint(ORDER)
    when = f"a teapot's event was published twice, followed by {cups} for cups"
    expect_owed(lab, customer, owed, when, too_much=ADDS)
    publish(lab, teapot)
    settle(lab)
    lab.hint("A duplicate can arrive long after the original. Keep the ID of every event, not just the latest ones.")
    expect_owed(lab, customer, owed, f"a teapot's event was published again, {days} days and {cups} events later")
    publish(lab, event(known, other, item="cup", order=draw.id("o-")))
    settle(lab)
    lab.hint("The `id` alone identifies an event. Do not compare its other fields.")
    expect_owed(lab, other, 0, "an event arrived with a known ID, but with another customer, item and order")


@pytest.mark.points(1)
@pytest.mark.hint(ORDER)
def test_two_events_of_one_order(lab, draw):
    """Separate events about the same order all count"""
    order = draw.id("o-")
    publish(lab, event(draw.id("e-"), order=order))
    # These IDs differ in a single character, in the middle.
    for number in draw.sample(range(10), 2):
        publish(lab, event(f"7c9e6679-7425-40d{number}-944b-e07fc1f90ae7", order=order, item="cup"))
    settle(lab)
    when = "a teapot was ordered, and two more events each added a cup to that order"
    expect_owed(lab, "c-1", TEAPOT + 24, when, too_much=ADDS)


@pytest.mark.points(3)
@pytest.mark.hint(DROPPED)
def test_prices_fail(lab, draw):
    """However prices fails, orders wait and are billed once it recovers"""
    with lab.fault("http_abort", httpStatus=503, path="/prices/cup", to="prices"):
        # They share a partition. The first three succeed, so a batching consumer gets the cup together with a teapot.
        for number, item in enumerate(["teapot", "teapot", "teapot", "cup", "teapot"]):
            lab.publish("kafka", TOPIC, json=event(f"e-{number}", item=item), partition=0)
            # The first message creates the topic. Without a pause, the others could overtake it.
            lab.sleep(0.005)
        lab.sleep(0.5)
        asked = sum("cup" in request.path for request in lab.events("http.request", from_="billing", to="prices"))
        lab.hint(PAUSE)
        assert asked <= 5, f"prices returned 503, and billing called it {asked} times in 0.5 s, expected 1 s pauses"
        expect_responsive(lab)
        lab.sleep(18)
        when = "three teapots, a cup and a fourth teapot were ordered, and prices has returned 503 for the cup for 20 s"
        owed, waiting = owed_by(lab, "c-1"), lag(lab)
        lab.hint(DROPPED)
        assert owed <= 3 * TEAPOT, (
            f"{when}: c-1 owes {owed}, expected {3 * TEAPOT}, because the fourth teapot must wait behind the cup"
        )
        lab.hint(EARLY)
        assert waiting >= 2, f"{when}: billing has committed {5 - waiting} of the 5 events, expected at most 3"
        asked = sum("cup" in request.path for request in lab.events("http.request", from_="billing", to="prices"))
        lab.hint(PAUSE if asked > 50 else f"{DROPPED} {PAUSE}")
        assert 8 <= asked <= 50, f"{when}: billing has asked for its price {asked} times, expected about once a second"
    # HTTPX2 gives up after 5 s.
    with lab.fault("http_delay", fixedDelay=10_000, to="prices"):
        lab.sleep(7)
        lab.crash("prices")
    expect_responsive(lab)
    lab.sleep(79)
    lab.restart("prices")
    lab.wait_ready("prices")
    settle(lab, within=8)
    lab.hint(f"{DROPPED} Keep the pause at a second, however long the outage lasts.")
    outage = "prices returned 503 for 20 s, did not respond for 7 s, was down for 80 s, and recovered 8 s ago"
    expect_owed(lab, "c-1", 4 * TEAPOT + 12, outage, too_much=ADDS)
    statuses = [draw.choice([400, 401, 403, 409, 422]), 404, 429, draw.choice([500, 502, 504])]
    for failure in lab.every_failure("billing", to="prices", ways=["refused", "reset", "silent", *statuses]):
        customer, since = draw.id("c-"), lab.now
        with failure:
            publish(lab, event(f"e-{customer}", customer, item="kettle"))
            lab.sleep(0.5)
            asked = max(len(lab.events(kind, from_="billing", to="prices", since=since)) for kind in ATTEMPT)
            lab.hint(PAUSE)
            assert asked <= 5, f"billing called prices {asked} times in 0.5 s, expected 1 s pauses"
            if failure.way == "silent":
                expect_responsive(lab)
                # Prices closes a silent connection that it has used before. Only on a new one does the call time out.
                lab.sleep(12)
            lab.sleep(1)
            lab.hint(f"{DROPPED} {EARLY}")
            assert lag(lab) > 0 or owed_by(lab, customer) > 0, (
                "a kettle was ordered, and its event was committed without being billed, expected it to wait"
            )
        settle(lab)
        lab.hint(DROPPED)
        expect_owed(lab, customer, 60, "a kettle was ordered, and prices has been healthy again for up to 12 s")


def event(event_id, customer="c-1", item="teapot", pieces=1, order=None):
    return {"id": event_id, "order": order or f"o-{event_id}", "customer": customer, "item": item, "pieces": pieces}


def publish(lab, one, times=1):
    lab.publish("kafka", TOPIC, json=one, key=one["order"], times=times)


def delivered_again(lab):
    """True if billing has received the newest event more than once, as it should after a crash."""
    newest = lab.messages("kafka", TOPIC)[-1].message
    return sum(event.message == newest for event in lab.events("bus.deliver", process="kafka")) > 1


def lag(lab):
    return lab.lag("kafka", GROUP, TOPIC)


def settle(lab, within=12):
    """Wait until billing has handled the whole topic. A crashed member keeps its partitions for 6 s."""
    # What was just published does not count as lag until it has reached the broker.
    lab.sleep(0.1)
    lab.wait(lambda: lag(lab) == 0, within=within, every=0.5)
    lab.sleep(0.5)


def owed_by(lab, customer):
    return lab.get(f"{ACCOUNTS}/{customer}").json()["owed"]


def expect_owed(lab, customer, owed, when, too_much=None, too_little=None):
    """`too_much` and `too_little` replace a hint that explains only the opposite mistake."""
    found = owed_by(lab, customer)
    if isinstance(found, int | float) and (hint := too_much if found > owed else too_little):
        lab.hint(hint)
    assert found == owed, f"{when}: {customer} owes {found}, expected {owed}"


def expect_committed(lab, when):
    waiting = lag(lab)
    assert waiting == 0, f"{when}, and 12 s later the consumer lag is {waiting}, expected every offset to be committed"


def expect_responsive(lab):
    slowest = max(response.elapsed for response in lab.load(f"{ACCOUNTS}/c-1", every=0.2, for_=1))
    lab.hint(AWAIT)
    assert slowest <= 0.5, f"while prices was failing, GET /accounts/c-1 took {slowest:.2f} s, expected at most 0.5 s"
