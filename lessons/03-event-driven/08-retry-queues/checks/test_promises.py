"""What must hold in every check, and the traffic that tries to break it."""

import json
from collections import Counter, defaultdict
from contextlib import suppress
from itertools import pairwise

import pytest
from test_dead_letters import (
    ATTEMPTS,
    DROPPED,
    DURABLE,
    ENDLESS,
    PERSISTENT,
    REPLAY,
    TRY_LATER,
    dead,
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


@pytest.mark.promise(within=60)
@pytest.mark.hint(DROPPED)
def nothing_is_lost(history, lab):
    """Every message ends as an email or as a dead letter, and only once unless something fails"""
    waiting = lab.lag("rabbitmq", "mails")
    assert waiting == 0, f"{waiting} messages are still in mails, expected none"
    statuses, parked, unsent = statuses_by_address(history), tally(dead_letters(history)), 0
    for subject, count in originals(history).items():
        sent = statuses[subject].count(202)
        unsent += max(0, count - sent)
        handled = sent + parked[subject]
        assert handled >= count if history.faults else handled == count, (
            f"{subject[:100]} has {sent} emails and {parked[subject]} dead letters, expected {count} in all"
        )
    assert dead(lab) >= unsent, f"mails.dead contains {dead(lab)} messages, expected the {unsent} that were not sent"


@pytest.mark.promise(within=1)
@pytest.mark.hint(ENDLESS)
def four_attempts_each(history, lab):
    """An email is parked after one permanent failure or four transient ones"""
    if history.faults:
        return
    parked = tally(published_to(history, "mails.dead"))
    for address, statuses in statuses_by_address(history).items():
        refused = sum(map(is_permanent, statuses))
        decided, exhausted = refused + statuses.count(202), parked[address] - refused
        other_failures = len(statuses) - decided - ATTEMPTS * exhausted
        assert exhausted >= 0 and 0 <= other_failures <= (ATTEMPTS - 1) * decided, (
            f"post returned {statuses} for {address}, and mailer parked {parked[address]} messages, expected one for "
            "each permanent failure or fourth failed attempt"
        )


@pytest.mark.promise(within=1)
@pytest.mark.hint("Another replay may empty the queue first. Use `get(fail=False)`, and stop when it returns None.")
def replays_everything(history, lab):
    """A replay returns 200, and leaves none of the earlier dead letters behind"""
    oldest = min((message.t for message in dead_letters(history)), default=history.now)
    for replay in history.requests("POST /dead/replay"):
        if not replay.faults(before=15):
            assert replay.status == 200, f"{replay} got {replay.summary}, expected 200"
            assert oldest >= replay.sent, f"{replay} left an earlier message in mails.dead, expected it to move all"


@pytest.mark.promise(except_in=["test_killed_while_it_sends"])
@pytest.mark.hint("After every kind of transient failure, reject with `requeue=False`, so that the message waits.")
def pauses_before_a_retry(history):
    """An email is not retried at once, whichever transient status it got"""
    if any(fault.to != "post" for fault in history.faults):
        return
    counts, calls = originals(history), defaultdict(list)
    for call in history.requests("POST /mails", from_="mailer"):
        calls[str(call.request_json["to"])].append(call)
    for address in (one for one in calls if counts[one] == 1):
        for first, second in pairwise(calls[address][:2]):
            pause = second.sent - first.sent
            assert pause >= 0.5 or first.status < 400 or is_permanent(first.status), (
                f"the email to {address} got {first.status} and was retried after {pause:.1f} s, expected about 1 s"
            )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.route(overlapping_replays)
    traffic.route(unusual_order)
    traffic.route(failing_email)
    traffic.route(poison)
    traffic.trouble("mails.dead was full until mailer restarted", full_dead_letter_queue, routes=[poison])
    # `most` leaves out the 200 characters at which the starter cuts the reason.
    if limit := traffic.find_limit("mailer", most=199):
        words = f"{limit + 1} dead letters were replayed"
        traffic.trouble(words, lambda lab: replay_many(lab, limit + 1), routes=[poison])
    traffic.run(rounds=1, vary=False)


def replay_many(lab, count):
    lab.publish("rabbitmq", "mails", "no json at all", times=count)
    lab.wait(lambda: lab.lag("rabbitmq", "mails") == 0, within=60, every=1)
    lab.post(REPLAY, timeout=60)
    yield


def overlapping_replays(turn):
    """a refused email with two concurrent replays"""
    mood(turn.lab, turn.number, status=turn.choice([407, 428, 499]), times=1)
    publish(turn.lab, turn.number)
    turn.lab.sleep(0.2)
    turn.lab.burst(REPLAY, times=2, method="POST")


def failing_email(turn):
    """an email that fails several times"""
    mood(turn.lab, turn.number, status=turn.choice([*TRY_LATER, 500, 599]), times=turn.near(ATTEMPTS))
    publish(turn.lab, turn.number)
    turn.lab.sleep(0.05)


def unusual_order(turn):
    order = turn.choice(["", "o-1", 'Café "{7}"'])
    return "POST", "http://orders:8001/orders", {"order": order, "to": f"Zoë+{turn.number}@example.com"}


def poison(turn):
    """a message that resembles an order"""
    turn.lab.publish("rabbitmq", "mails", turn.choice(NO_ORDERS))
    turn.lab.sleep(0.05)


def full_dead_letter_queue(lab):
    with lab.fault("full_queue", to="rabbitmq", channel="mails.dead"):
        yield
    lab.restart("mailer")
    lab.wait_ready("mailer")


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


def dead_letters(history):
    """Returns the messages that are still in mails.dead."""
    taken = {ack.message for ack in history.events("bus.ack", process="rabbitmq") if ack.outcome == "ack"}
    return [message for message in published_to(history, "mails.dead") if message.message not in taken]
