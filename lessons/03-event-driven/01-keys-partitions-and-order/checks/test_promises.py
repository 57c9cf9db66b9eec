"""What must hold in every check, and the traffic that tries to break it."""

import json
from collections import Counter, defaultdict
from urllib.parse import quote

import pytest
from test_order import BOARD, KEY, LIFE, ORDERS, TOPIC, listed, place

STATUSES = {"": ["placed"], "payment": ["paid"], "parcel": ["shipped"], "express": LIFE}
BEFORE_THE_KEY = ["test_shows_every_order", "test_shares_the_work", "test_when_a_consumer_dies"]


@pytest.mark.promise(within=1)
@pytest.mark.hint("Publish one event for each change, with the order ID exactly as it was given.")
def publishes_each_change(history, lab):
    """Every change is accepted, and published once"""
    expected = Counter()
    for request in history.requests("PUT|POST /orders/*", to="orders"):
        assert request.status == 201, f"{request} got {request.summary}, expected 201"
        expected.update((request.segments[1], status) for status in STATUSES["".join(request.segments[2:])])
    found = Counter((order, status_of(event)) for order, events in by_order(history).items() for event in events)
    for key in expected | found:
        assert found[key] == expected[key], f"{key} is in the topic {found[key]} times, expected {expected[key]}"


@pytest.mark.promise(except_in=BEFORE_THE_KEY)
@pytest.mark.hint(KEY)
def one_partition_for_each_order(history):
    """An order's events share a key and a partition"""
    for order, events in by_order(history).items():
        places = sorted({f"the key {event.key} in partition {event.partition}" for event in events})
        assert len(places) == 1, f"the events of {order} have {listed(places)}, expected one key and one partition"


@pytest.mark.promise(within=30, except_in=[*BEFORE_THE_KEY, "test_after_a_restart"])
@pytest.mark.hint("Send every event to the board once, and await the response before you read the next message.")
def board_follows_the_topic(history, lab):
    """The board receives each order's statuses in the sequence in which they were published"""
    board = {order["id"]: order["told"] for order in lab.get(BOARD).json()["orders"]}
    for order, events in by_order(history).items():
        told, published = board.get(order, []), [status_of(event) for event in events]
        # A status that was published twice may be passed on only once.
        is_in_order = list(dict.fromkeys(told)) == list(dict.fromkeys(published))
        assert is_in_order and Counter(told) <= Counter(published), (
            f"the board received {listed(told)} for {order}, expected {listed(published)}"
        )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(start)
    traffic.route(step_by_step)
    traffic.route(lambda turn: ("POST", f"{url_of(turn)}/express"))
    traffic.fault("the board slowed down", "latency", latency=200, jitter=200, from_="tracking", to="board", for_=2)
    if limit := traffic.find_limit("tracking", most=100):
        traffic.trouble(f"{limit + 5} orders waited for a slow board", lambda lab: backlog(lab, limit + 5))
    traffic.run(rounds=1, vary=False)


def start(lab):
    """Lets the two consumers divide the partitions, and then sends an order that is paid on delivery."""
    lab.sleep(5)
    lab.put(f"{ORDERS}/0")
    lab.post(f"{ORDERS}/0/parcel")
    lab.post(f"{ORDERS}/0/payment")


def backlog(lab, count):
    with lab.fault("http_delay", fixedDelay=2900, to="board"):
        place(lab, count)
    yield


def step_by_step(turn):
    """an order with its payment and parcel"""
    url = url_of(turn)
    turn.lab.put(url)
    turn.lab.post(f"{url}/payment")
    turn.lab.post(f"{url}/parcel")


def url_of(turn):
    prefixes = ["", "O-", "茶-", "web shop:", "long-" * 12]
    return f"{ORDERS}/{quote(prefixes[turn.number % len(prefixes)])}{turn.id()}"


def by_order(history):
    events = defaultdict(list)
    for event in history.messages("kafka", TOPIC):
        events[json.loads(event.body.text)["order"]].append(event)
    return events


def status_of(event):
    return json.loads(event.body.text)["status"]
