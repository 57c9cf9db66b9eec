"""What must hold in every check, and the traffic that tries to break it."""

import json
from collections import Counter, defaultdict
from contextlib import suppress

import pytest
from test_dead_letters import (
    ACK_FIRST,
    DROPPED,
    DURABLE,
    NO_IS_NO,
    PERSISTENT,
    TRY_LATER,
    dead,
    expect_faithful_copies,
    mood,
    publish,
    published_to,
)

NO_ORDERS = [
    '{"order": 7, "to": "number@example.com"}',
    '{"order": null, "to": "null@example.com"}',
    '{"order": "o-1", "to": ["list@example.com"]}',
    ' {"Order": "o-1", "To": "zoë@example.com"}\n',
]


@pytest.mark.promise
@pytest.mark.hint(DURABLE)
def survives_the_broker(history):
    """The queues are durable, and the messages that mailer publishes are persistent"""
    for queue in history.events("bus.channel", process="rabbitmq"):
        if queue.what == "queue" and queue.change == "created":
            assert queue.detail.durable, f"{queue.name} was declared as a transient queue, expected a durable one"
    for copy in history.events("bus.produce", from_="mailer"):
        assert dict(copy.headers).get("delivery_mode") == PERSISTENT, (
            f"`{copy.body.text[:100]}` was published as a transient message, expected a persistent one"
        )


@pytest.mark.promise
@pytest.mark.hint("An order is an object whose `order` and `to` are strings. Park anything else without calling post.")
def emails_only_orders(history):
    """Post is called only for orders, and with their own addresses"""
    subjects = originals(history)
    for address in statuses_by_address(history):
        assert address in subjects, f"mailer asked post to email {address}, expected no call without a valid order"


@pytest.mark.promise(within=60, except_in=["test_killed_anywhere"])
@pytest.mark.hint(DROPPED)
def nothing_is_lost(history, lab):
    """Every message ends as an email or as a dead letter, and only once unless something fails"""
    waiting = lab.lag("rabbitmq", "mails")
    assert waiting == 0, f"{waiting} messages are still in mails, expected none"
    statuses, parked, unsent = statuses_by_address(history), tally(published_to(history, "mails.dead")), 0
    for subject, count in originals(history).items():
        sent = statuses[subject].count(202)
        unsent += max(0, count - sent)
        handled = sent + parked[subject]
        assert handled >= count if history.faults else handled == count, (
            f"{subject[:100]} has {sent} emails and {parked[subject]} dead letters, expected {count} in all"
        )
    assert dead(lab) >= unsent, f"mails.dead contains {dead(lab)} messages, expected the {unsent} that were not sent"


@pytest.mark.promise(within=1)
@pytest.mark.hint(NO_IS_NO)
def parks_only_permanent_failures(history, lab):
    """An email is parked after a permanent failure, and never after a transient one"""
    parked = tally(published_to(history, "mails.dead"))
    for address, statuses in statuses_by_address(history).items():
        expected = sum(map(is_permanent, statuses))
        assert parked[address] == expected, (
            f"post returned {statuses} for {address}, which has {parked[address]} dead letters, expected {expected}"
        )


@pytest.mark.promise(within=0)
@pytest.mark.hint(ACK_FIRST)
def parks_safely(history, lab):
    """A dead letter has its body and a reason, and poison is acknowledged only once it has been copied"""
    expect_faithful_copies(lab)
    subjects = {message.message: subject_of(message) for message in published_to(history, "mails")}
    copied = {subject_of(copy): copy.seq for copy in reversed(published_to(history, "mails.dead"))}
    for ack in history.events("bus.ack", process="rabbitmq"):
        if ack.outcome == "ack" and (subject := subjects.get(ack.message, "")).startswith("`"):
            assert copied.get(subject, 0) < ack.seq, (
                f"{subject[:100]} was acknowledged before it was in mails.dead, expected the copy first"
            )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    # `most` leaves out the 200 characters at which the lesson cuts the reason.
    failures = traffic.find_limit("mailer", above=1, most=100) + 1
    traffic.setup(lambda lab: awkward_emails(lab, failures))
    traffic.route(unusual_order)
    traffic.route(poison)
    traffic.route(failing_email)
    traffic.run(rounds=1, vary=False)


def awkward_emails(lab, failures):
    """One has an empty address, and the other outlasts any limit on the attempts."""
    lab.publish("rabbitmq", "mails", json={"order": "o-1", "to": ""})
    mood(lab, "patient", status=503, times=failures)
    publish(lab, "patient")
    lab.wait(lambda: lab.lag("rabbitmq", "mails") == 0, within=30 * failures, every=1)


def failing_email(turn):
    """an email that fails at first"""
    status, times = turn.choice([(407, 1), (428, 1), (499, 1), (599, 1), (429, 2), (500, 6)])
    mood(turn.lab, turn.number, status=status, times=times)
    publish(turn.lab, turn.number)
    turn.lab.sleep(0.05)


def unusual_order(turn):
    order = turn.choice(["", "o-1", 'Café "{7}"'])
    return "POST", "http://orders:8001/orders", {"order": order, "to": f"Zoë+{turn.number}@example.com"}


def poison(turn):
    """a batch of messages that resemble orders"""
    for body in NO_ORDERS:
        turn.lab.publish("rabbitmq", "mails", body)
    turn.lab.sleep(0.05)


def subject_of(message):
    """Returns the address of an order, or else the body in backticks."""
    with suppress(ValueError):
        match json.loads(message.body.text):
            case {"order": str(), "to": str(address)}:
                return address
    return f"`{message.body.text}`"


def tally(messages):
    return Counter(map(subject_of, messages))


def originals(history):
    """Counts the messages for each subject, without the copies that mailer or the broker made."""
    moved = {getattr(event, "as") for event in history.events("bus.dead", process="rabbitmq")}
    return tally(one for one in published_to(history, "mails") if one.from_ != "mailer" and one.message not in moved)


def statuses_by_address(history):
    statuses = defaultdict(list)
    for call in history.requests("POST /mails", from_="mailer"):
        statuses[str(call.request_json["to"])].append(call.status)
    return statuses


def is_permanent(status):
    return 400 <= status < 500 and status not in TRY_LATER
