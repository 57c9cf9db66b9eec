"""What happens to emails that cannot be sent, and to those behind them. Each check starts with a fresh broker."""

import json

import pytest

TRY_LATER = (408, 429)
# `json.loads` takes these bytes for UTF-16, and cannot decode them.
BINARY = "\x00\x01\x02\x03\x04"
# The message properties that a client sets by itself. The log lists them among the headers.
PROPERTIES = {"delivery_mode", "priority", "content_type", "message_id"}
PERSISTENT = "2"
POST = "http://post:8003"

BLOCKED = (
    "With requeue=True, a rejected message returns to the head of the queue and is redelivered at once. A message that "
    "can never be parsed belongs in the dead-letter queue, `mails.dead`, straight away."
)
NO_ORDER = (
    "Valid JSON is not necessarily an order: it may lack `order` or `to`, or not be an object at all. Validate it with "
    "a Pydantic model, or catch `KeyError` and `TypeError` as well."
)
NO_TEXT = (
    "If the bytes are not text, `json.loads` raises `UnicodeDecodeError`. Catch `ValueError`, which covers both that "
    "and invalid JSON."
)
DROPPED = (
    "Acknowledging a message that was not handled discards it for good. Publish it to `mails.dead` first, then "
    "acknowledge it."
)
NO_IS_NO = (
    "A request that got a 422 will get a 422 every time, so move the message to `mails.dead` at once. Retry only after "
    "a 5xx, a 408, a 429 or no response."
)
ACK_FIRST = (
    "The message was acknowledged before its copy was published, so a crash in between loses it. Publish it first, "
    "wait for the confirmation, then acknowledge it."
)
DURABLE = (
    "To survive a broker restart, every queue has to be durable and every message persistent "
    "(delivery_mode=PERSISTENT)."
)
ALL_5XX = "Any 5xx is worth a retry, not only a 503. In HTTPX2, `response.is_server_error` covers them all."
NOT_NOW = '408 and 429 mean "try later". Unlike the other 4xx statuses, they are worth a retry.'
NO_RESPONSE = (
    "A refused connection, a broken connection and a timeout each raise their own exception, and none is an "
    "HTTPStatusError. `httpx2.HTTPError` covers them all, and all are worth a retry."
)
UNSETTLED = "Settle every message exactly once: acknowledge it when it is sent or copied to `mails.dead`, or reject it."


@pytest.mark.points(3)
@pytest.mark.hint(BLOCKED)
def test_poison(lab, draw):
    """A poison message goes to the dead-letter queue, and does not hold up the others"""
    # Not JSON, JSON that lacks a field, and JSON that is not an object.
    incomplete = [{"order": draw.id("o-")}, {"to": f"{draw.word()}@example.com"}]
    poison = [f"no json {draw.word()}", *map(json.dumps, incomplete), json.dumps(["order", "to", draw.word()]), "null"]
    for body in poison:
        lab.publish("rabbitmq", "mails", body)
    publish(lab, 1)
    lab.sleep(2)
    if 0 < dead(lab) < len(poison):
        lab.hint(NO_ORDER)
    expect_sent(lab, [1], "an email was queued behind five messages that are not orders")
    lab.hint(DROPPED)
    expect_dead(lab, 5, "five messages were not orders")
    lab.publish("rabbitmq", "mails", BINARY)
    publish(lab, 2)
    lab.sleep(0.5)
    lab.hint(NO_TEXT)
    expect_sent(lab, [1, 2], "a second email was queued behind a message with binary data")
    expect_dead(lab, 6, "a sixth poison message contained binary data")
    for body in ("", str(draw.integer(0, 999)), '"order to"', f"{draw.word()} line " * 500):
        lab.publish("rabbitmq", "mails", body)
    lab.publish("rabbitmq", "mails", json={**mail(3), draw.word(): True})
    lab.sleep(0.5)
    lab.hint(f"{NO_ORDER} An order with an extra field is still an order.")
    when = "an empty message, a number, a string and a long text were followed by an order with an extra field"
    expect_sent(lab, [1, 2, 3], when)
    expect_dead(lab, 10, f"six messages had been parked; then {when}")
    made = len(attempts(lab, None))
    lab.hint("Call post once for each valid order, and never for any other message.")
    assert made == 3, f"three of 13 messages were orders, and mailer called post {made} times, expected 3"
    expect_original_bodies(lab)
    expect_settled(lab)


