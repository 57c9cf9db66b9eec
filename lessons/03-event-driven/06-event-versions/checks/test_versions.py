"""Three consumers of one topic. Each check starts with last year's five events, three of which are sales."""

import json
from collections import Counter

import pytest

ORDERS = "http://orders:8001/orders"
PLACED, V2 = "com.example.order.placed", "com.example.order.placed.v2"
LAST_YEAR = Counter(teapot=1, cup=1, kettle=1)

OLD_DATA = (
    f"Packing reads `order` and `item` from every `{PLACED}` event. Do not change what that type means: publish the "
    f"whole order as `{V2}`."
)
PIECES = f"Packing packs one parcel per `{PLACED}` event. Publish one for each item, as asyncapi.yaml says."
IDS = "Consumers may treat events with the same `id` as duplicates, and packing does. Every event needs its own ID."
WHOLE = f"Invoices writes one invoice per `{V2}` event. Publish one for each order, with all of its items."
ENVELOPE = "Keep the CloudEvents envelope, and the order ID as the message key. `publish` takes care of both."
TYPE = (
    "Check the exact type first, and ignore any that you do not know. Other events can have the same fields, or no "
    "data at all."
)
FIELDS = 'An unknown field does you no harm. Remove `extra="forbid"`, and Pydantic ignores it.'
TWICE = (
    f"Orders now announces every sale twice: as `{V2}`, and in the old events. Remember the orders that you have "
    "counted, and count each one only once."
)
BOTH = f"Some orders exist only as `{PLACED}`, and others only as `{V2}`. Count both."
PIECE = "An order can contain the same item twice, and both count. Identify an order by its ID alone."
SEVERAL = (
    "An order has one old event per item, all with the same order ID. Skip an old event only if you have counted that "
    "order's new event."
)
OLD_FIRST = f"{TWICE} Your orders service publishes the old events first. Does sales expect the new one first?"
UNSENT = (
    "A 201 promises that the order will be packed and invoiced. Wait until Kafka has confirmed every event, and if it "
    "does not, let the request fail."
)
MIXED = "Events of different orders can be interleaved. Remember every order you have counted, not just the last."


@pytest.mark.points(4)
def test_old_readers(lab, draw):
    """packing, which understands only the old events, packs every item"""
    for items in baskets(draw):
        order = place(lab, items)
        lab.wait(lambda: len(packed(lab, order)) >= len(items), within=3)
        lab.sleep(0.3)
        found = packed(lab, order)
        ids = [event.get("id") for event in events(lab)]
        lab.hint(OLD_DATA if stopped(lab, "packing") else IDS if len(set(ids)) < len(ids) else PIECES)
        assert sorted(map(str, found)) == sorted(items), (
            f"the order was for {listed(items)}, and packing has packed {listed(found)}{stopped(lab, 'packing')}"
        )
    lab.hint(IDS)
    assert len(set(ids)) == len(ids), f"the topic has {len(ids)} events but only {len(set(ids))} IDs, expected one each"
    lab.hint(OLD_DATA)
    for event in events(lab):
        assert event["type"] != PLACED or isinstance(event["data"].get("item"), str), (
            f"a `{PLACED}` event has the data {event['data']}, expected `order` and `item`, as in asyncapi.yaml"
        )


@pytest.mark.points(3)
@pytest.mark.hint(WHOLE)
def test_new_readers(lab, draw):
    """invoices, which understands only the new events, writes one invoice per order"""
    for items in baskets(draw):
        order = place(lab, items)
        lab.wait(lambda: invoiced(lab, order), within=3)
        lab.sleep(0.3)
        found = invoiced(lab, order)
        assert len(found) == 1, (
            f"the order for {listed(items)} has {len(found)} invoices, expected 1{stopped(lab, 'invoices')}"
        )
        assert sorted(found[0]) == sorted(items), (
            f"the order was for {listed(items)}, but its invoice lists {listed(found[0])}"
        )
    lab.hint(ENVELOPE)
    for message, event in zip(lab.messages("kafka", "orders"), events(lab)):
        missing = sorted({"specversion", "id", "source", "type", "data"} - set(event))
        assert not missing, f"a `{event.get('type')}` event lacks {listed(missing)}, expected a complete envelope"
        assert event["specversion"] == "1.0", (
            f"an event has the specversion {event['specversion']}, expected 1.0, which is the version of CloudEvents"
        )
        order = event["data"].get("order")
        assert message.key == order, f"an event for {order} has the key {message.key}, expected {order}"
    # From here on only the topic matters, and without the consumers' polling a long outage is quick to simulate.
    for reader in ("packing", "invoices", "sales"):
        lab.crash(reader)
    before, until = len(events(lab)), lab.now + 130
    # aiokafka gives up on each attempt after 40 s.
    with lab.fault("timeout", direction="upstream", from_="orders", to="kafka"):
        response = lab.post(ORDERS, json={"items": ["kettle"]}, timeout=130)
        lab.sleep(max(0, until - lab.now))
    # A connection that has lost bytes cannot recover.
    lab.arm("down", from_="orders", to="kafka").clear()
    lab.hint(UNSENT)
    assert not response.ok or lab.wait(lambda: len(events(lab)) >= before + 2, within=60, every=2), (
        f"Kafka did not respond for 130 s, and POST /orders got {response.status}, but a minute later the order's "
        "events were not in the topic, expected an error or both events"
    )


