"""What happens to emails that cannot be sent, and to those behind them. Each check starts with a fresh broker."""

import json

import pytest

ATTEMPTS = 4
TRY_LATER = (408, 429)
# `json.loads` takes these bytes for UTF-16, and cannot decode them.
BINARY = "\x00\x01\x02\x03\x04"
# The message properties that a client sets by itself. The log lists them among the headers.
PROPERTIES = {"delivery_mode", "priority", "content_type", "message_id"}
PERSISTENT = "2"
POST = "http://post:8003"
REPLAY = "http://mailer:8002/dead/replay"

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
WAITING = (
    "The message waited inside mailer, so everything behind it had to wait too. Let it wait in a queue instead: reject "
    "it (requeue=False) into `mails.retry`, which has a TTL and leads back to `mails`."
)
ENDLESS = (
    "Count the attempts, and stop after four. x-death has one entry per queue and reason, whose `count` says how often "
    "that happened. Use the entry with the queue `mails` and the reason `rejected`, and add one for this attempt."
)
NO_IS_NO = (
    "A request that got a 422 will get a 422 every time, so move the message to `mails.dead` at once. Retry only after "
    "a 5xx, a 408, a 429 or no response."
)
FORGETS = "A count in memory is lost when the process ends. RabbitMQ keeps one in the message's own header, x-death."
FRESH = (
    "The message came back with its old headers, so x-death said that its attempts were used up. Publish a new message "
    "with only the old body."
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
ENDLESS_REPLAY = (
    "Some emails fail again during the replay and return to `mails.dead`. Check at the start how many messages are "
    "there, and replay only that many."
)
RETRY = "An email that fails with a 5xx is worth retrying after a second. Make four attempts in all."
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


@pytest.mark.points(3)
@pytest.mark.hint(RETRY)
def test_gets_over_it(lab, draw):
    """After a transient failure, an email is sent in the end, and the next one does not wait for it"""
    mood(lab, 1, status=503, times=3)
    publish(lab, 1)
    publish(lab, 2)
    lab.sleep(0.5)
    lab.hint(WAITING)
    expect_sent(lab, [2], "post returned 503 for the first of two emails 0.5 s ago")
    lab.hint(RETRY)
    lab.sleep(9.5)
    expect_sent(lab, [2, 1], "post returned 503 three times for the first of two emails, and 10 s have passed")
    at = attempts(lab, 1)
    pauses = [later - earlier for earlier, later in zip(at, at[1:])]
    lab.hint("`x-message-ttl` is in milliseconds, so one second is 1000.")
    assert 0.5 <= min(pauses) and max(pauses) <= 1.9, (
        f"post returned 503, and mailer retried after {', '.join(f'{pause:.2f} s' for pause in pauses)}, "
        "expected about 1 s"
    )
    done = [2, 1]
    ways = ["refused", "reset", "silent", 500, *draw.sample([501, 502, 504, 505, 507], 2), *TRY_LATER, "silent"]
    for failure in lab.every_failure("mailer", to="post", ways=ways):
        done.append(10 + failure.number)
        if failure.number == len(ways):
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
        expect_sent(lab, done, "one attempt at the latest email failed, and post has been healthy for 4 s since")
    lab.hint("An email that was sent is not a dead letter. Give up only after the fourth attempt has failed.")
    expect_dead(lab, 0, "every email was sent in the end")
    expect_settled(lab)


@pytest.mark.points(3)
@pytest.mark.hint(ENDLESS)
def test_gives_up(lab):
    """An email that keeps failing goes to the dead-letter queue after four attempts"""
    mood(lab, 1, status=503)
    publish(lab, 1)
    lab.sleep(20)
    made = len(attempts(lab, 1))
    assert made == ATTEMPTS, f"post always returned 503, and mailer made {made} attempts in 20 s, expected {ATTEMPTS}"
    lab.hint(DROPPED)
    expect_dead(lab, 1, "an email failed four times")
    since = lab.now
    with lab.fault("down", from_="mailer", to="post"):
        publish(lab, 2)
        lab.wait(lambda: dead(lab) > 1, within=20, every=1)
    lab.hint("An attempt without a response counts too. Stop after four attempts, however they failed.")
    expect_dead(lab, 2, "one email failed four times, then post refused connections for 20 s during a second one")
    made = len(lab.events("net.connect", from_="mailer", to="post", since=since))
    assert made == ATTEMPTS, f"post refused every connection, and mailer made {made} attempts, expected {ATTEMPTS}"
    since = lab.now
    with lab.fault("timeout", direction="upstream", from_="mailer", to="post"):
        publish(lab, 3)
        lab.wait(lambda: dead(lab) > 2, within=130, every=5)
    expect_dead(lab, 3, "two emails had been parked, then post stayed silent for 130 s during a third one")
    made = len(lab.events("net.connect", from_="mailer", to="post", since=since))
    assert made == ATTEMPTS, f"post never responded, and mailer made {made} attempts, expected {ATTEMPTS}"
    expect_faithful_copies(lab)
    expect_copied_first(lab)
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
    expect_copied_first(lab)
    expect_settled(lab)


@pytest.mark.points(2)
def test_counts_on(lab, draw):
    """The count of attempts survives a restart of mailer"""
    customer, before = draw.integer(1, 99_999), draw.integer(1, ATTEMPTS - 1)
    mood(lab, customer, status=503)
    publish(lab, customer)
    lab.wait(lambda: len(attempts(lab, customer)) >= before, within=10)
    lab.sleep(0.1)
    restart(lab, "mailer")
    lab.sleep(20)
    made = len(attempts(lab, customer))
    lab.hint(FORGETS if made > ATTEMPTS else RETRY)
    assert made == ATTEMPTS, (
        f"mailer crashed after attempt {before} and restarted; 20 s later it had made {made}, "
        f"expected {ATTEMPTS} in all"
    )


@pytest.mark.points(3)
@pytest.mark.hint("`POST /dead/replay` moves every message from `mails.dead` back to `mails`, and returns 200.")
def test_replay(lab, draw):
    """A replay gives each dead letter four new attempts"""
    response = lab.post(REPLAY, timeout=2)
    assert response.status == 200, f"with no dead letters, POST /dead/replay got {response.summary}, expected 200"
    for n in (1, 2):
        mood(lab, n, status=503)
        publish(lab, n)
    lab.sleep(20)
    expect_dead(lab, 2, "two emails failed four times each")
    mood(lab, 1, times=0)
    mood(lab, 2, status=503, times=3)
    since, started = len(attempts(lab, None)), lab.now
    response = lab.post(REPLAY)
    assert response.status == 200, f"POST /dead/replay got {response.summary}, expected 200"
    lab.sleep(10)
    if len(attempts(lab, None)) > since:
        lab.hint(FRESH)
    else:
        lab.hint(
            "The replay moved nothing back to `mails`. Declare `mails.dead` again in each request, because "
            "`message_count` reflects the moment of the declaration."
        )
    expect_sent(lab, [1, 2], "two dead letters were replayed 10 s ago, and post refused one of them three more times")
    lab.hint("Acknowledge each message in `mails.dead` once you have published its copy.")
    expect_dead(lab, 0, "both dead letters were replayed and sent")
    lab.hint(ACK_FIRST)
    copies = [copy for copy in published_to(lab, "mails") if copy.t >= started]
    acks = [ack for ack in lab.events("bus.ack", process="rabbitmq", since=started) if ack.queue == "mails.dead"]
    assert all(copy.seq < ack.seq for copy, ack in zip(copies, acks)), (
        "the replay acknowledged a dead letter before its copy was in mails, expected the opposite order"
    )
    lab.publish("rabbitmq", "mails", "no json at all")
    refused = draw.integer(12, 14)
    for n in range(3, 3 + refused):
        mood(lab, n, status=422)
        publish(lab, n)
    lab.sleep(3)
    lab.hint(NO_IS_NO)
    expect_dead(lab, refused + 1, f"one message was not JSON, and post returned 422 for {refused}")
    since = len(attempts(lab, None))
    response = lab.post(REPLAY, timeout=2)
    lab.sleep(3)
    again = len(attempts(lab, None)) - since
    seen = (
        f"{refused} emails that post always refuses were replayed once, and mailer made {again} attempts, "
        f"expected {refused}"
    )
    lab.hint(ENDLESS_REPLAY)
    assert again <= refused, seen
    lab.hint("The replay does not need to understand the messages. Publish each body as it is, even if it is not JSON.")
    assert response.status == 200, (
        f"one of {refused + 1} dead letters was not JSON, and POST /dead/replay got {response.summary}, expected 200"
    )
    lab.hint("`POST /dead/replay` moves every message in `mails.dead`, however many there are.")
    assert again == refused, seen
    expect_dead(lab, refused + 1, f"{refused + 1} messages were replayed and failed again")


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


@pytest.mark.points(2)
@pytest.mark.hidden
@pytest.mark.hint(ACK_FIRST)
def test_killed_while_it_replays(lab):
    """Wherever mailer crashes during a replay, no email is lost"""
    for number, point in enumerate(lab.crash_points("mailer")):
        mood(lab, number, status=422, times=1)
        publish(lab, number)
        lab.wait(lambda: dead(lab) > 0, within=2)
        with point:
            lab.post(REPLAY, timeout=2)
            lab.sleep(0.2)
        lab.sleep(0.5)
        lab.post(REPLAY)
        lab.sleep(0.5)
        assert mail(number)["to"] in sent(lab), (
            f"a dead letter was replayed, {point}, and the email was not sent even after a restart and another replay"
        )
    kept = sorted(header_names(published_to(lab, "mails.dead")) & header_names(published_to(lab, "mails")))
    lab.hint("Publish a replayed message without its old headers. They describe failures that no longer apply.")
    assert not kept, f"a replayed message still has the header `{', '.join(kept)}` from mails.dead, expected none"


@pytest.mark.points(2)
@pytest.mark.hint(DURABLE)
def test_broker_restarts(lab):
    """Dead letters and replayed messages survive a broker restart, and mailer keeps working"""
    for n in (1, 2):
        mood(lab, n, status=422)
        publish(lab, n)
    mood(lab, 4, status=503)
    publish(lab, 4)
    lab.publish("rabbitmq", "mails", "no json at all")
    lab.sleep(20)
    lab.hint("This check builds on those for poison messages, permanent failures and giving up. Make them pass first.")
    expect_dead(lab, 4, "post returned 422 for two emails and always 503 for a third, and one message was not JSON")
    lab.hint(None)
    for copy in published_to(lab, "mails.dead"):
        assert dict(copy.headers).get("delivery_mode") == PERSISTENT, (
            f"`{copy.body.text[:100]}` was published to mails.dead as a transient message, expected a persistent one"
        )
    # After the replay, the first email is waiting for another attempt, and the second is a dead letter again.
    mood(lab, 1, status=503, times=1)
    lab.post(REPLAY)
    lab.sleep(0.5)
    lab.stop("rabbitmq")
    lab.restart("rabbitmq")
    lab.wait_ready("rabbitmq")
    lab.sleep(15)
    mood(lab, 2, times=0)
    response = lab.post(REPLAY)
    assert response.status == 200, (
        f"RabbitMQ restarted, and 15 s later POST /dead/replay got {response.summary}, expected 200"
    )
    lab.sleep(1)
    publish(lab, 3)
    lab.sleep(1)
    when = (
        "RabbitMQ restarted while one replayed email was waiting for a retry and a second was in mails.dead; then the "
        "second was replayed, and a third was published"
    )
    expect_sent(lab, [1, 2, 3], when)


def mail(n):
    return {"order": f"o-{n}", "to": f"c-{n}@example.com"}


def publish(lab, n):
    lab.publish("rabbitmq", "mails", json=mail(n))


def mood(lab, n, **settings):
    """Tell post how to respond to emails for this customer."""
    response = lab.put(f"{POST}/mood", json={"to": mail(n)["to"], **settings})
    assert response.status == 200, f"PUT /mood got {response.summary}: another team owns post, so leave it unchanged"


def restart(lab, service):
    lab.crash(service)
    lab.restart(service)
    lab.wait_ready(service)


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
