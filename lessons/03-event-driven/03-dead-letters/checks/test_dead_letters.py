"""What happens to mails that cannot be sent, and to those behind them. Each check starts with a fresh broker and empty queues."""

import json

import pytest

ATTEMPTS = 4
# No JSON, no address, no object.
POISON = ["no json at all", '{"order": "o-7"}', '["o-8"]']
# `json.loads` takes these bytes for UTF-16, and cannot decode them.
BINARY = "\x00\x01\x02\x03\x04"
# What a client sends with a message by itself. The log lists it among the headers.
PROPERTIES = {"delivery_mode", "priority", "content_type", "message_id"}
POST = "http://post:8003"
REPLAY = "http://mailer:8002/dead/replay"

BLOCKED = (
    "With requeue=True, a rejected message goes back to the head of the queue and is delivered again at once. A message that can never be read belongs "
    "in a queue of its own, `mails.dead`."
)
NO_ORDER = (
    "A message can be JSON and still be no order: one has no address, and another is a list. Reading those raises other errors than invalid JSON. "
    "Catch `KeyError` and `TypeError` as well."
)
NO_TEXT = "If the bytes are no text, `json.loads` raises `UnicodeDecodeError`. Catch `ValueError`, which covers that and invalid JSON."
DROPPED = "The message is gone for good: acknowledging a message that was not handled drops it. Publish it to `mails.dead` first, then acknowledge it."
WAITING = (
    "The message waited inside mailer, and all those behind it had to wait as well. Let it wait in a queue: reject it (requeue=False) into `mails.retry`, "
    "which has a TTL and leads back to `mails`."
)
ENDLESS = (
    "Count the attempts, and stop after four. x-death has an entry for each queue and reason, and its `count` says how often that happened. Add up the "
    "entries with the queue `mails` and the reason `rejected`."
)
NO_IS_NO = "A request that got a 422 will get a 422 every time. Move the message to `mails.dead` at once. Only a 5xx, or no response, is worth a retry."
FORGETS = "A count in memory is lost when the process ends. RabbitMQ counts as well, in the message's own header x-death."
FRESH = "The message came back with its old headers, so x-death said that its attempts were used up. Publish only the body, with new headers."
ACK_FIRST = "The message was acknowledged before it was published, so a crash in between loses it. Publish it first, wait for the confirmation, then acknowledge it."
DURABLE = "To survive a restart of the broker, the queue has to be durable, and each message persistent (delivery_mode=PERSISTENT)."
ALL_5XX = "Any 5xx is worth a retry, not only a 503. In HTTPX2, `response.is_server_error` covers them all."
ENDLESS_REPLAY = (
    "Some mails fail again during the replay, and return to `mails.dead`. Look at the start how many messages are there, and replay only that many."
)
RETRY = "A mail that fails with a 5xx is worth a retry, a little later. Make four attempts in all."


@pytest.mark.points(3)
@pytest.mark.hint(BLOCKED)
def test_poison(lab):
    """A message that cannot be read goes to the dead letters, and does not hold up the others"""
    for body in POISON:
        lab.publish("rabbitmq", "mails", body)
    publish(lab, 1)
    lab.sleep(2)
    if 0 < dead(lab) < len(POISON):
        lab.hint(NO_ORDER)
    expect_sent(lab, [1], "a mail was queued behind three messages that cannot be read")
    lab.hint(DROPPED)
    expect_dead(lab, 3, "three messages could not be read")
    lab.publish("rabbitmq", "mails", BINARY)
    publish(lab, 2)
    lab.sleep(0.5)
    lab.hint(NO_TEXT)
    expect_sent(lab, [1, 2], "a second mail was queued behind a message with binary data")
    expect_dead(lab, 4, "a fourth message contained binary data")


