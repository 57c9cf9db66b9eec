"""What must hold in every check, and the traffic that tries to break it."""

import json
from collections import Counter, defaultdict
from urllib.parse import quote

import pytest
from test_once import ACCOUNTS, AWAIT, CARRY_ON, EARLY, TOPIC, event, lag, owed_by, publish

PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
CUSTOMERS = ["c-1", "C-1", "Zoë O'Neil"]


@pytest.mark.promise
@pytest.mark.hint(AWAIT)
def stays_responsive(history):
    """Billing responds within 0.5 s"""
    history.assert_within(0.5, to="billing")


@pytest.mark.promise(except_in=["test_published_twice"])
@pytest.mark.hint(EARLY)
def commits_after_the_work(history):
    """A balance includes every event that has been committed"""
    commits, charges = history.events("bus.ack", process="kafka"), charges_of(history)
    for get in (one for one in history.requests("GET /accounts/{customer}") if one.ok):
        customer, owed = get.segments[1], get.json()["owed"]
        offsets = Counter({commit.partition: commit.offset for commit in commits if commit.t < get.sent})
        least = sum(amount for message, amount in charges[customer] if message.offset < offsets[message.partition])
        assert owed >= least, f"{customer} owed {owed}, expected at least {least} for the events committed by then"


@pytest.mark.promise(within=30, except_in=["test_killed_anywhere"])
@pytest.mark.hint(f"Bill each event once, and identify it by its exact `id`. {CARRY_ON}")
def bills_each_event_once(history, lab):
    """Every message is committed, and every event is billed exactly once"""
    waiting = lag(lab)
    assert waiting == 0, f"the consumer lag is still {waiting}, expected every offset to be committed"
    for customer, charges in charges_of(history).items():
        owed, expected = owed_by(lab, quote(customer)), sum(amount for _, amount in charges)
        assert owed == expected, f"{customer} owes {owed}, expected {expected}, with each event billed once"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    order = traffic.route(order_event)
    traffic.route(similar_events)
    traffic.route("GET", f"{ACCOUNTS}/c-1")
    traffic.restart("billing", routes=[order])
    # The other checks exceed any smaller limit. After five minutes of retries, billing would lose its partitions.
    if limit := traffic.find_limit("billing", above=99, most=256):
        traffic.exceed(limit, routes=[order])
        traffic.outage("billing", to="prices", ways=["refused"], for_=limit + 5, routes=[order])
    traffic.run(rounds=1)


def order_event(turn):
    """an event with a copy in another partition"""
    one = event(f"e-{turn.number}", turn.choice(CUSTOMERS), turn.choice(PRICES), turn.choice([1, 3, 1000]))
    for partition in turn.sample(range(3), 2):
        turn.lab.publish("kafka", TOPIC, json=one, key=one["order"], partition=partition)
    turn.lab.sleep(0.02)


def similar_events(turn):
    """a group of events with similar IDs"""
    for prefix, pieces in (("a", 1), ("A", 2), ("_", 0)):
        publish(turn.lab, event(f"{prefix}-{turn.number}", turn.choice(CUSTOMERS), pieces=pieces, order="o-1"))
    turn.lab.sleep(0.02)


def charges_of(history):
    """Returns, for each customer, the first message of each event with its amount."""
    charges, seen = defaultdict(list), set()
    for message in history.messages("kafka", TOPIC):
        one = json.loads(message.body.text)
        if one["id"] not in seen:
            seen.add(one["id"])
            charges[one["customer"]].append((message, PRICES[one["item"]] * one["pieces"]))
    return charges
