"""What the customers' phones receive from tracking."""

import json
import re

import pytest

ORDERS = "http://orders:8001/orders"
TRACKING = "http://tracking:8002"
PHONE = "http://phone:8003"
TO_ORDERS = {"from_": "tracking", "to": "orders"}
FROM_ORDERS = {"from_": "orders", "to": "tracking"}
ODD_TEXT = 'left at the café,\n\n"Zum Löwen"'

STREAM = (
    "Give the endpoint `response_class=EventSourceResponse`, and yield each update as the `data` of an event without "
    "an `event` name."
)
SKIP = (
    "An update can be in the history and in the queue, and orders may post it twice. Remember the highest number "
    "that the phone has, starting from `Last-Event-ID`, and skip any update that is not above it."
)
RESUME = (
    "Read the `Last-Event-ID` header as an `int`, and send the updates of the history that have a higher number. "
    'Compare numbers, not strings: "10" is less than "9".'
)
ONLY_ONE = "Remove only the queue of the subscriber who has left, and an order's entry only when it is empty."
LIVE = "Publish each update that orders posts. After the history, keep yielding whatever the queue receives."
FINALLY = "Unsubscribe in a `finally` block, and begin its `try` straight after subscribing, before any `await`."


@pytest.mark.points(1)
@pytest.mark.hint(STREAM)
def test_stream(lab, draw):
    """An order's history arrives as server-sent events"""
    order = new_order(lab)
    advance(lab, order, status=ODD_TEXT)
    for _ in range(draw.integer(1, 3)):
        advance(lab, order, status=f"in {draw.name()}")
    advance(lab, order, status="delivered")
    events = read_stream(lab, order)
    got, expected = [data for _, data in events], history(lab, order)
    if any(isinstance(data, str) for data in got):
        lab.hint("FastAPI encodes `data` as JSON for you. Pass the update itself, not a string.")
    assert got == expected, f"GET /orders/{order}/events sent the data {got}, expected {expected}"


@pytest.mark.points(3)
@pytest.mark.hint(STREAM)
def test_resume(lab, draw):
    """A phone that reconnects carries on where it left off"""
    ids = [event_id for event_id, _ in read_stream(lab, "o-2")]
    lab.hint("Give each event an ID: `id=str(update.number)`. Without one, the phone cannot say where it left off.")
    assert ids == ["1", "2", "3", "4"], f"GET /orders/o-2/events sent events with the IDs {ids}, expected 1 to 4"

    lab.hint(RESUME)
    ids = [event_id for event_id, _ in read_stream(lab, "o-2", {"Last-Event-ID": "2"})]
    if ids[:1] == ["2"]:
        lab.hint("The phone already has the event that `Last-Event-ID` names. Begin after it.")
    assert ids == ["3", "4"], f"GET /orders/o-2/events with Last-Event-ID: 2 sent the IDs {ids}, expected 3 and 4"

    lab.hint(RESUME)
    order, missed = new_order(lab), draw.integer(2, 5)
    advance(lab, order, 8)
    follow(lab, "Mia", order)
    expect_all(lab, "Mia", order, "Mia began to follow an order with 9 updates")
    with lab.fault("down", from_="phone", to="tracking"):
        lab.sleep(0.2)
        advance(lab, order, missed)
        lab.sleep(1)
    expect_all(lab, "Mia", order, f"Mia's connection was cut during updates 10 to {9 + missed}")

    lab.hint("A restart empties tracking's memory. Get the missed updates from `history`.")
    lab.crash("tracking")
    advance(lab, order)
    lab.restart("tracking")
    lab.wait_ready("tracking", within=30)
    expect_all(lab, "Mia", order, f"tracking crashed, and was down during update {10 + missed}")

    lab.hint(RESUME)
    advance(lab, order, status="delivered")
    last = draw.integer(1, 10 + missed)
    ids = [event_id for event_id, _ in read_stream(lab, order, {"Last-Event-ID": str(last)})]
    assert ids == [str(number) for number in range(last + 1, 12 + missed)], (
        f"GET /orders/{order}/events with Last-Event-ID: {last} sent the IDs {ids}, "
        f"expected those after {last}, up to {11 + missed}"
    )


