"""What must hold in every check, and the traffic that tries to break it."""

import json
from collections import Counter
from contextlib import suppress

import pytest
from test_parcels import BOTH, DONE, EACH, INVALID, NO_DEFAULTS, TRANSIENT, expect_parcels, moved, send

FIELDS = ("id", "customer", "item")
VALUES = ["0", " ", "null", "1.50", 'a"\\\n', "🫖", "cup " * 100]


@pytest.mark.promise(within=900, except_in=["test_table_fails"])
@pytest.mark.hint(f"{EACH} {TRANSIENT}")
def one_parcel_for_each_order(history, lab):
    """Every valid order leaves the queue, and has one parcel however often it arrived"""
    deleted, orders = deleted_in(history), {}
    for message in history.messages("aws", "orders"):
        if order := order_in(message):
            orders[order["id"]] = order
            assert message.message in deleted, f"order {order['id']} is still in a queue, expected it to be deleted"
    expect_parcels(lab, "every valid order has left the queue", *orders.values())


# These two need no time of their own, but must wait until the orders have been handled.
@pytest.mark.promise(within=0)
@pytest.mark.hint(f"{INVALID} {DONE}")
def retries_no_valid_order(history, lab):
    """Without a fault, a valid order is delivered only once"""
    deliveries = Counter(one.message for one in history.events("bus.deliver", process="aws"))
    for message in history.messages("aws", "orders"):
        if (order := order_in(message)) and all(fault.end < message.t for fault in history.faults):
            count = deliveries[message.message]
            assert count <= 1, f"a message with order {order['id']} was delivered {count} times, expected once"


@pytest.mark.promise(within=0)
@pytest.mark.hint(f"{BOTH} {NO_DEFAULTS}")
def keeps_malformed_messages(history, lab):
    """A malformed message is never deleted, even if its ID already has a parcel"""
    deleted = deleted_in(history)
    for message in history.messages("aws", "orders"):
        if message.message in deleted and not order_in(message):
            text = message.body.text
            assert moved(lab, text), f"the malformed message `{text[:200]}` was deleted, expected it to stay in a queue"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def new(turn):
        """a new order"""
        extra = turn.choice([{}, {"note": None}, {"price": {"euros": 1.5}}])
        send(turn.lab, numbered(turn.number + 2) | extra)

    def repeated(turn):
        """a copy of an order"""
        send(turn.lab, numbered(turn.integer(0, 1)))

    def malformed(turn):
        """an order with a missing field"""
        missing = turn.choice(FIELDS)
        send(turn.lab, {name: value for name, value in numbered(0).items() if name != missing})

    for route in (new, repeated, malformed):
        traffic.route(route)
    scope = {"from_": "Packer", "to": "aws", "for_": 20}
    traffic.fault("DynamoDB rejected half of the calls", "http_abort", httpStatus=400, percentage=50, **scope)
    traffic.run()


def numbered(number):
    return {"id": f"b-{number}", "customer": VALUES[number % 5], "item": VALUES[number % len(VALUES)]}


def order_in(message):
    """Returns the order in a message, or None if it is malformed."""
    with suppress(ValueError):
        order = json.loads(message.body.text)
        if isinstance(order, dict) and order.keys() >= set(FIELDS):
            return order
    return None


def deleted_in(history):
    return {ack.message for ack in history.events("bus.ack", process="aws") if ack.outcome == "ack"}
