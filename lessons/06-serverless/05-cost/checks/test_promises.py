"""What must hold in every check, and the traffic that tries to break it."""

import json
from collections import Counter
from contextlib import suppress

import pytest
from test_cost import EMPTY, ISOLATE, RECORDS, REPORT, UNSENT, emails, expect_kept, place

FIELDS = ("email", "item")
ITEMS = ["0", " Cup ", "null", "{item} %s", "🫖", "cup " * 30]
MALFORMED = ["{}", "[]", "true", '"item email"', '{"Item": "cup", "Email": "mia"}', '[{"item": "cup", "email": "mia"}]']


@pytest.mark.promise(within=900)
@pytest.mark.hint(f"{RECORDS} {UNSENT}")
def one_email_for_each_order(history, lab):
    """Every valid order gets exactly one email, and leaves the queue"""
    deleted, wanted = deleted_in(history), Counter()
    for message in history.messages("aws", "orders"):
        if order := order_in(message):
            wanted[order["email"], order["item"]] += 1
            assert message.message in deleted, f"the order {order} is still in a queue, expected it to be deleted"
    sent = [email for _, email in emails(lab)]
    for (customer, item), expected in wanted.items():
        count = sum(email.get("to") == customer and item in str(email.get("text")) for email in sent)
        assert count == expected, f"{customer} received {count} emails about {item!r}, expected {expected}"
    assert len(sent) == wanted.total(), f"the mail server sent {len(sent)} emails, expected {wanted.total()}"


# These two need no time of their own, but must wait until the orders have been handled.
@pytest.mark.promise(within=0)
@pytest.mark.hint(ISOLATE)
def delays_no_valid_order(history, lab):
    """While the mail server is healthy, no valid order waits for a retry"""
    deliveries = Counter(one.message for one in history.events("bus.deliver", process="aws"))
    for message in history.messages("aws", "orders"):
        if (order := order_in(message)) and all(fault.end < message.t for fault in history.faults):
            count = deliveries[message.message]
            assert count <= 1, f"the order {order} was delivered {count} times, expected once"


@pytest.mark.promise(within=0)
@pytest.mark.hint(REPORT)
def keeps_malformed_orders(history, lab):
    """A malformed order is never deleted"""
    expect_kept(lab, *(message.body.text for message in history.messages("aws", "orders") if not order_in(message)))


@pytest.mark.promise
@pytest.mark.hint(EMPTY)
def sends_no_empty_list(history):
    """Every call to the mail server carries an email"""
    for call in history.requests(from_="mails", to="mailserver"):
        assert call.request_json != [], "mails sent the mail server an empty list, expected no call"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def valid(turn):
        """an order"""
        email = turn.choice(["Mia{}@Example.com", "zoë{}@example.com", "desk-{}"]).format(turn.number)
        extra = turn.choice([{}, {"id": "b-1"}, {"to": "nobody", "text": None}])
        turn.lab.publish("aws", "orders", json={"email": email, "item": turn.choice(ITEMS), **extra})

    def malformed(turn):
        """a malformed order"""
        turn.lab.publish("aws", "orders", turn.choice(MALFORMED))

    traffic.route(valid)
    traffic.route(malformed)
    traffic.crowd(35, routes=[valid])
    traffic.outage("mails", to="mailserver", ways=[404, "silent"], for_=70)
    if limit := traffic.find_limit("mails", above=1, most=100):
        traffic.trouble("the mail server rejected half of the calls in a rush", lambda lab: rushes(lab, limit + 1))
    traffic.run(rounds=8)


def rushes(lab, size):
    """A batch that is cut short loses emails, and one that is sent in parts may repeat some."""
    with lab.fault("http_abort", httpStatus=503, percentage=50, from_="mails", to="mailserver"):
        for rush in range(4):
            place(lab, [(f"{rush}-{number}", "cup") for number in range(size)])
            lab.sleep(65)
        yield


def order_in(message):
    """Returns the order in a message, or None if it is malformed."""
    with suppress(ValueError):
        order = json.loads(message.body.text)
        if isinstance(order, dict) and order.keys() >= set(FIELDS):
            return order
    return None


def deleted_in(history):
    return {ack.message for ack in history.events("bus.ack", process="aws") if ack.outcome == "ack"}