# Ends a step. It earns no points, because later checks cover it.
@pytest.mark.points(0)
def test_hub(lab):
    """An update is accepted even if nobody follows its order"""
    lab.hint('`GET /subscribers` returns `{"streams": streams.counts()}`.')
    expect_counts(lab, "streams", {}, "nobody had followed an order")
    lab.hint("`POST /updates` takes an `Update`, and returns 204 even if the order has no subscribers.")
    response = lab.post(f"{TRACKING}/updates", json=history(lab, "o-2")[-1])
    assert response.status == 204, f"nobody follows o-2, and POST /updates got {described(response)}, expected 204"


@pytest.mark.points(3)
@pytest.mark.hint(LIVE)
def test_live(lab):
    """Updates are pushed at once, over a connection that stays open"""
    lab.hint("`POST /updates` takes an `Update`, and returns 204 even if the order has no subscribers.")
    response = lab.post(f"{TRACKING}/updates", json=history(lab, "o-2")[-1])
    assert response.status == 204, f"nobody follows o-2, and POST /updates got {described(response)}, expected 204"

    lab.hint(LIVE)
    order, other = new_order(lab), new_order(lab)
    for name, followed in (("Mia", order), ("Ben", order), ("courier", other)):
        follow(lab, name, followed)
        expect_all(lab, name, followed, f"{name} began to follow {followed}")
        expect_one_connection(lab, name, f"{followed} is still on its way")

    for followed in (order, order, other):
        advance(lab, followed)
        lab.sleep(0.5)
        got = [len(screen(lab, name)["received"]) for name in ("Mia", "Ben")]
        if got[0] != got[1]:
            lab.hint(
                "A queue gives each item to only one reader. Create a queue for each subscriber, not for each order."
            )
        elif got[0] > len(history(lab, order)):
            lab.hint("Send each update once, and only to the subscribers of its own order.")
        for name, own in (("Mia", order), ("Ben", order), ("courier", other)):
            expect_all(lab, name, own, f"Mia and Ben follow {order}, and {followed} was updated 0.5 s ago", within=0)

    since = lab.now
    lab.sleep(45)
    lab.hint(
        "The phone drops a connection after 20 s of silence. FastAPI sends heartbeats only if the endpoint itself "
        "yields, and has `response_class=EventSourceResponse`. Do not end a quiet stream."
    )
    expect_one_connection(lab, "Mia", "nothing had happened for 45 s")
    lab.hint("Wait for the queue, instead of asking orders again and again.")
    asked = len(lab.events("http.request", since=since, **TO_ORDERS))
    assert asked <= 9, f"nothing happened for 45 s, and 3 streams asked orders {asked} times, expected no polling"

    lab.hint('Yield the update whose status is "delivered", and then `return`.')
    advance(lab, order, status="delivered")
    lab.sleep(0.5)
    expect_all(lab, "Mia", order, "the order was delivered 0.5 s ago", within=0)
    seen = screen(lab, "Mia")
    assert seen["state"] != "connected" or seen["connections"] > 1, (
        "the order was delivered, and Mia's stream was still open 0.5 s later, expected it to end"
    )


@pytest.mark.points(3)
@pytest.mark.hint("After the history, keep the stream open, and yield whatever the queue receives.")
def test_no_gap(lab):
    """Nothing is lost or repeated between the history and the live updates"""
    order = new_order(lab)
    with lab.fault("latency", latency=300, direction="both", **TO_ORDERS):
        follow(lab, "Mia", order, wait=0)
        for _ in range(14):
            lab.sleep(0.2)
            advance(lab, order)
        lab.sleep(2)
    expect_one_connection(lab, "Mia", "Mia began to follow an order that is still on its way")
    lab.hint(
        "Updates that arrive while `history` is on its way reach nobody. Subscribe before you ask for the history."
    )
    expect_all(lab, "Mia", order, "orders was slow, and Mia connected during a run of updates", repeated=SKIP)

    with lab.fault("duplicate", percent=100, delay=100, **FROM_ORDERS):
        advance(lab, order, 2)
        lab.sleep(1)
    lab.hint(SKIP)
    expect_all(lab, "Mia", order, "orders posted two updates twice each", repeated=SKIP)

    # The phone learns of these from the history, reconnects, and only then do they reach the queue.
    lab.hint("While an order is on its way, accept a phone that reconnects, and keep its stream open.")
    order = new_order(lab)
    with lab.fault("down", **FROM_ORDERS):
        advance(lab, order, 2)
        follow(lab, "Ben", order)
        with lab.fault("down", from_="phone", to="tracking"):
            lab.sleep(0.2)
        lab.sleep(4)
    advance(lab, order)
    lab.sleep(1)
    expect_all(lab, "Ben", order, "orders posted updates 2 and 3 late, after Ben had reconnected", repeated=SKIP)