@pytest.mark.points(2)
def test_a_no_is_a_no(lab, draw):
    """An email that post refuses with a 4xx is not retried"""
    # Parsing this body and serialising it again would change it.
    lab.publish("rabbitmq", "mails", f'{{"to":"{draw.word()}",  "order": "o-1"}}')
    lab.sleep(5)
    made = len(attempts(lab, None))
    lab.hint(NO_IS_NO, when=made > 1)
    assert made == 1, f"post returned 422, and mailer made {made} attempts, expected 1"
    statuses = [400, 401, 403, 404, 409, *draw.sample([402, 405, 406, 410, 412, 413, 415, 431, 451], 2)]
    for status in statuses:
        mood(lab, status, status=status)
        publish(lab, status)
    lab.sleep(5)
    for status in statuses:
        made = len(attempts(lab, status))
        lab.hint(
            "Every 4xx but 408 and 429 is permanent, not only a 422. HTTPX2 has `response.is_client_error`.",
            when=made > 1,
        )
        assert made == 1, f"post returned {status}, and mailer made {made} attempts, expected 1"
    lab.hint(DROPPED)
    expect_dead(lab, 8, "post refused eight emails with a 4xx")
    expect_faithful_copies(lab)
    expect_persistent(lab)
    expect_copied_first(lab)
    expect_settled(lab)


@pytest.mark.points(2)
def test_transient_failures(lab, draw):
    """After a transient failure, an email is retried instead of parked"""
    done = []
    ways = ["refused", "reset", 500, 503, draw.choice([501, 502, 504, 507]), *TRY_LATER, "silent"]
    for failure in lab.every_failure("mailer", to="post", ways=ways):
        done.append(failure.number)
        if failure.way == "silent":
            # Post closes a silent connection that it has used before. Only on a new one does the call time out.
            lab.sleep(6)
        with failure:
            publish(lab, done[-1])
            # HTTPX2 gives up after 5 s.
            lab.sleep(5.5 if failure.way == "silent" else 0.5)
        lab.sleep(4)
        lab.hint(NOT_NOW if failure.way in TRY_LATER else ALL_5XX if isinstance(failure.way, int) else NO_RESPONSE)
        if not failure.way:
            lab.hint("Send each valid email once, and acknowledge its message afterwards.")
        expect_sent(lab, done, "the latest email failed at first, and post has been healthy for 4 s since")
    lab.hint("An email that will be retried is not a dead letter. Park only what can never be sent.")
    expect_dead(lab, 0, "every email was sent in the end")
    expect_settled(lab)


@pytest.mark.points(2)
@pytest.mark.hint(
    "Acknowledge a message only when its work is done: after post has accepted the email, or after a copy is safe in "
    "another queue. RabbitMQ redelivers whatever was not acknowledged."
)
def test_killed_while_it_sends(lab):
    """Wherever mailer crashes while handling an email, the email is sent in the end"""
    for number, point in enumerate(lab.crash_points("mailer")):
        mood(lab, number, status=503, times=1)
        with point:
            publish(lab, number)
            lab.sleep(0.2)
        lab.sleep(3)
        assert mail(number)["to"] in sent(lab), (
            f"post returned 503 for the first attempt, {point}, and 3 s after the restart the email had not been sent"
        )


@pytest.mark.points(3)
@pytest.mark.hint(ACK_FIRST)
def test_killed_anywhere(lab):
    """Wherever mailer crashes while moving a message to the dead-letter queue, it arrives there with its reason"""
    for number, point in enumerate(lab.crash_points("mailer")):
        before = dead(lab)
        with point:
            lab.publish("rabbitmq", "mails", f"no json {number}")
            lab.sleep(0.2)
        lab.sleep(1)
        assert dead(lab) > before, (
            f"a poison message was published, {point}, and 1 s after the restart it is gone, expected it in mails.dead"
        )
    lab.publish("rabbitmq", "mails", "no json at all")
    lab.sleep(1)
    moved, acknowledged = lab.messages("rabbitmq")[-1], lab.events("bus.ack", process="rabbitmq")[-1]
    assert moved.seq < acknowledged.seq, (
        "a poison message was acknowledged before it was in mails.dead, expected the opposite order"
    )
    lab.publish("rabbitmq", "mails", BINARY)
    lab.sleep(0.5)
    expect_faithful_copies(lab)