@pytest.mark.points(4)
def test_old_events(lab, draw):
    """sales counts last year's sales, and ignores what it does not know"""
    lab.wait(lambda: sold(lab) == LAST_YEAR, within=3)
    lab.hint(TYPE if stopped(lab, "sales") or sold(lab) else BOTH)
    expect_sold(lab, LAST_YEAR, "last year, a teapot, a cup and a kettle were sold, and two of them were shipped")
    field = draw.word()
    publish(lab, PLACED, {"order": draw.id("o-"), "item": "cup", field: "blue"})
    lab.hint(FIELDS)
    expect_sold(lab, LAST_YEAR + Counter(cup=1), f"another old event sold a cup, and had the unknown field `{field}`")
    subject, last = draw.word(), draw.id("o-")
    publish(lab, f"com.example.shop.{draw.word()}")
    publish(lab, f"{PLACED}.v{draw.integer(3, 9)}", {"basket": {"cup": 2}})
    publish(lab, f"{PLACED}.v{draw.integer(20, 29)}", {"order": "o-110", "item": "kettle", "items": ["kettle"]})
    publish(lab, f"com.example.{subject}.placed", {"order": "o-111", "item": "kettle"})
    publish(lab, f"com.example.{subject}.placed.v2", {"order": "o-112", "items": ["kettle"]})
    publish(lab, f"com.example.order.{draw.word()}.v2", {"order": last, "items": ["cup"]})
    publish(lab, "com.example.shop.notice", "Closed on Sunday")
    publish(lab, PLACED, {"order": last, "item": "cup"})
    lab.hint(TYPE)
    when = "seven events of unknown types arrived, one of them without data, and then an old event sold a cup"
    expect_sold(lab, LAST_YEAR + Counter(cup=2), when)


@pytest.mark.points(4)
def test_both_versions(lab, draw):
    """sales counts each new order once, even when it rereads the whole topic"""
    once, twice, single = draw.shuffled([*draw.sample(LAST_YEAR, 2), draw.word()])
    place(lab, [once, twice, twice])
    place(lab, [single])
    expected = LAST_YEAR + Counter([once, twice, twice, single])
    what = (
        f"a teapot, a cup and a kettle were sold last year; then came an order for a {once} and two {twice}s, and one "
        f"for a {single}"
    )
    expect_once(lab, expected, twice, what)
    lab.crash("sales")
    lab.restart("sales")
    lab.wait_ready("sales")
    expect_once(lab, expected, twice, f"{what}; then sales restarted and reread the topic")
    before = sold(lab)
    lab.burst(ORDERS, times=6, method="POST", json={"items": [once, twice]})
    lab.hint(MIXED)
    when = f"sales had counted {counted(before)}; then six customers each ordered a {once} and a {twice} at once"
    expect_sold(lab, before + Counter([once, twice] * 6), when)