@pytest.mark.points(3)
@pytest.mark.hint(RETRY)
def test_gets_over_it(lab):
    """A mail that fails twice is sent in the end, and the next one does not wait for it"""
    mood(lab, 1, status=503, times=2)
    publish(lab, 1)
    publish(lab, 2)
    lab.sleep(0.5)
    lab.hint(WAITING)
    expect_sent(lab, [2], "post returned 503 to the first of two mails 0.5 s ago")
    lab.hint(RETRY)
    lab.sleep(9.5)
    expect_sent(lab, [2, 1], "post returned 503 twice for the first of two mails, and 10 s have passed")
    at = attempts(lab, 1)
    assert at[-1] - at[0] >= 1, f"post returned 503 twice, and mailer made three attempts within {at[-1] - at[0]:.2f} s, expected at least 0.5 s between two attempts"
    with lab.fault("down", from_="mailer", to="post"):
        publish(lab, 3)
        lab.sleep(0.5)
    lab.sleep(4)
    lab.hint("If post does not respond at all, HTTPX2 raises an error that is no HTTPStatusError. `httpx2.HTTPError` covers both: that mail is worth a retry, too.")
    expect_sent(lab, [2, 1, 3], "post refused connections for 0.5 s when the third mail was published, and 4 s have passed")
    with lab.fault("http_abort", httpStatus=500, percentage=100, path="/mails", from_="mailer", to="post"):
        publish(lab, 4)
        lab.sleep(0.5)
    lab.sleep(4)
    lab.hint(ALL_5XX)
    expect_sent(lab, [2, 1, 3, 4], "post returned 500 for 0.5 s when the fourth mail was published, and 4 s have passed")
    with lab.fault("reset_peer", timeout=0, from_="mailer", to="post"):
        publish(lab, 5)
        lab.sleep(0.5)
    lab.sleep(4)
    lab.hint("A connection can also break after it was made. HTTPX2 has an error for each case, and `httpx2.HTTPError` covers them all.")
    expect_sent(lab, [2, 1, 3, 4, 5], "connections to post broke for 0.5 s when the fifth mail was published, and 4 s have passed")


@pytest.mark.points(3)
@pytest.mark.hint(ENDLESS)
def test_gives_up(lab):
    """A mail that keeps failing goes to the dead letters after four attempts"""
    mood(lab, 1, status=503)
    publish(lab, 1)
    lab.sleep(20)
    made = len(attempts(lab, 1))
    assert made == ATTEMPTS, f"post returned 503 every time, and mailer made {made} attempts within 20 s, expected {ATTEMPTS}"
    lab.hint(DROPPED)
    expect_dead(lab, 1, "a mail failed four times")
    with lab.fault("down", from_="mailer", to="post"):
        publish(lab, 2)
        lab.wait(lambda: dead(lab) > 1, within=20, every=1)
    lab.hint("An attempt without a response counts, too. Stop after four attempts, whichever way they failed.")
    expect_dead(lab, 2, "one mail failed four times, and then post refused connections for 20 s while mailer tried to send a second one")


@pytest.mark.points(2)
@pytest.mark.hint(NO_IS_NO)
def test_a_no_is_a_no(lab):
    """A mail that post refuses with a 4xx is not retried"""
    lab.publish("rabbitmq", "mails", json={"order": "o-1", "to": "nowhere"})
    lab.sleep(10)
    made = len(attempts(lab, None))
    assert made == 1, f"post returned 422, and mailer made {made} attempts, expected 1"
    mood(lab, 2, status=403)
    publish(lab, 2)
    lab.sleep(10)
    made = len(attempts(lab, 2))
    lab.hint("Any 4xx is a refusal, not only a 422. In HTTPX2, `response.is_client_error` covers them all.")
    assert made == 1, f"post returned 403, and mailer made {made} attempts, expected 1"
    lab.hint(DROPPED)
    expect_dead(lab, 2, "post returned 422 for one mail and 403 for another")


@pytest.mark.points(2)
@pytest.mark.hint(FORGETS)
def test_counts_on(lab):
    """The attempts still count after a restart of mailer"""
    mood(lab, 1, status=503)
    publish(lab, 1)
    lab.wait(lambda: len(attempts(lab, 1)) >= 2, within=10)
    lab.sleep(0.1)
    restart(lab, "mailer")
    lab.sleep(20)
    made = len(attempts(lab, 1))
    assert made == ATTEMPTS, f"mailer crashed after two attempts and was restarted; after 20 s there were {made} attempts, expected {ATTEMPTS} in all"