@pytest.mark.points(2)
@pytest.mark.hint(BLOCKED)
def test_dead_letters_last(lab, draw):
    """Dead letters survive a broker restart, and mailer keeps working"""
    count = draw.integer(2, 4)
    for _ in range(count):
        lab.publish("rabbitmq", "mails", f"no json {draw.word()}")
    lab.sleep(1)
    expect_dead(lab, count, f"{count} messages were not JSON")
    expect_persistent(lab)
    lab.hint(DURABLE)
    lab.stop("rabbitmq")
    lab.restart("rabbitmq")
    lab.wait_ready("rabbitmq")
    lab.sleep(15)
    lab.publish("rabbitmq", "mails", "no json at all")
    lab.sleep(1)
    expect_dead(lab, count + 1, f"{count} messages were parked, RabbitMQ restarted, and another one was not JSON")


def mail(n):
    return {"order": f"o-{n}", "to": f"c-{n}@example.com"}


def publish(lab, n):
    lab.publish("rabbitmq", "mails", json=mail(n))


def mood(lab, n, **settings):
    """Tell post how to respond to emails for this customer."""
    response = lab.put(f"{POST}/mood", json={"to": mail(n)["to"], **settings})
    assert response.status == 200, f"PUT /mood got {response.summary}: another team owns post, so leave it unchanged"


def sent(lab):
    return [one["to"] for one in lab.get(f"{POST}/mails").json()["mails"]]


def expect_sent(lab, numbers, when):
    found, expected = sent(lab), [mail(n)["to"] for n in numbers]
    assert found == expected, f"{when}: post has emailed {', '.join(found) or 'nobody'}, expected {', '.join(expected)}"


def attempts(lab, n):
    """The times of all attempts to email this customer, or anyone if `n` is None."""
    asked = [request for request in lab.events("http.request", from_="mailer", to="post") if request.method == "POST"]
    return [request.t for request in asked if n is None or json.loads(request.body.text)["to"] == mail(n)["to"]]


def published_to(lab, queue):
    return [message for message in lab.messages("rabbitmq") if queue in message.queues]


def header_names(messages):
    return {name for message in messages for name, _ in message.headers} - PROPERTIES


def expect_original_bodies(lab):
    originals = {message.body.text for message in published_to(lab, "mails")}
    lab.hint("Publish `message.body` exactly as it is, so that it can be replayed. Put anything else in headers.")
    for copy in published_to(lab, "mails.dead"):
        assert copy.body.text in originals, (
            f"mails.dead contains `{copy.body.text[:100]}`, expected the original body, unchanged"
        )


def expect_faithful_copies(lab):
    """Every dead letter has the body of an original message, and a header that is not the broker's own."""
    expect_original_bodies(lab)
    for copy in published_to(lab, "mails.dead"):
        body = copy.body.text[:100]
        lab.hint('People read dead letters. Say in a header why each one is there: `headers={"reason": ...}`.')
        own = [name for name in header_names([copy]) if not name.startswith(("x-death", "x-first-", "x-last-death"))]
        assert own, f"`{body}` is in mails.dead without a header of yours, expected one with the reason"
        lab.hint("`str(error)` is empty for some exceptions, such as a timeout. Use `repr(error)`.")
        assert any(dict(copy.headers)[name] for name in own), (
            f"`{body}` is in mails.dead, and its header `{own[0]}` is empty, expected the reason"
        )


def expect_persistent(lab):
    lab.hint(DURABLE)
    for copy in published_to(lab, "mails.dead"):
        assert dict(copy.headers).get("delivery_mode") == PERSISTENT, (
            f"`{copy.body.text[:100]}` was published to mails.dead as a transient message, expected a persistent one"
        )


def expect_copied_first(lab):
    """No message was acknowledged before its copy was in mails.dead."""
    acks = {ack.message: ack.seq for ack in lab.events("bus.ack", process="rabbitmq")}
    originals = {message.body.text: message.message for message in published_to(lab, "mails")}
    lab.hint(ACK_FIRST)
    for copy in published_to(lab, "mails.dead"):
        assert copy.seq <= acks.get(originals[copy.body.text], copy.seq), (
            f"`{copy.body.text[:100]}` was acknowledged before it was in mails.dead, expected the opposite order"
        )


def dead(lab):
    return lab.lag("rabbitmq", "mails.dead")


def expect_dead(lab, count, when):
    found = dead(lab)
    if 0 < count < found:
        lab.hint("Copy a message to `mails.dead` only when you give up on it, and then acknowledge the original.")
    assert found == count, f"{when}: mails.dead contains {found} messages, expected {count}"


def expect_settled(lab):
    lab.hint(UNSETTLED)
    left = lab.lag("rabbitmq", "mails")
    assert left == 0, f"every message has been handled, but {left} are still unacknowledged in mails, expected none"