@pytest.mark.points(2)
@pytest.mark.hint('Return `{"streams": {"o-1": 2}}` from GET /subscribers if two streams are open for o-1.')
def test_clean_up(lab):
    """A stream that has ended leaves nothing behind"""
    order = new_order(lab)
    follow(lab, "Mia", order)
    follow(lab, "Ben", order)
    expect_counts(lab, "streams", {order: 2}, f"Mia and Ben were following {order}")

    lab.hint(FINALLY)
    lab.delete(f"{PHONE}/followers/Ben")
    expect_counts(lab, "streams", {order: 1}, "Ben had left, and Mia had stayed", too_few=ONLY_ONE)
    lab.hint(ONLY_ONE)
    advance(lab, order)
    expect_all(lab, "Mia", order, "Ben left, and then the order was updated")

    lab.hint(FINALLY)
    advance(lab, order, status="delivered")
    lab.sleep(0.5)
    lab.delete(f"{PHONE}/followers/Mia")
    advance(lab, "o-1")
    expect_counts(lab, "streams", {}, f"{order} had been delivered, and nobody was following o-1")

    with lab.fault("latency", latency=1000, direction="downstream", **TO_ORDERS):
        for patience in (0.5, 1.5, 2.5):
            follow(lab, "Mia", "o-1", wait=patience)
        lab.delete(f"{PHONE}/followers/Mia")
        lab.sleep(3)
    expect_counts(lab, "streams", {}, "Mia had left three times while orders was slow to send the history")


@pytest.mark.points(3)
@pytest.mark.hint(STREAM)
def test_statuses(lab, draw):
    """The phone stops when there is nothing to wait for, and only then"""
    read_stream(lab, "o-2")
    lab.hint("Raise the 404 in a dependency. By the time that a generator runs, it is too late to choose a status.")
    unknown = draw.id("o-")
    response = lab.get(f"{TRACKING}/orders/{unknown}/events", timeout=3)
    assert response.status == 404, (
        f"there is no {unknown}, and GET /orders/{unknown}/events got {described(response)}, expected 404"
    )

    lab.hint(
        "Raise `HTTPException(204)` in the dependency if the order is delivered and the client has its last update."
    )
    order, last = new_order(lab), draw.integer(2, 7)
    advance(lab, order, last - 2)
    advance(lab, order, status="delivered")
    response = lab.get(f"{TRACKING}/orders/{order}/events", headers={"Last-Event-ID": str(last)}, timeout=3)
    assert response.status == 204, (
        f"update {last} says that {order} was delivered, and GET /orders/{order}/events with Last-Event-ID: {last} got "
        f"{described(response)}, expected 204"
    )
    lab.hint("Return a 204 only if both hold: the order is delivered, and the client has its last update.")
    read_stream(lab, order, {"Last-Event-ID": str(last - 1)})
    order = new_order(lab)
    follow(lab, "Mia", order)
    with lab.fault("down", from_="phone", to="tracking"):
        lab.sleep(0.2)
    lab.sleep(4)
    advance(lab, order)
    expect_all(lab, "Mia", order, "Mia had reconnected without missing anything, and then the order was updated")
    lab.delete(f"{PHONE}/followers/Mia")

    lab.hint(
        "An error status stops the phone for good. Catch `httpx2.HTTPError`, which also covers a 5xx from orders, and "
        "let the dependency pass. The stream must not carry on without the history: end it with `return`, so that the "
        "phone reconnects."
    )
    for failure in lab.every_failure("tracking", to="orders", ways=["refused", "silent", 500, 503]):
        order = new_order(lab)
        with failure:
            follow(lab, "Ben", order, wait=0)
            lab.sleep(1)
            advance(lab, order)
            lab.sleep(11 if failure.way == "silent" else 1)
        expect_all(lab, "Ben", order, "Ben began to follow an order during an outage, which is now over", within=20)
        lab.delete(f"{PHONE}/followers/Ben")
    lab.hint(FINALLY)
    expect_counts(lab, "streams", {}, "orders had recovered from several outages, and every phone had left")