@pytest.mark.points(3)
@pytest.mark.hint(BOTH)
def test_next_year(lab, draw):
    """sales counts orders that exist in only one version"""
    cups = draw.integer(2, 9)
    publish(lab, V2, {"order": draw.id("o-"), "items": draw.shuffled(["teapot"] + ["cup"] * cups), draw.word(): "yes"})
    for _ in range(2):
        publish(lab, V2, {"order": draw.id("o-"), "items": ["cup"]})
    expected = LAST_YEAR + Counter(teapot=1, cup=cups + 2)
    when = f"one of each item was sold last year, then a teapot and {cups + 2} cups, only as `{V2}`"
    expect_sold(lab, expected, when)
    twice, once = draw.word(), draw.word()
    publish(lab, PLACED, {"order": draw.id("o-"), "item": twice})
    expected += Counter([twice])
    lab.hint(f"{BOTH} Decide order by order: an old instance of orders may still be running beside a new one.")
    expect_sold(lab, expected, f"after some new events, a {twice} was sold only as `{PLACED}`")
    large, small = draw.id("o-"), draw.id("o-")
    for order, item in ((large, twice), (large, twice), (small, once), (large, once)):
        publish(lab, PLACED, {"order": order, "item": item})
    lab.hint(f"{SEVERAL} {PIECE}")
    when = f"then an order for two {twice}s and a {once}, and another for a {once}, arrived only as `{PLACED}`"
    expect_sold(lab, expected + Counter({twice: 2, once: 2}), f"sales had counted {counted(expected)}; {when}")
    # In test_both_versions, orders with these IDs come in both versions.
    before = sold(lab)
    old, new = (f"o-{number}" for number in draw.sample(range(201, 209), 2))
    publish(lab, PLACED, {"order": old, "item": "kettle"})
    publish(lab, V2, {"order": new, "items": ["teapot"]})
    lab.hint("An order's ID does not say which versions it comes in. Remember the orders that you have counted.")
    when = f"then {old} sold a kettle only as `{PLACED}`, and {new} a teapot only as `{V2}`"
    expect_sold(lab, before + Counter(kettle=1, teapot=1), f"sales had counted {counted(before)}; {when}")


def baskets(draw):
    """An order with the same item twice, an order for a single item, and a long one."""
    once, twice, single = draw.shuffled([*draw.sample(LAST_YEAR, 2), draw.word()])
    return [once, twice, twice], [single], [twice, once] * draw.integer(6, 7)


def place(lab, items):
    """Place an order, and return its ID."""
    response = lab.post(ORDERS, json={"items": items})
    lab.hint("If orders raised an exception, its log has the traceback.", when=response.status == 500)
    assert response.status == 201, f"POST /orders got {response.summary}, expected 201"
    lab.hint("Keep the response of `POST /orders` as it was.")
    body = response.json()
    assert isinstance(body, dict) and "order" in body and body.get("items") == items, (
        f"POST /orders returned {response.text[:200]}, expected `order` and `items`, as before"
    )
    return body["order"]


def publish(lab, kind, data=None):
    """Publish an event as another version of orders would, with an optional attribute in its envelope."""
    number = len(lab.messages("kafka", "orders")) + 1
    event = {"specversion": "1.0", "id": f"by-hand-{number}", "source": "/orders", "type": kind, "subject": "shop"}
    if data is not None:
        event["data"] = data
    key = data.get("order", "shop") if isinstance(data, dict) else "shop"
    lab.publish("kafka", "orders", json=event, key=key, headers={"content-type": "application/cloudevents+json"})
    # The next event must not overtake this one.
    lab.sleep(0.01)


def events(lab):
    return [json.loads(message.body.text) for message in lab.messages("kafka", "orders")]


def packed(lab, order):
    parcels = lab.get("http://packing:8002/parcels").json()["parcels"]
    return [parcel["item"] for parcel in parcels if parcel["order"] == order]


def invoiced(lab, order):
    invoices = lab.get("http://invoices:8003/invoices").json()["invoices"]
    return [invoice["items"] for invoice in invoices if invoice["order"] == order]


def sold(lab):
    response = lab.get("http://sales:8004/sold")
    assert response.status == 200, f"GET /sold got {response.summary}, expected 200"
    return Counter(response.json())


def expect_once(lab, expected, twice, when):
    """`twice` is the item of which one order has two."""
    lab.wait(lambda: sold(lab) == expected, within=3)
    lab.sleep(0.3)
    found = sold(lab)
    if found > expected:
        lab.hint(OLD_FIRST if events(lab)[-1]["type"] == V2 else TWICE)
    else:
        missing = expected - found
        lab.hint(PIECE if missing == {twice: 1} else SEVERAL if missing == {twice: 2} else BOTH)
    expect_sold(lab, expected, when)


def expect_sold(lab, expected, when):
    lab.wait(lambda: sold(lab) == expected, within=3)
    lab.sleep(0.3)
    found = sold(lab)
    if "extra_forbidden" in lab.logs("sales"):
        lab.hint(FIELDS)
    assert found == expected, (
        f"{when}: sales has counted {counted(found)}, expected {counted(expected)}{stopped(lab, 'sales')}"
    )


def stopped(lab, reader):
    """What a consumer logged when it stopped, as a sentence to append to a message."""
    lines = [line for line in lab.logs(reader).splitlines() if "cannot read" in line]
    return f". Its log says: {lines[-1][:300]}" if lines else ""


def counted(pieces):
    return ", ".join(f"{number} {item}" for item, number in sorted(pieces.items())) or "nothing"


def listed(items):
    return ", ".join(map(str, items)) or "nothing"
