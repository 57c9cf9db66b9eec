"""What must hold in every check, and the traffic that tries to break it."""

import json
from collections import Counter, defaultdict

import pytest
from test_versions import (
    BOTH, ENVELOPE, IDS, ORDERS, PLACED, TYPE, UNSENT, V2, counted, events, publish, sold, stopped,
)  # fmt: skip

ITEMS = ["cup", "Cup", "tea, green", ' 12" plate', "théière", ""]


@pytest.mark.promise(except_in=["test_old_readers", "test_new_readers"])
@pytest.mark.hint("Publish both versions with the order ID as their key, and respond only once Kafka has them all.")
def publishes_both_versions(history):
    """Before its 201, an order is published as one new event, and one old event for each item"""
    published = defaultdict(list)
    for message, event in own_events(history):
        published[message.key, event["type"]].append((message.t, event["data"]))
    for post in (one for one in history.requests("POST /orders") if not one.faults()):
        assert post.status == 201, f"{post} with {post.request_text} got {post.summary}, expected 201"
        order, items = post.json()["order"], sorted(post.request_json["items"])
        new = [sorted(data.get("items", [])) for t, data in published[order, V2] if t <= post.ended]
        old = sorted(str(data.get("item")) for t, data in published[order, PLACED] if t <= post.ended)
        assert old == items, f"when {order} got its 201, its old events had the items {old}, expected {items}"
        assert new == [items], f"when {order} got its 201, its new events had the items {new}, expected {[items]}"


@pytest.mark.promise
@pytest.mark.hint(f"{ENVELOPE} {IDS}")
def events_are_identified(history):
    """Every event has its own ID, and the order ID as its key"""
    seen = set()
    for message, event in own_events(history):
        order = event["data"].get("order")
        assert message.key == order, f"an event for {order} has the key {message.key}, expected {order}"
        assert event["id"] not in seen, f"two events have the ID {event['id']}, expected one ID each"
        seen.add(event["id"])


@pytest.mark.promise(within=3, except_in=["test_old_readers", "test_new_readers"])
@pytest.mark.hint(f"{BOTH} {TYPE}")
def counts_each_item_once(history, lab):
    """Sales counts every item sold exactly once"""
    old, new = defaultdict(list), {}
    for event in events(history):
        if event["type"] == PLACED:
            old[event["data"]["order"]].append(event["data"]["item"])
        elif event["type"] == V2:
            new[event["data"]["order"]] = event["data"]["items"]
    found, expected = sold(lab), Counter(item for items in (old | new).values() for item in items)
    assert found == expected, f"sales has counted {counted(found)}, expected {counted(expected)}{stopped(lab, 'sales')}"


@pytest.mark.points(1)
def test_promises(traffic, lab):
    """The promises hold in generated traffic"""
    place = traffic.route(lambda turn: ("POST", ORDERS, {"items": basket(turn)}))
    traffic.route(other_events)
    if limit := traffic.find_limit("readers/sales.py", above=5, most=128):
        traffic.crowd(limit + 5, routes=[place])
    if size := traffic.find_limit("orders", most=100):
        traffic.setup(lambda lab: lab.post(ORDERS, json={"items": ["cup"] * (size + 1)}))
    traffic.run(rounds=1, vary=False)
    expect_no_partial_success(lab)


def expect_no_partial_success(lab):
    for reader in ("packing", "invoices", "sales"):
        lab.crash(reader)
    before = len(events(lab))
    slow = {"latency": 500, "direction": "downstream", "from_": "orders", "to": "kafka"}
    # Kafka freezes while its first confirmation is on the way.
    with lab.fault("latency", **slow), lab.fault("hang", to="kafka", after=250):
        response = lab.post(ORDERS, json={"items": ["cup", "kettle"]}, timeout=130)
        count = len(events(lab)) - before
    lab.hint(UNSENT)
    assert not response.ok or count >= 3, (
        f"Kafka froze after {count} of an order's 3 events, and the order got {response.status}, expected an error"
    )


def basket(turn):
    return [turn.choice(ITEMS) for _ in range(turn.integer(1, 4))]


def other_events(turn):
    """a mixture of old, new and unknown events"""
    number = len(turn.lab.messages("kafka", "orders"))
    old, new = f"web-{number}", f"WEB-{number}"
    unknown = turn.choice([f"{PLACED}.v1", f"{V2}.draft", V2.upper(), f"test.{PLACED}"])
    publish(turn.lab, unknown, turn.choice([[], {"order": old, "item": "cup", "items": ["cup"]}]))
    publish(turn.lab, V2, {"order": new, "items": basket(turn), "item": "card", "gift": {"wrapped": None}})
    publish(turn.lab, PLACED, {"order": old, "item": turn.choice(ITEMS), "price": 12})


def own_events(history):
    return [(message, json.loads(message.body.text)) for message in history.events("bus.produce", from_="orders")]
