"""What the board shows, even on a bad network. Each check starts with a fresh cluster and an empty topic."""

import json

import pytest

ORDERS = "http://orders:8001/orders"
BOARD = "http://board:8003/orders"
TOPIC = "orders"
LIFE = ["placed", "paid", "shipped"]
FAR = {"latency": 300, "jitter": 300, "from_": "tracking-1", "to": "board"}

KEY = (
    "The events of one order are in several partitions, and each partition is read independently, here even by two consumers. Give each event "
    "a key that is the same for all events of its order, and different for other orders: `send_and_wait(TOPIC, value, key=...)`, in bytes."
)
HASH = (
    "Python's `hash()` gives another number for the same text in each process, unless PYTHONHASHSEED is set. Leave the choice to the client: pass it the "
    "order's id as the key."
)
WAIT = (
    "The events were in one partition and in the right order, but tracking passed them on out of order: several updates were in progress at once, "
    "and the network does not keep requests in order. Await each update before you read the next message."
)
PATIENT = (
    "Tracking stopped waiting for a slow update and sent the next one. The slow update was still on its way, so it arrived last. "
    "Await each update until the board has responded."
)
NO_KEY = (
    "Pass the order's id as the key, and let the client choose the partition: `send_and_wait(TOPIC, value, key=...)`, in bytes. "
    "A partition that you work out yourself ties your code to the number of partitions."
)
ONE_KEY = (
    "Only the events of one order have to stay in order. With one key (or one partition) for everything, there is a single queue, and the second "
    "consumer has nothing to do. Use the order's id as the key, and three partitions."
)
GROUP = (
    "Consumers only share a topic if they are in the same group, so give all of them the same `group_id`. Every group receives every message, "
    "and so does every consumer that chooses all partitions with `assign`."
)
ASSIGN = (
    "If a consumer chooses its own partitions with `assign`, nobody takes them over. Pass the topic and a `group_id` to the consumer instead: "
    "the group then assigns the partitions, and does so again whenever a member joins or leaves."
)


@pytest.mark.points(2)
@pytest.mark.hint("Each event has to reach the board exactly once.")
def test_shows_every_order(lab):
    """Five orders reach the board"""
    place(lab, 5)
    told = wait_for_board(lab, 5)
    for order, statuses in told.items():
        assert sorted(statuses) == sorted(LIFE), f"{order} was placed, paid and shipped, but the board received: {', '.join(statuses) or 'nothing'}"


@pytest.mark.points(5)
def test_keeps_the_order(lab):
    """When one consumer has a slow link to the board, no order goes backwards"""
    far = lab.arm("latency", **FAR)
    place(lab, 12)
    told = wait_for_board(lab, 12)
    wrong = next((order for order in told if told[order] != LIFE), None)
    if wrong is not None:
        lab.hint(why(lab, wrong, told[wrong]))
    assert wrong is None, f"{wrong} was placed, paid and shipped, but the board received {', '.join(told[wrong])}, in this order{where(lab, wrong)}"
    far.clear()
    # The board closes a connection that was idle for 5 s. That must not happen while an update is held back.
    lab.sleep(3)
    # Only the first update is slow, and it stays below the 5 s after which HTTPX gives up.
    with lab.fault("http_delay", fixedDelay=3000, to="board"):
        place(lab, 1, first=12)
        lab.sleep(0.5)
    lab.sleep(4)
    statuses = lab.get(f"{BOARD}/o-12").json().get("told", [])
    lab.hint(PATIENT)
    assert statuses == LIFE, f"the first update of o-12 took 3 s, and the board received {', '.join(statuses) or 'nothing'}, expected {', '.join(LIFE)}"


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
    assert sum(done.values()) == 90, f"thirty orders have 90 events, but the board received {split}, expected 90 in all"
    assert min(done.values()) > 0, f"thirty orders have 90 events, and the board received {split}, expected some from each"


@pytest.mark.points(2)
@pytest.mark.hint(KEY)
def test_after_a_restart(lab):
    """An order stays in its partition when orders restarts"""
    names = [f"o-{n}" for n in range(12)]
    for order in names:
        expect_stored(lab.put(f"{ORDERS}/{order}"))
    lab.stop("orders")
    lab.restart("orders")
    lab.wait_ready("orders")
    for order in reversed(names):
        expect_stored(lab.post(f"{ORDERS}/{order}/payment"))
    # Here, every Python process hashes text alike, so the check has to look for what would go wrong elsewhere.
    lab.hint(HASH)
    assert [partitions(lab, order)[0] for order in names] != [hash(order) % 3 for order in names], (
        "each order is in the partition that Python's `hash()` gives, expected one that stays the same when orders restarts on a real machine"
    )
    keys = {event.key for event in lab.messages("kafka", TOPIC)}
    assert not keys & {str(hash(order)) for order in names}, (
        "the key of each order is what Python's `hash()` gives, expected one that stays the same when orders restarts on a real machine"
    )
    lab.hint(KEY)
    for order in names:
        before, after = partitions(lab, order)
        assert before == after, f"{order} was placed in partition {before}, then orders restarted, and {order} was paid in partition {after}, expected the same partition"
    lab.hint(NO_KEY)
    assert all(keys), "orders published events without a key, expected a key for each event"


@pytest.mark.points(3)
@pytest.mark.hint(ASSIGN)
def test_when_a_consumer_dies(lab):
    """When a consumer crashes, the other one takes over its partitions"""
    place(lab, 6)
    wait_for_board(lab, 6)
    lab.crash("tracking-2")
    place(lab, 6, first=6)
    # Kafka removes a member that is silent for its session timeout. With aiokafka that is 10 s by default.
    told = wait_for_board(lab, 12, quiet=20)
    lost = [order for order in told if "shipped" not in told[order]]
    assert not lost, f"tracking-2 crashed, and 20 s later the board does not show these orders as shipped: {', '.join(lost)}, expected tracking-1 to take over"


def place(lab, count, first=0):
    """Express orders: each is placed, paid and shipped in one request."""
    for n in range(first, first + count):
        expect_stored(lab.post(f"{ORDERS}/o-{n}/express"))


def expect_stored(response):
    assert response.status == 201, f"{response.method} {response.url} got {described(response)}, expected 201"


def wait_for_board(lab, orders, quiet=4):
    """What the board received for each order. Waits until that is everything, or nothing more comes for `quiet` seconds."""
    count = -1
    while count < len(updates(lab, "tracking")) < len(LIFE) * orders:
        count = len(updates(lab, "tracking"))
        lab.wait(lambda: len(updates(lab, "tracking")) > count, quiet, every=1)
    # If something is sent twice, it may still be on its way.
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
    places = ", ".join(f"{json.loads(event.body.text)['status']} in partition {event.partition} at offset {event.offset}" for event in events_of(lab, order))
    return f". In the topic: {places}"


def why(lab, order, told):
    if len(told) > len(LIFE):
        return GROUP
    return KEY if len(set(partitions(lab, order))) > 1 else WAIT


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