@pytest.mark.points(3)
@pytest.mark.hint("`POST /dead/replay` moves all messages from `mails.dead` back to `mails`, and returns 200.")
def test_replay(lab):
    """Dead letters are sent after a replay, with four new attempts"""
    for n in (1, 2):
        mood(lab, n, status=503)
        publish(lab, n)
    lab.sleep(20)
    expect_dead(lab, 2, "two mails failed four times each")
    mood(lab, 1, times=0)
    mood(lab, 2, status=503, times=1)
    since = len(attempts(lab, None))
    response = lab.post(REPLAY)
    assert response.status == 200, f"POST /dead/replay got {described(response)}, expected 200"
    lab.sleep(5)
    if len(attempts(lab, None)) > since:
        lab.hint(FRESH)
    else:
        lab.hint("The replay did not bring any message back to `mails`. Declare `mails.dead` again in each request: its `message_count` is from the moment of the declaration.")
    expect_sent(lab, [1, 2], "two dead letters were replayed 5 s ago, and post refused one of them only once")
    expect_dead(lab, 0, "both were replayed and sent")
    lab.publish("rabbitmq", "mails", "no json at all")
    for n in range(3, 15):
        mood(lab, n, status=422)
        publish(lab, n)
    lab.sleep(3)
    lab.hint(NO_IS_NO)
    expect_dead(lab, 13, "one message could not be read, and post returned 422 for twelve")
    since = len(attempts(lab, None))
    response = lab.post(REPLAY, timeout=2)
    lab.sleep(3)
    again = len(attempts(lab, None)) - since
    lab.hint(ENDLESS_REPLAY)
    assert again <= 12, f"twelve mails that post always refuses were replayed once, and mailer sent {again} requests for them, expected 12"
    lab.hint("The replay does not have to understand the messages. Publish each body as it is, also one that is not JSON.")
    assert response.status == 200, f"one of 13 dead letters was not JSON, and POST /dead/replay got {described(response)}, expected 200"
    lab.hint("`POST /dead/replay` moves all messages that are in `mails.dead`, however many there are.")
    assert again == 12, f"twelve mails that post always refuses were replayed, and mailer sent {again} requests for them, expected 12"
    expect_dead(lab, 13, "13 messages were replayed, and failed again")


@pytest.mark.points(2)
@pytest.mark.hint(
    "Acknowledge a message only when its work is done: after post has taken the mail, or after a copy is safe in another queue. "
    "RabbitMQ delivers what was not acknowledged again."
)
def test_killed_while_it_sends(lab):
    """Wherever mailer crashes while it handles a mail, the mail is sent in the end"""
    for number, point in enumerate(lab.crash_points("mailer")):
        mood(lab, number, status=503, times=1)
        with point:
            publish(lab, number)
            lab.sleep(0.2)
        lab.sleep(3)
        assert mail(number)["to"] in sent(lab), f"post returned 503 to the first attempt, {point}, and 3 s after the restart the mail was not sent"


@pytest.mark.points(3)
@pytest.mark.hint(ACK_FIRST)
def test_killed_anywhere(lab):
    """Wherever mailer crashes while it moves a message to the dead letters, the message arrives there, with the reason"""
    for number, point in enumerate(lab.crash_points("mailer")):
        before = dead(lab)
        with point:
            lab.publish("rabbitmq", "mails", f"no json {number}")
            lab.sleep(0.2)
        lab.sleep(1)
        assert dead(lab) > before, f"a message that cannot be read was published, {point}, and 1 s after the restart the message is gone, expected it in mails.dead"
    lab.publish("rabbitmq", "mails", "no json at all")
    lab.sleep(1)
    moved, acknowledged = lab.messages("rabbitmq")[-1], lab.events("bus.ack", process="rabbitmq")[-1]
    lab.hint(ACK_FIRST)
    assert moved.seq < acknowledged.seq, "a message that cannot be read was acknowledged before it was in mails.dead, expected the other order"
    lab.hint("Publish `message.body` as it is. Put what you want to add into the headers.")
    assert moved.body.text == "no json at all", f"the message was `no json at all`, and mails.dead contains `{moved.body.text[:100]}`, expected it unchanged"
    lab.hint("People read dead letters. Tell them in a header why the message is there: `headers={\"reason\": ...}`.")
    assert all(headers_in(lab, "mails.dead")), "a message in mails.dead has no headers, expected one with the reason"