@pytest.mark.points(3)
@pytest.mark.hint(
    "Declare the endpoint with `@app.websocket`, take `name` as a query parameter, and accept the socket."
)
def test_chat(lab, draw):
    """A chat reaches everybody in it, rejects bad messages, and cleans up"""
    for name, order in (("Mia", "o-1"), ("courier", "o-1"), ("Ben", "o-2")):
        join(lab, name, order)
    said = []

    def say(name, text):
        lab.post(f"{PHONE}/chatters/{name}", json={"text": text})
        said.append({"name": name, "text": text})
        lab.sleep(0.5)

    def expect_chat(name, after):
        got = chat(lab, name)["received"]
        assert got == said, f"{after}, and {name} received {got}, expected {said}"

    lab.hint("Publish each message with the sender's name. Send from a task of its own, while the endpoint receives.")
    say("courier", f"Nobody is at {draw.integer(1, 99)} {draw.name()} Road.")
    expect_chat("Mia", "the courier wrote in the chat of o-1")
    say("Mia", ODD_TEXT)
    say("Mia", "x")
    for name in ("courier", "Mia"):
        expect_chat(name, "the courier and Mia wrote in the chat of o-1")

    lab.hint(
        "Keep the chats apart by order, and give them a hub of their own, separate from that of the streams. Create "
        "a hub's dictionary in `__init__`, because all hubs would share one in the body of the class."
    )
    got = chat(lab, "Ben")["received"]
    assert got == [], f"others wrote in the chat of o-1, and Ben received {got} in that of o-2, expected nothing"
    advance(lab, "o-1")
    lab.sleep(0.5)
    say("Mia", "Thank you.")
    expect_chat("Mia", "o-1 was updated, and then Mia wrote in its chat")

    lab.hint("Validate each message with a model whose `text` has 1 to 200 characters. If that fails, close with 1008.")
    say("courier", "x" * 200)
    expect_chat("Mia", "the courier wrote 200 characters")
    for raw, what in (
        ("hello", "a message that is not JSON"),
        ("[]", "`[]`"),
        ("{}", "`{}`"),
        (json.dumps({"text": draw.integer(1, 999)}), "a number as the text"),
        ('{"text": ""}', "an empty text"),
        (json.dumps({"text": draw.word().ljust(201, "x")}), "a text of 201 characters"),
    ):
        join(lab, "guest", "o-1")
        lab.request("POST", f"{PHONE}/chatters/guest", body=raw)
        lab.sleep(0.5)
        code = chat(lab, "guest")["close_code"]
        outcome = "stayed open" if code is None else f"closed with the code {code}"
        if code in (1006, 1011):
            lab.hint(
                "That code usually means that your endpoint raised an exception. `Message.model_validate_json(raw)` "
                "turns every kind of bad message into a `ValidationError`. Catch it, and close with 1008."
            )
        assert code == 1008, f"a guest sent {what}, and the connection {outcome}, expected the close code 1008"
        expect_chat("Mia", f"a guest sent {what}")

    lab.hint("However a chat connection ends, unsubscribe it in `finally`. Report the counts under `chats`.")
    after = "several guests had come and gone. Mia and the courier were still in one chat, and Ben in another"
    expect_counts(lab, "chats", {"o-1": 2, "o-2": 1}, after, too_few=f"Count the hub of the chats. {ONLY_ONE}")
    lab.delete(f"{PHONE}/chatters/Ben")
    lab.delete(f"{PHONE}/chatters/courier?goodbye=false")
    expect_counts(lab, "chats", {"o-1": 1}, "Ben had left, and the courier's connection had broken")
    say("Mia", "Are you still there?")
    expect_chat("Mia", "Mia wrote after the others had left")

    lab.hint("Build the outgoing message yourself, from the query parameter `name` and the validated `text`.")
    guest = draw.name()
    join(lab, guest, "o-1")
    lab.post(f"{PHONE}/chatters/{guest}", json={"name": "courier", "text": "Leave the door open."})
    lab.sleep(0.5)
    # Rejecting the extra field is as good as ignoring it.
    if chat(lab, guest)["close_code"] != 1008:
        said.append({"name": guest, "text": "Leave the door open."})
    got = chat(lab, "Mia")["received"]
    assert got == said, (
        f'{guest} put "name": "courier" into a message, and the last one that Mia received was {got[-1]}, expected '
        f"{said[-1]}"
    )


