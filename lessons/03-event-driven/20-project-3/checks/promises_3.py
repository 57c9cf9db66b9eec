"""What must hold from milestone 3 on: an event for each paid order, and an email for each event."""

import json

import pytest
from audience import expect_fields, listed
from books import SCRIPTED, books_of, customer_of, has_lost_a_database, is_secret
from promises_2 import attempts_to_charge, calls_by_order
from tickets import CATCH_UP, CONSUME, DUPLICATE, MAIL, PUBLISH, TOPIC

# More attempts than this in one second have no pause worth the name.
FLOOD = 25
# Seconds that a consumer gets to commit an offset.
COMMITTED = 10


def messages_by_key(history):
    found = {}
    for message in history.messages("kafka", TOPIC):
        found.setdefault(message.key, []).append(message)
    return found


def event_in(message):
    try:
        event = json.loads(message.body.text)
    except ValueError:
        event = message.body.text
    expect_fields(event, {"order": message.key}, f"the message with the key {message.key!r}")
    return event


def attempts_to_mail(history):
    return calls_by_order(history, "POST /emails", "mail")


@pytest.mark.promise
@pytest.mark.hint(f"{PUBLISH} Publish no other order.")
def publishes_by_the_contract(history):
    """Each message describes an order that has been charged, without its card"""
    books, messages, attempts = books_of(history), messages_by_key(history), attempts_to_charge(history)
    for name, post in books.orders.items():
        body = post.request_json
        expected = {"customer": customer_of(post), "concert": body["concert"], "quantity": body["quantity"]}
        for message in messages.get(name, []):
            expect_fields(event := event_in(message), expected, f"the message for order {name}")
            assert not (is_secret(body["card"]) and body["card"] in str(event)), (
                f"the message was {message.body.text}, expected it without the card"
            )
            assert any(call.ok and call.sent <= message.t for call in attempts.get(name, [])), (
                f"order {name} was published before the provider had confirmed a charge, expected only paid orders"
            )


@pytest.mark.promise(within=CATCH_UP, except_in=SCRIPTED)
@pytest.mark.hint(f"{CONSUME} Give each call a timeout, and retry it. {DUPLICATE}")
def sends_all_tickets(history, lab):
    """Each paid order is published, and each order in the topic gets exactly one email"""
    if has_lost_a_database(history):
        return
    messages = messages_by_key(history)
    emails = listed(lab.get(f"{MAIL}/emails"), "emails")
    lab.assert_exactly_once(messages, [email["order"] for email in emails], what="email")
    for email in emails:
        event = event_in(messages[email["order"]][0])
        expected = {"to": event.get("customer"), "concert": event.get("concert"), "quantity": event.get("quantity")}
        expect_fields(email, expected, f"the email for {email['order']}")
    for name, order in books_of(history).stored(lab).items():
        assert order.get("status") != "paid" or name in messages, f"the paid order {name} had no message, expected one"


# With `within`, this runs after the promise above, when the consumer has caught up.
@pytest.mark.promise(within=0, except_in=SCRIPTED)
@pytest.mark.hint("Mark each published event. Pause between attempts at an email, and commit its offset afterwards.")
def repeats_only_what_it_must(history, lab):
    """Finished work is not repeated, and there is a pause between attempts at an email"""
    messages = messages_by_key(history)
    calm_until = min((fault.start for fault in history.faults), default=history.now)
    for name in books_of(history).orders:
        count = sum(message.t < calm_until for message in messages.get(name, []))
        assert count <= 1, f"nothing had failed, and order {name} was published {count} times, expected once"
    for name, calls in attempts_to_mail(history).items():
        assert all(later.sent - call.sent > 1 for call, later in zip(calls, calls[FLOOD:])), (
            f"the email for {name} was attempted over {FLOOD} times in a second, expected a pause between attempts"
        )
        if len(messages.get(name, [])) == 1 and calls[0].ok and calls[0].ended + COMMITTED < calm_until:
            assert calls[-1].sent < calm_until, (
                f"the email for {name} was requested again {calls[-1].sent - calls[0].ended:.0f} s after the provider "
                "had confirmed it, expected its offset to have been committed"
            )
