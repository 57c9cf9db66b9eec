"""An order and its event: both exist, or neither. Each check starts with a fresh cluster, empty databases and an empty topic."""

import json

import pytest

ORDERS = "http://orders:8001/orders"
PARCELS = "http://shipping:8002/parcels"
TOPIC = "orders"
# Sorted by name, or newest first, they come in another order. The first and the last share a partition, and Kafka keeps order only there.
ORDERLY = ["o-2", "o-10", "o-1"]

LOST = (
    "The order was stored, but its event was lost with the process. Write the event to the database as well, in the same transaction as the order, and let a "
    "task publish it from there. Delete it only once Kafka has confirmed it."
)
INVENTED = (
    "The event was published before the order was stored, and then the order never was. Do not send anything from the endpoint: write the event to an outbox "
    "table, in the same transaction as the order."
)
NEW_ID = (
    "The event was published again after the crash, as it should be, but with a new id, so shipping could not recognise it. Create the id when the order "
    "is placed, and keep it in the outbox with the event."
)
BROKER = "Storing an order and its event does not need Kafka. Nothing in the endpoint may wait for Kafka; only the relay does."
RELAY = (
    "Kafka was back, but nobody sent the events in the outbox. The relay has to survive errors: catch KafkaError around each round, and keep looking at "
    "the outbox, not only once."
)
UNCONFIRMED = "An event was deleted, and Kafka never had it. Delete it only once `send_and_wait` has returned without an error."
REPEATS = (
    "An event that Kafka has confirmed is done. Delete it from the outbox (or mark it), otherwise it is sent again. And let only the relay send events: "
    "if the endpoint sends them as well, each one is sent twice."
)
OLDEST = (
    "The relay publishes the oldest event first. Read the outbox in the order of its numbers: `order_by(Outbox.number)`. If an event fails, end the round, "
    "so that no later event overtakes it."
)
KEY = "The key keeps the events of one order in one partition. Store it in the outbox, and let the relay pass it on: `key=entry.key.encode()`."
OTHERS = "Some events were deleted before they were sent, because they arrived while others were being sent. Delete by number, and only the events that were confirmed."


@pytest.mark.points(2)
@pytest.mark.hint("Every order that got a 201 must be packed once. Let the relay look at the outbox several times a second.")
def test_ships_each_order(lab):
    """An order is packed within two seconds"""
    for n in range(5):
        expect_placed(place(lab, f"o-{n}"))
        lab.sleep(0.3)
    lab.sleep(2)
    packed = [parcel["order"] for parcel in parcels(lab)]
    assert sorted(packed) == [f"o-{n}" for n in range(5)], f"five orders were placed, the last one 2 s ago, and these are packed: {', '.join(packed) or 'none'}, expected each of them once"
    # The second order comes right after a round of the relay, so it waits for a whole pause.
    for order in ("o-5", "o-6"):
        before = len(lab.messages("kafka", TOPIC))
        expect_placed(place(lab, order))
        sent = lab.wait(lambda: len(lab.messages("kafka", TOPIC)) > before, within=0.7)
        assert sent, f"{order} was placed 0.7 s ago, and its event is not in the topic, expected the relay to look every 0.1 s"


@pytest.mark.points(1)
@pytest.mark.hint(INVENTED)
def test_refuses(lab):
    """An order that is refused leaves no event behind"""
    expect_placed(place(lab, "o-1", "teapot"))
    again = place(lab, "o-1", "cup")
    assert again.status == 409, f"o-1 already existed, and another PUT got {described(again)}, expected 409"
    lab.sleep(7)
    packed = [parcel["item"] for parcel in parcels(lab)]
    assert packed == ["teapot"], f"o-1 was a teapot, and a second PUT with a cup was refused; shipping packed {', '.join(packed) or 'nothing'}, expected one teapot"


@pytest.mark.points(6)
def test_killed_anywhere(lab):
    """Wherever orders crashes, there is one parcel for each stored order, and no other parcel"""
    for number, point in enumerate(lab.crash_points("orders")):
        order = f"o-{number}"
        with point:
            response = place(lab, order)
            lab.sleep(0.4)
        stored = order in [one["id"] for one in lab.get(ORDERS).json()["orders"]]
        lab.wait(lambda: packed(lab, order) >= stored, within=7, every=0.5)
        lab.sleep(0.5)
        count = packed(lab, order)
        lab.hint(INVENTED if not stored else LOST if count == 0 else NEW_ID)
        assert stored or response.status != 201, f"{order} got a 201, {point}, and after the restart there was no such order"
        assert count == stored, f"{order} was placed, {point}; after the restart the order was {'' if stored else 'not '}there, and {count} parcels were packed for it, expected {stored:d}"
        # A relay that sends everything again in each round gets more steps with each order, so this loop would not end.
        copies = sum(json.loads(event.body.text)["order"] == order for event in lab.messages("kafka", TOPIC))
        lab.hint(REPEATS)
        assert copies <= 4, f"{order} was placed, {point}, and its event is in the topic {copies} times, expected once, or twice after a crash"