def described(response):
    return (
        f"{response.status} {response.text[:120]}".strip()
        if response.status
        else f"no complete response ({response.error})"
    )


def new_order(lab):
    response = lab.post(ORDERS)
    assert response.status == 201, f"POST /orders got {described(response)}, expected 201. Have you changed orders?"
    return response.json()["id"]


def advance(lab, order, times=1, status=None):
    for _ in range(times):
        response = lab.post(f"{ORDERS}/{order}/updates", json={"status": status})
        assert response.status == 201, (
            f"updating {order} got {described(response)}, expected 201. Have you changed orders?"
        )


def history(lab, order):
    return lab.get(f"{ORDERS}/{order}/updates").json()


def read_stream(lab, order, headers=None):
    """Returns the ID and the data of each event of a delivered order."""
    what = f"GET /orders/{order}/events" + "".join(f" with {name}: {value}" for name, value in (headers or {}).items())
    response = lab.get(f"{TRACKING}/orders/{order}/events", headers=headers, timeout=3)
    if not response.status:
        lab.hint(
            'End the stream after the update whose status is "delivered". If you do, look for a traceback in the logs.'
        )
    assert response.status == 200, (
        f"{order} has been delivered, and {what} got {described(response)}, expected a 200 whose stream ends"
    )
    kind = response.headers.get("content-type", "")
    assert kind.startswith("text/event-stream"), f"{what} had the content type {kind!r}, expected text/event-stream"
    events = []
    for block in re.sub(r"\r\n?", "\n", response.text).split("\n\n")[:-1]:
        fields = {}
        for line in block.split("\n"):
            name, _, value = line.partition(":")
            fields.setdefault(name, []).append(value.removeprefix(" "))
        if "data" in fields and fields.get("event", [""])[-1] in ("", "message"):
            data = "\n".join(fields["data"])
            try:
                data = json.loads(data)
            except ValueError:
                pass
            events.append((fields.get("id", [None])[-1], data))
    return events


def follow(lab, name, order, wait=0.5):
    lab.put(f"{PHONE}/followers/{name}?order={order}&wait={wait}")


def screen(lab, name):
    response = lab.get(f"{PHONE}/followers/{name}")
    assert response.ok, f"looking at the phone got {described(response)}, expected 200. Have you changed phone?"
    return response.json()


def expect_all(lab, name, order, after, within=10, repeated=None):
    """The phone has each of the order's updates once, and in order."""
    expected = history(lab, order)
    if within:
        lab.wait(lambda: expected[-1] in screen(lab, name)["received"], within=within, every=1)
    seen = screen(lab, name)
    got = seen["received"]
    numbers = [one.get("number") if isinstance(one, dict) else one for one in got]
    wanted = [one["number"] for one in expected]
    if repeated and all(number in numbers for number in wanted):
        lab.hint(repeated)
    assert numbers == wanted, f"{after}. {name}'s phone ({seen['state']}) had the updates {numbers}, expected {wanted}"
    assert got == expected, f"{after}. {name}'s phone received {got}, expected {expected}"


def expect_one_connection(lab, name, although):
    seen = screen(lab, name)
    count = seen["connections"]
    assert seen["state"] == "connected" and count == 1, (
        f"{although}, and {name}'s phone was {seen['state']} after {count} connection{'' if count == 1 else 's'}, "
        "expected one connection that stays open"
    )


def expect_counts(lab, key, expected, after, too_few=None):
    lab.sleep(2)
    response = lab.get(f"{TRACKING}/subscribers")
    assert response.status == 200, f"GET /subscribers got {described(response)}, expected 200"
    body = response.json()
    got = body.get(key) if isinstance(body, dict) else None
    if too_few and isinstance(got, dict) and expected.keys() - got.keys():
        lab.hint(too_few)
    elif isinstance(got, dict) and 0 in got.values():
        lab.hint(
            "An empty entry is a leak too. Delete an order's entry with its last queue, and create none in `publish`."
        )
    assert got == expected, (
        f"{after}. In GET /subscribers, `{key}` was {json.dumps(got)}, expected {json.dumps(expected)}"
    )


def join(lab, name, order):
    response = lab.put(f"{PHONE}/chatters/{name}?order={order}")
    assert response.ok, f"{name} tried to join the chat of {order} and got {described(response)}, expected a WebSocket"
    lab.sleep(0.1)


def chat(lab, name):
    return lab.get(f"{PHONE}/chatters/{name}").json()
