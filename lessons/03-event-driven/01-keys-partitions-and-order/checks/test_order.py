"""What the board shows, even on a bad network. Each check starts with a fresh cluster and an empty topic."""

import json
from urllib.parse import quote

import pytest

ORDERS = "http://orders:8001/orders"
BOARD = "http://board:8003/orders"
TOPIC = "orders"
LIFE = ["placed", "paid", "shipped"]
FAR = {"latency": 300, "jitter": 300, "from_": "tracking-1", "to": "board"}

KEY = (
    "One order's events are spread over several partitions, which are read independently. Give each event a key that "
    "is the same for all events of its order and differs between orders: `send_and_wait(TOPIC, value, key=...)`. The "
    "key must be bytes."
)
HASH = (
    "Python's `hash()` of a string differs in each process, unless PYTHONHASHSEED is set. Pass the order ID as the "
    "key, and leave the hashing to the client."
)
WAIT = (
    "The events were in one partition and in the right order, but tracking reordered them: several updates were in "
    "flight at once, and concurrent requests can overtake each other. Await each update before reading the next "
    "message."
)
PATIENT = (
    "Tracking stopped waiting for a slow update and sent the next one. The slow update was still in flight, so it "
    "arrived last. Wait until the board has responded."
)
NO_KEY = (
    "Pass the order ID as the key, and let the client choose the partition: `send_and_wait(TOPIC, value, key=...)`. "
    "Computing the partition yourself ties your code to the number of partitions."
)
ONE_KEY = (
    "Only the events of a single order need to stay in sequence. With one key (or one partition) for everything, there "
    "is a single queue, and the second consumer sits idle. Use the order ID as the key, and three partitions."
)
GROUP = (
    "Consumers share a topic only if they belong to the same group, so give them all the same `group_id`. Every group "
    "receives every message, and so does every consumer that claims all partitions with `assign`."
)
ASSIGN = (
    "If a consumer chooses its own partitions with `assign`, nobody takes them over. Pass the topic and a `group_id` "
    "to the consumer instead: the group then reassigns the partitions whenever a member joins or leaves."
)
EVERY_EVENT = "Some updates never reached the board. Publish every event, and pass each one on."
STORED = "Each change must still get a 201. A key must be bytes, and the log of orders shows any exception."
PROGRESS = (
    "The surviving consumer did not know how far the other had read. Keep one `group_id` for both, and leave "
    "`enable_auto_commit` on, so that the group records its progress every few seconds."
)


@pytest.mark.points(2)
@pytest.mark.hint("Each event must reach the board exactly once.")
def test_shows_every_order(lab):
    """Five orders reach the board"""
    place(lab, 5)
    for order, statuses in wait_for_board(lab, 5).items():
        assert sorted(statuses) == sorted(LIFE), (
            f"{order} was placed, paid and shipped, but the board received {listed(statuses)}, expected each once"
        )


@pytest.mark.points(5)
def test_keeps_the_order(lab, draw):
    """No order goes backwards when a consumer has a slow link to the board"""
    far = lab.arm("latency", **FAR)
    place(lab, 12)
    told = wait_for_board(lab, 12)
    wrong = next((order for order in told if told[order] != LIFE), None)
    if wrong is not None:
        lab.hint(why(lab, wrong, told[wrong]))
    assert wrong is None, (
        f"{wrong} was placed, paid and shipped, but the board received {listed(told[wrong])}, in that order"
        f"{where(lab, wrong)}"
    )
    far.clear()
    # The board closes a connection after 5 idle seconds. That must not happen while an update is being delayed.
    lab.sleep(3)
    number = draw.integer(12, 99_999)
    # Only the first update is slow, and it stays within HTTPX2's 5 s timeout.
    with lab.fault("http_delay", fixedDelay=3000, to="board"):
        place(lab, 1, first=number)
        lab.sleep(0.5)
    lab.sleep(4)
    statuses = lab.get(f"{BOARD}/o-{number}").json().get("told", [])
    lab.hint(PATIENT if set(statuses) == set(LIFE) else EVERY_EVENT)
    assert statuses == LIFE, (
        f"the first update for o-{number} took 3 s, and the board received {listed(statuses)}, "
        f"expected {listed(LIFE)}"
    )


@pytest.mark.points(3)
@pytest.mark.hint(ONE_KEY)
def test_shares_the_work(lab):
    """The consumers share the work, and nothing is done twice"""
    # The first consumer learns of the second with its next heartbeat, at most 3 s later.
    lab.sleep(5)
    place(lab, 30)
    wait_for_board(lab, 30)
    done = {name: len(updates(lab, name)) for name in ("tracking-1", "tracking-2")}
    split = " and ".join(f"{count} from {name}" for name, count in done.items())
    if sum(done.values()) > 90:
        lab.hint(GROUP)
    elif sum(done.values()) < 90:
        lab.hint(EVERY_EVENT)
    assert sum(done.values()) == 90, f"thirty orders made 90 events, but the board received {split}, expected 90 in all"
    assert min(done.values()) > 0, f"90 events were published, and the board received {split}, expected some from each"