@pytest.mark.points(2)
@pytest.mark.hidden
@pytest.mark.hint(ACK_FIRST)
def test_killed_while_it_replays(lab):
    """Wherever mailer crashes during a replay, no mail is lost"""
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
        assert mail(number)["to"] in sent(lab), f"a dead letter was replayed, {point}, and the mail was not sent even after a restart and another replay"
    kept = sorted(set().union(*headers_in(lab, "mails.dead")) & set().union(*headers_in(lab, "mails")))
    lab.hint("Publish a replayed message without its old headers. They tell how it failed before, and the broker or mailer may count on from them.")
    assert not kept, f"a replayed message in mails still has the header `{', '.join(kept)}` from mails.dead, expected it without"


@pytest.mark.points(2)
@pytest.mark.hint(DURABLE)
def test_broker_restarts(lab):
    """Dead letters survive a restart of the broker, also once they are replayed, and mailer keeps working"""
    for n in (1, 2):
        mood(lab, n, status=422)
        publish(lab, n)
    lab.sleep(10)
    expect_dead(lab, 2, "post returned 422 for two mails")
    # Of the two that are replayed, the first now waits for another attempt, and the second is a dead letter again.
    mood(lab, 1, status=503, times=1)
    lab.post(REPLAY)
    lab.sleep(0.5)
    lab.stop("rabbitmq")
    lab.restart("rabbitmq")
    lab.wait_ready("rabbitmq")
    lab.sleep(15)
    mood(lab, 2, times=0)
    response = lab.post(REPLAY)
    assert response.status == 200, f"RabbitMQ restarted, and 15 s later POST /dead/replay got {described(response)}, expected 200"
    lab.sleep(1)
    publish(lab, 3)
    lab.sleep(1)
    expect_sent(lab, [1, 2, 3], "RabbitMQ restarted while a replayed mail waited for another attempt and a second one was in mails.dead, which was then replayed, too; a third was published afterwards")


def mail(n):
    return {"order": f"o-{n}", "to": f"c-{n}@example.com"}


def publish(lab, n):
    lab.publish("rabbitmq", "mails", json=mail(n))


def mood(lab, n, **settings):
    """Tell post how to respond to mails for this customer."""
    response = lab.put(f"{POST}/mood", json={"to": mail(n)["to"], **settings})
    assert response.status == 200, f"PUT /mood got {described(response)}: leave post/main.py unchanged, another team owns it"


def restart(lab, service):
    lab.crash(service)
    lab.restart(service)
    lab.wait_ready(service)


def sent(lab):
    return [one["to"] for one in lab.get(f"{POST}/mails").json()["mails"]]


def expect_sent(lab, numbers, when):
    found, expected = sent(lab), [mail(n)["to"] for n in numbers]
    assert found == expected, f"{when}: post has sent {', '.join(found) or 'nothing'}, expected {', '.join(expected)}"


def attempts(lab, n):
    """The times of all attempts to send a mail to this customer, or to anybody."""
    asked = [request for request in lab.events("http.request", from_="mailer", to="post") if request.method == "POST"]
    return [request.t for request in asked if n is None or json.loads(request.body.text)["to"] == mail(n)["to"]]


def headers_in(lab, queue):
    """The names of the headers of each message that was published to this queue."""
    return [{name for name, _ in message.headers} - PROPERTIES for message in lab.messages("rabbitmq") if queue in message.queues]


def dead(lab):
    return lab.lag("rabbitmq", "mails.dead")


def expect_dead(lab, count, when):
    found = dead(lab)
    assert found == count, f"{when}: mails.dead contains {found} messages, expected {count}"


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
