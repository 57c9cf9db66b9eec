"""What has reached Kafka and the mail provider."""

import json

from audience import CARD, buy, expect_fields, listed
from money import PAY, expect_status

MAIL = "http://mail:9002"
TOPIC = "paid-orders"
# Seconds until the tickets are sent: on a good day, and after a failure has ended.
PROMPTLY = 15
CATCH_UP = 60

PUBLISH = "Publish each paid order to `paid-orders`, as contract/paid-orders.yaml describes it."
CONSUME = "Read `paid-orders` in a consumer group, from the earliest offset, and send `POST /emails` for each order."
DUPLICATE = "Messages and calls get repeated. Send the mail provider an `Idempotency-Key` that depends only on the order."


def paid_order(lab, story="a customer ordered with a good card"):
    __tracebackhide__ = True
    name = buy(lab, story=story)
    if not lab.events("http.request", to="payments"):
        lab.hint(PAY)
    expect_status(lab, name, "paid", story)
    return name


def messages(lab, name):
    found = lab.messages("kafka", TOPIC)
    return [message for message in found if name == message.key or f'"{name}"' in message.body.text]


def expect_event(lab, name, story, within, customer="mia", concert="jazz", quantity=2):
    __tracebackhide__ = True
    found = lab.wait(lambda: messages(lab, name), within=within, every=1)
    assert found, f"{story}; after {within} s, {TOPIC} had no message for the order, expected one"
    lab.hint(PUBLISH)
    for message in found:
        text = message.body.text
        assert message.key == name, f"the message for order {name} had the key {message.key!r}, expected that ID"
        assert CARD not in text, f"the message was {text}, expected it without the card"
        try:
            event = json.loads(text)
        except ValueError:
            event = text
        expected = {"order": name, "customer": customer, "concert": concert, "quantity": quantity}
        expect_fields(event, expected, "the message")
    return found


def emails(lab, name):
    return [email for email in listed(lab.get(f"{MAIL}/emails"), "emails") if email["order"] == name]


def expect_tickets(lab, name, story, within):
    """Returns the only email for an order."""
    __tracebackhide__ = True
    found = lab.wait(lambda: emails(lab, name), within=within, every=1)
    assert found, f"{story}; order {name} had no email in time, expected one"
    if len(found) > 1:
        lab.hint(DUPLICATE)
    assert len(found) == 1, f"{story}; order {name} got {len(found)} emails, expected one"
    return found[0]