@pytest.mark.points(2)
@pytest.mark.hint(STORED)
def test_after_a_restart(lab, draw):
    """An order stays in its partition when orders restarts"""
    names = [draw.id("o-") for _ in range(10)] + [f"web-{draw.word()}", draw.word().upper(), draw.id("café-")]
    for order in names:
        expect_stored(lab.put(f"{ORDERS}/{quote(order)}"))
    lab.stop("orders")
    lab.restart("orders")
    lab.wait_ready("orders")
    for order in reversed(names):
        expect_stored(lab.post(f"{ORDERS}/{quote(order)}/payment"))
        expect_stored(lab.post(f"{ORDERS}/{quote(order)}/parcel"))
    # Every Python process in the lab hashes strings alike, so look for what would go wrong on a real machine.
    lab.hint(HASH)
    chosen = [partitions(lab, order)[:1] for order in names]
    keys = [event.key for order in names for event in events_of(lab, order)[:1]]
    for hashes in ([hash(order) for order in names], [abs(hash(order)) for order in names]):
        assert chosen != [[number % 3] for number in hashes], (
            "each order's partition comes from Python's `hash()`, expected one that survives a real restart"
        )
        shortened = [[str(number % limit) for number in hashes] for limit in (3, 10, 100, 1000, 2**32)]
        assert keys not in [[str(number) for number in hashes], *shortened], (
            "each order's key comes from Python's `hash()`, expected one that survives a restart on a real machine"
        )
    lab.hint(f"{KEY} {HASH}")
    for order in names:
        used = partitions(lab, order)
        assert len(used) == 3 and len(set(used)) == 1, (
            f"{order} was placed, then orders restarted, and {order} was paid and shipped{where(lab, order)}, "
            "expected all three in the same partition"
        )
    lab.hint(STORED)
    for order in names[:4]:
        expect_stored(lab.post(f"{ORDERS}/{order}/express"))
    for order in names:
        used = {event.key for event in events_of(lab, order)}
        lab.hint(NO_KEY)
        assert all(used), "orders published events without a key, expected a key on every event"
        lab.hint(KEY)
        assert len(used) == 1, f"the events of {order} have the keys {listed(sorted(used))}, expected one per order"
        assert len(set(partitions(lab, order))) == 1, (
            f"{order} was also sent as an express order{where(lab, order)}, expected all in the same partition"
        )


@pytest.mark.points(3)
@pytest.mark.hint(ASSIGN)
def test_when_a_consumer_dies(lab):
    """When a consumer crashes, the other one takes over where it left off"""
    place(lab, 6)
    before = wait_for_board(lab, 6)
    # By now the group has committed its offsets, which aiokafka does every 5 s.
    lab.sleep(6)
    lab.crash("tracking-2")
    place(lab, 6, first=6)
    # Kafka removes a member that stays silent for its session timeout: 10 s by default in aiokafka.
    told = wait_for_board(lab, 12, quiet=20)
    lost = [order for order in told if set(told[order]) != set(LIFE)]
    assert not lost, (
        f"tracking-2 crashed, and 20 s later the board is still missing updates for {listed(lost)}, "
        "expected tracking-1 to take over"
    )
    lab.hint(PROGRESS)
    again = [order for order in before if told[order] != before[order]]
    assert not again, (
        f"{listed(again)} had reached the board 9 s before tracking-2 crashed, and were then sent to it again, "
        "expected tracking-1 to continue where tracking-2 left off"
    )


def place(lab, count, first=0):
    """Send express orders: each is placed, paid and shipped in one request."""
    for n in range(first, first + count):
        response = lab.post(f"{ORDERS}/o-{n}/express")
        lab.hint(STORED, when=response.status != 201)
        expect_stored(response)


def expect_stored(response):
    assert response.status == 201, f"{response.method} {response.url} got {response.summary}, expected 201"


def wait_for_board(lab, orders, quiet=4):
    """Return what the board received for each order, once it has everything or nothing arrives for `quiet` seconds."""
    count = -1
    while count < len(updates(lab, "tracking")) < len(LIFE) * orders:
        count = len(updates(lab, "tracking"))
        lab.wait(lambda: len(updates(lab, "tracking")) > count, quiet, every=1)
    # A duplicate may still be in flight.
    lab.sleep(3)
    told = {order["id"]: order["told"] for order in lab.get(BOARD).json()["orders"]}
    return {f"o-{n}": told.get(f"o-{n}", []) for n in range(orders)}


def updates(lab, tracking):
    """The updates that the board received from one instance of tracking, or from both."""
    return lab.events("http.request", from_=tracking, to="board")


def events_of(lab, order):
    return [event for event in lab.messages("kafka", TOPIC) if json.loads(event.body.text)["order"] == order]


def partitions(lab, order):
    return [event.partition for event in events_of(lab, order)]


def where(lab, order):
    places = [
        f"{json.loads(event.body.text)['status']} in partition {event.partition} at offset {event.offset}"
        for event in events_of(lab, order)
    ]
    return f". The topic has {listed(places)}"


def why(lab, order, told):
    if len(told) > len(LIFE):
        return GROUP
    if len(told) < len(LIFE):
        return EVERY_EVENT
    return KEY if len(set(partitions(lab, order))) > 1 else WAIT


def listed(words):
    return ", ".join(words) or "nothing"