@pytest.mark.points(3)
@pytest.mark.hint(BROKER)
def test_without_kafka(lab):
    """When Kafka is out of reach for a minute, orders are still accepted, and packed afterwards"""
    with lab.fault("down", from_="orders", to="kafka"):
        for order in ORDERLY:
            response = place(lab, order, timeout=2)
            assert response.status == 201, f"Kafka was out of reach, and PUT /orders/{order} got {described(response)} after {response.elapsed:.1f} s, expected 201"
        lab.sleep(60)
    lab.hint(RELAY)
    lab.wait(lambda: len(parcels(lab)) >= 3, within=15, every=1)
    count = len(parcels(lab))
    if 0 < count < 3:
        lab.hint(UNCONFIRMED)
    assert count == 3, f"three orders were placed while Kafka was out of reach, and 15 s after it was back, {count} were packed, expected 3"
    lab.hint(OLDEST)
    # An event that was sent twice counts where it came first.
    for partition in range(3):
        events = [event for event in lab.messages("kafka", TOPIC) if event.partition == partition]
        told = list(dict.fromkeys(json.loads(event.body.text)["order"] for event in events))
        placed = [order for order in ORDERLY if order in told]
        assert told == placed, f"{', '.join(placed)} were placed in this order, but their events came in the order {', '.join(told)}, expected the oldest first"


@pytest.mark.points(2)
@pytest.mark.hint(LOST)
def test_killed_without_kafka(lab):
    """When orders crashes while Kafka is out of reach, no event is lost"""
    expect_placed(place(lab, "o-0"))
    lab.sleep(1)
    with lab.fault("down", from_="orders", to="kafka"):
        for n in (1, 2):
            place(lab, f"o-{n}", timeout=2)
        lab.sleep(3)
        lab.crash("orders")
    lab.restart("orders")
    lab.wait_ready("orders")
    stored = len(lab.get(ORDERS).json()["orders"])
    lab.wait(lambda: len(parcels(lab)) >= stored, within=10, every=1)
    count = len(parcels(lab))
    assert count == stored, f"two orders were placed while Kafka was out of reach, then orders was killed and restarted; {stored} orders are stored, but 10 s later {count} were packed, expected {stored}"


@pytest.mark.points(2)
@pytest.mark.hint(REPEATS)
def test_tells_once(lab):
    """When nothing fails, there is one event for each order"""
    for n in range(3):
        expect_placed(place(lab, f"o-{n}"))
    lab.sleep(10)
    sent = len(lab.messages("kafka", TOPIC))
    assert sent == 3, f"three orders were placed and nothing failed, but 10 s later there were {sent} events in the topic, expected 3"
    lab.hint(KEY)
    for event in lab.messages("kafka", TOPIC):
        order = json.loads(event.body.text)["order"]
        assert event.key == order, f"the event of {order} has {f'the key {event.key}' if event.key else 'no key'}, expected the key {order}"


@pytest.mark.points(2)
@pytest.mark.hidden
@pytest.mark.hint(OTHERS)
def test_while_it_relays(lab):
    """Orders that arrive while the relay is sending others are packed, too"""
    with lab.fault("slow_broker", delay=30, to="kafka"):
        for n in range(20):
            expect_placed(place(lab, f"o-{n}"))
            lab.sleep(0.05)
        lab.sleep(7)
    count = len(parcels(lab))
    assert count == 20, f"twenty orders were placed while Kafka took 30 ms for each response, and 7 s later {count} were packed, expected 20"


def place(lab, order, item="teapot", timeout=10):
    return lab.request("PUT", f"{ORDERS}/{order}", json={"item": item}, timeout=timeout)


def expect_placed(response):
    assert response.status == 201, f"{response.method} {response.url} got {described(response)}, expected 201"


def parcels(lab):
    return lab.get(PARCELS).json()["parcels"]


def packed(lab, order):
    return sum(parcel["order"] == order for parcel in parcels(lab))


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
