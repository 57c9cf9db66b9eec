"""What customers and Pigeon get from orders. The checks sign their own webhooks, without the relay."""

import base64
import hmac
import json
from datetime import datetime
from email.utils import parsedate_to_datetime

import pytest

SHOP = "http://orders:8001"
STAGING = "http://staging:8001"
PIGEON = "api.pigeon.example"
LINK = {"from_": "orders", "to": PIGEON}
LIVE_API_KEY = "pgn_live_4f9a1c77d2e0"
LIVE_SECRET = b"live-secret-of-the-tea-shop-2291"
TEST_SECRET = b"test-secret-of-the-tea-shop-2291"
OTHER_SECRET = b"a-secret-that-the-shop-never-had"
SECRETS = (LIVE_API_KEY, base64.b64encode(LIVE_SECRET).decode(), LIVE_SECRET.decode())
PIGEONS_WORDS = ("C-2291", "ZIP_NOT_SERVED", "OVERWEIGHT")
MIA = {"name": "Mia", "postcode": "10115", "grams": 1250}
STATUSES = {"PICKED_UP": "on its way", "HUB_SCAN": "on its way", "NOT_HOME": "delayed", "POD": "delivered"}

BOOK = "Send the request that docs/pigeon.md describes, with both headers, and return a `Parcel`."
RECEIVE = (
    "Handle `POST /webhooks/pigeon`: append an `Update` to the parcel's history, set its status, and return 204. If "
    "you verify signatures, sign `ID.TIMESTAMP.BODY` with the decoded secret."
)
REJECT = "Verify the signature before you do anything else, and raise a 401 unless one in the header matches."


@pytest.mark.points(3)
@pytest.mark.hint(BOOK)
def test_booking(lab, draw):
    """A parcel is booked with Pigeon, and described in the shop's own words"""
    numbers = []
    for order, new, cents in (
        ("o-2", MIA, 820),
        (draw.id("o-"), {"name": draw.name(), "postcode": f"0{draw.integer(1000, 9999)}", "grams": 5}, 435),
        (draw.id("o-"), {"name": draw.name(), "postcode": "10115", "grams": draw.integer(1001, 5000)}, 820),
        (draw.id("o-"), {**MIA, "grams": 20_000}, 1990),
    ):
        lab.hint(BOOK)
        since = lab.now
        parcel = book(lab, order, new)
        calls = lab.events("http.request", since=since, **LINK)
        assert calls, f"the parcel of {order} was booked without a request to Pigeon, expected one"
        lab.hint("Pigeon wants the postcode as `zip`, and the exact weight in kilograms: `new.grams / 1000`.")
        sent = json.loads(calls[-1].body.text)
        expected = {"consignee": {"name": new["name"], "zip": new["postcode"]}, "weight_kg": new["grams"] / 1000}
        assert sent["consignee"] == expected["consignee"] and abs(sent["weight_kg"] - expected["weight_kg"]) < 1e-6, (
            f"for {json.dumps(new)}, the body sent to Pigeon was {json.dumps(sent)}, expected {json.dumps(expected)}"
        )
        lab.hint("The tracking number is the `shipment_id` in Pigeon's response.")
        shipment = json.loads(lab.events("http.response", since=since, **LINK)[-1].body.text)
        assert parcel["tracking_number"] == shipment.get("shipment_id"), (
            f"Pigeon returned {shipment}, and the tracking number is {parcel['tracking_number']}, expected its ID"
        )
        lab.hint("Pass the string straight to `Decimal`. A float cannot hold 8.20 exactly, and `int` rounds down.")
        if parcel.get("postage_cents") != cents - 1:
            lab.hint("Pigeon's `rate.amount` is in euros. Convert it to a whole number of cents, with `Decimal`.")
        assert parcel["postage_cents"] == cents, (
            f"Pigeon charged {cents / 100:.2f} euros, and postage_cents is {parcel['postage_cents']}, expected {cents}"
        )
        numbers.append(parcel["tracking_number"])
    lab.hint("Each order needs an idempotency key of its own. Use its ID.")
    assert len(set(numbers)) == 4, f"four orders got the tracking numbers {numbers}, expected four different ones"

    lab.hint("Take the price from `rate.amount` in Pigeon's response, and pass the string straight to `Decimal`.")
    cents = draw.integer(100, 9999)
    body = json.dumps({"shipment_id": draw.id("PGN-"), "rate": {"amount": f"{cents / 100:.2f}", "currency": "EUR"}})
    with lab.fault("http_abort", httpStatus=201, json=body, **LINK):
        postage = book(lab, draw.id("o-"))["postage_cents"]
    assert postage == cents, f"Pigeon charged {cents / 100:.2f} euros, and postage_cents is {postage}, expected {cents}"

    lab.hint("Take the API key from the settings. staging runs the same code with another key.")
    number = book(lab, "o-2", shop=STAGING)["tracking_number"]
    assert number.startswith("TEST-"), f"staging booked the real parcel {number}, expected it to use its test account"

    lab.hint("Use an `AsyncClient`, await it, and keep its default timeout of 5 s.")
    with lab.fault("http_delay", fixedDelay=2000, **LINK):
        responses = lab.burst(f"{SHOP}/orders/o-5/parcel", times=3, method="PUT", json=MIA)
    for response in responses:
        assert response.status == 200 and response.elapsed < 4, (
            f"Pigeon took 2 s, and one of three simultaneous bookings got {response.summary} after "
            f"{response.elapsed:.1f} s, expected 200 within 4 s"
        )

    lab.hint("A retry must send the same idempotency key as the first attempt. Use the order's ID.")
    lab.restart("orders")
    lab.wait_ready("orders")
    again = book(lab, "o-2")["tracking_number"]
    assert again == numbers[0], (
        f"orders restarted and forgot its booking, and the same PUT then booked {again}, expected {numbers[0]} again"
    )


@pytest.mark.points(3)
@pytest.mark.hint(BOOK)
def test_errors(lab, draw):
    """The customer gets a 422 for their own mistakes, and a 503 for everything else"""
    for change, word, other in (
        ({"postcode": f"99{draw.integer(100, 999)}"}, "postcode", "weight"),
        ({"grams": 20_001}, "weight", "postcode"),
    ):
        lab.hint("Read `error.code` in Pigeon's response, and raise `Undeliverable` with a message of your own.")
        before = len(lab.logs("orders"))
        response = put(lab, "o-2", {**MIA, **change})
        if response.status == 503:
            lab.hint("Read `error.code` in Pigeon's response, raise `Undeliverable`, and let no `except` of yours catch it.")
        text = response.text.lower()
        assert response.status == 422 and word in text and other not in text, (
            f"booking with {json.dumps(change)} got {response.summary}, expected a 422 that mentions the {word}, "
            f"and not the {other}"
        )
        expect_own_words(lab, response)
        expect_printed(lab, 400, before)

    documented = ((400, "INVALID_REQUEST"), (401, "BAD_API_KEY"), (402, "NO_CREDIT"), (429, "SLOW_DOWN"))
    for status, code in (*documented, (draw.choice((400, 403, 409, 422)), draw.word().upper())):
        lab.hint("Only two of Pigeon's codes are the customer's mistake. For any other, raise `CarrierUnavailable`.")
        body = json.dumps({"error": {"code": code, "message": "See contract C-2291."}})
        before = len(lab.logs("orders"))
        with lab.fault("http_abort", httpStatus=status, json=body, **LINK):
            response = put(lab, "o-2")
        assert response.status == 503, (
            f"Pigeon returned {status} {code}, and the customer got {response.summary}, expected 503"
        )
        expect_printed(lab, status, before)
    for status, what, body in ((502, "in plain text", {}), (500, 'with {"error": "oops"}', {"json": '{"error": "oops"}'})):
        lab.hint("The body may not be what Pigeon documents. Catch `ValueError`, `KeyError` and `TypeError` too.")
        before = len(lab.logs("orders"))
        with lab.fault("http_abort", httpStatus=status, **body, **LINK):
            response = put(lab, "o-2")
        assert response.status == 503, (
            f"Pigeon's proxy returned {status} {what}, and the customer got {response.summary}, expected 503"
        )
        expect_printed(lab, status, before)

    lab.hint("`Decimal` raises an `ArithmeticError` if the price is not a number. Catch that too.")
    body = json.dumps({"shipment_id": "PGN-7", "rate": {"amount": "on request", "currency": "EUR"}})
    with lab.fault("http_abort", httpStatus=201, json=body, **LINK):
        response = put(lab, "o-2")
    assert response.status == 503, f"Pigeon returned {body}, and the customer got {response.summary}, expected 503"

    silences = ["refused", "reset", "silent", "lost-response"]
    for failure in lab.every_failure("orders", to=PIGEON, ways=[*silences, 400, 500, 503, "garbage", "empty"]):
        order = f"o-{100 + failure.number}"
        if failure.way in silences:
            lab.hint("Without a response, the client raises an `httpx2.HTTPError`. Turn it into `CarrierUnavailable`.")
        else:
            lab.hint("The body may not be what Pigeon documents. Catch `ValueError`, `KeyError` and `TypeError` too.")
        with failure:
            response = put(lab, order)
        if failure.number > 0:
            assert response.status == 503 and response.elapsed <= 6, (
                f"booking got {response.summary} after {response.elapsed:.1f} s, expected 503 within 6 s"
            )
        lab.hint("A failed booking must not affect the next one. Keep the shared client open.")
        book(lab, order)
        # Let the connection expire, so that every round starts alike.
        lab.sleep(6)
    expect_secrets_kept(lab)


@pytest.mark.points(2)
@pytest.mark.hint(RECEIVE)
def test_updates(lab, draw):
    """Webhooks update the right parcel, and unfamiliar events are acknowledged"""
    events = []
    for hour, state in enumerate(draw.shuffled(STATUSES), start=10):
        events.append(event(state, hour))
        events[-1]["data"]["depot"] = draw.name()
        accept(lab, f"msg_{hour}", events[-1])
        expect_history(lab, events, f"Pigeon had reported {state}")

    lab.hint("Look at `type` first, and then at `state`. If you do not know either, change nothing and return 204.")
    for number, unfamiliar in enumerate((
        {"type": "invoice.created", "timestamp": at(15), "data": {"total": "31.40"}},
        {**event("PICKED_UP", 15), "type": f"{draw.word()}.updated"},
        event(draw.word().upper(), 16),
    )):
        accept(lab, f"msg_{number}", unfamiliar)
        expect_history(lab, events, f"Pigeon had sent {json.dumps(unfamiliar)}")

    lab.hint("If `find_parcel` returns `None`, raise a 404, so that Pigeon tries again later.")
    response = post(lab, *signed(lab, "msg_20", event("POD", 17, draw.id("PGN-4"))))
    assert response.status == 404, f"a webhook about an unknown parcel got {response.summary}, expected 404"


@pytest.mark.points(3)
@pytest.mark.hint(RECEIVE)
def test_signatures(lab, draw):
    """Only webhooks that Pigeon has signed are accepted"""
    events = [event("PICKED_UP", 10)]
    accept(lab, "msg_1", events[0])

    lab.hint(REJECT)
    message_id = draw.id("msg_")
    body, headers = signed(lab, message_id, event("HUB_SCAN", 11))
    wrong = signed(lab, message_id, body, OTHER_SECRET)[1]["webhook-signature"]
    earlier = str(int(headers["webhook-timestamp"]) - 1)
    for what, text, change in (
        ("signed with another secret", body, {"webhook-signature": wrong}),
        ("whose body was changed after signing", body.replace("HUB_SCAN", "POD"), {}),
        ("whose ID was changed after signing", body, {"webhook-id": draw.id("msg_")}),
        ("whose timestamp was changed after signing", body, {"webhook-timestamp": earlier}),
        ("with half a signature", body, {"webhook-signature": headers["webhook-signature"][:23]}),
        ("with a wrong signature and a known ID", body, {"webhook-id": "msg_1"}),
        ("with a wrong signature and an unfamiliar type", body.replace("shipment.updated", "invoice.created"), {}),
    ):
        response = post(lab, text, {**headers, **change})
        assert response.status == 401, f"a webhook {what} got {response.summary}, expected 401"
        expect_history(lab, events, f"a webhook {what} had been rejected")
    lab.hint("Do not put the signature that you expected into the response: the sender could simply use it.")
    response = post(lab, body, {**headers, "webhook-signature": wrong})
    assert headers["webhook-signature"][3:] not in response.text, (
        f"a wrong signature got {response.summary}, expected a response that does not reveal the right one"
    )

    lab.hint(
        "Anyone can send anything. Give missing headers a default, compare bytes rather than strings, and parse the "
        "body and the timestamp only after the signature has matched."
    )
    malformed = [(f"without {name}", body, {k: v for k, v in headers.items() if k != name}) for name in headers]
    for name, value in (
        ("webhook-signature", ""),
        ("webhook-signature", "nonsense"),
        ("webhook-signature", "v1,é"),
        ("webhook-timestamp", "soon"),
    ):
        malformed.append((f"with {name}: {value!r}", body, {**headers, name: value}))
    for what, text, changed in [*malformed, ("whose body is not JSON", "{", headers)]:
        response = post(lab, text, changed)
        if response.ok:
            lab.hint("At least one signature must match. A missing or empty header has none, so raise a 401.")
        assert 400 <= response.status < 500, f"a webhook {what} got {response.summary}, expected a 4xx"
    expect_history(lab, events, "malformed webhooks had been rejected")

    lab.hint("A rejected webhook must leave no trace. Remember an ID only after you have verified the webhook.")
    events.append(json.loads(body))
    accept(lab, message_id, body)
    expect_history(lab, events, "a genuine webhook had followed a forged one with the same ID")

    lab.hint("Sign the bytes from `await request.body()`. Parsing the JSON and writing it out again changes them.")
    events.append({**event("HUB_SCAN", 12), "depot": "Köln"})
    accept(lab, "msg_4", json.dumps(events[-1], indent=1, ensure_ascii=False) + "\n", "with line breaks in its JSON")

    lab.hint("The header can hold several signatures, separated by spaces. One match is enough.")
    for hour, pattern in ((13, "{other} {right}"), (14, "{right} {other}")):
        events.append(event("HUB_SCAN", hour))
        body, headers = signed(lab, f"msg_{hour}", events[-1])
        both = pattern.format(other=wrong, right=headers["webhook-signature"])
        response = post(lab, body, {**headers, "webhook-signature": both})
        assert response.ok, f"a webhook with two signatures, one of them right, got {response.summary}, expected 204"
    expect_history(lab, events, "five genuine webhooks had been accepted")

    lab.hint("Take the webhook secret from the settings. staging runs the same code with another secret.")
    response = post(lab, *signed(lab, "msg_5", events[0], TEST_SECRET), shop=STAGING)
    assert response.ok, f"a webhook signed with staging's secret got {response.summary} there, expected 204"
    expect_secrets_kept(lab)


@pytest.mark.points(2)
@pytest.mark.hint("Compare `webhook-timestamp`, not the event's own `timestamp`, with `time.time()`. Allow 300 s.")
def test_replays(lab, draw):
    """A webhook is accepted only within five minutes of its timestamp"""
    events = [event("PICKED_UP", 10), event("HUB_SCAN", 11)]
    for one, age, what in zip(events, (290, -290), ("signed 290 s ago", "dated 290 s ahead")):
        response = post(lab, *signed(lab, f"msg_{age}", one, age=age))
        assert response.ok, f"a genuine webhook {what} got {response.summary}, expected 204"
    for age in (310, draw.integer(311, 3600), 86_400, -310, -draw.integer(311, 86_400)):
        what = f"signed {age} s ago" if age > 0 else f"dated {-age} s ahead"
        if age < 0:
            lab.hint("A timestamp in the future would stay valid for longer. Limit both directions, with `abs`.")
        response = post(lab, *signed(lab, f"msg_{age}", event("POD", 12), age=age))
        assert response.status == 401, f"a webhook {what} got {response.summary}, expected 401"
        expect_history(lab, events, f"a webhook {what} had been rejected")


@pytest.mark.points(2)
@pytest.mark.hint("Keep every `webhook-id` that you have handled. If it comes again, change nothing and return 204.")
@pytest.mark.races(schedules=2)
def test_repeats(lab, draw):
    """Each event takes effect once, however often it is sent"""
    events = [event("PICKED_UP", 10), event("HUB_SCAN", 11)]
    ids = [draw.id("msg_") for _ in range(4)]
    for number in (0, 0, 1, 0):
        accept(lab, ids[number], events[number], "that may have been sent before")
        lab.sleep(1)
    expect_history(lab, events, "Pigeon had sent one event three times, and another once")

    events.append(event("NOT_HOME", 12))
    body, headers = signed(lab, ids[2], events[2])
    for response in lab.burst(f"{SHOP}/webhooks/pigeon", times=3, method="POST", body=body, headers=as_json(headers)):
        assert response.ok, f"one of three simultaneous copies of a webhook got {response.summary}, expected 204"
    expect_history(lab, events, "three copies of the third event had arrived at once")

    lab.hint("Recognise a repeat by its `webhook-id`. Two different events can look alike.")
    events.append(events[2])
    accept(lab, ids[3], events[3])
    expect_history(lab, events, "a fourth event had arrived, like the third but with its own ID")

    lab.hint("Pigeon retries for three days, so keep the IDs for at least that long.")
    lab.arm("clock_jump", to="orders", offset=70 * 3600 * 1000)
    lab.sleep(2)
    accept(lab, ids[0], events[0], "that was retried after 70 hours")
    expect_history(lab, events, "the first event had been retried after 70 hours")


@pytest.mark.points(3)
@pytest.mark.hint("Sort the history by `at`, as datetimes, and take the parcel's status from its last entry.")
def test_any_order(lab, draw):
    """The history is in order, however the events arrive"""
    # As strings, these timestamps sort the wrong way round.
    abroad = {**event("NOT_HOME", 12), "timestamp": "2025-06-02T14:00:00+02:00"}
    journey = [event("PICKED_UP", 10), abroad, event("HUB_SCAN", 13), event("POD", 15), event("HUB_SCAN", 14)]
    arrived = []
    # The last to arrive is always older than the delivery.
    for number in (*draw.shuffled(range(4)), 4):
        arrived.append(journey[number])
        accept(lab, f"msg_{number}", journey[number])
        if len(track(lab)["history"]) < len(arrived):
            lab.hint("A late event is still part of the parcel's history. Add it, and then sort.")
        listed = ", ".join(f"{one['data']['state']} ({one['timestamp'][11:]})" for one in arrived)
        expect_history(lab, arrived, f"events had arrived in the order {listed}")

    # A restart makes orders forget the booking, just as if Pigeon's response had not arrived yet.
    lab.hint(BOOK)
    early = event("PICKED_UP", 10, book(lab, "o-2")["tracking_number"])
    lab.restart("orders")
    lab.wait_ready("orders")
    lab.hint("If `find_parcel` returns `None`, raise a 404, so that Pigeon tries again later.")
    response = post(lab, *signed(lab, "msg_early", early))
    assert response.status == 404, f"a webhook that overtook its booking got {response.summary}, expected 404"
    lab.hint(BOOK)
    book(lab, "o-2")
    lab.hint("Remember an ID only once the event has been applied. Otherwise, the retry is mistaken for a repeat.")
    accept(lab, "msg_early", early)
    expect_history(lab, [early], "a webhook had overtaken its booking, got a 404, and been retried", "o-2")


def put(lab, order, new=MIA, shop=SHOP):
    return lab.put(f"{shop}/orders/{order}/parcel", json=new)


def book(lab, order, new=MIA, shop=SHOP):
    response = put(lab, order, new, shop)
    assert response.status == 200, (
        f"PUT /orders/{order}/parcel with {json.dumps(new)} got {response.summary}, expected 200"
    )
    return response.json()


def track(lab, order="o-1"):
    response = lab.get(f"{SHOP}/orders/{order}/parcel")
    assert response.status == 200, f"GET /orders/{order}/parcel got {response.summary}, expected 200"
    return response.json()


def at(hour):
    return f"2025-06-02T{hour}:00:00+00:00"


def event(state, hour, shipment="PGN-1001"):
    return {"type": "shipment.updated", "timestamp": at(hour), "data": {"shipment_id": shipment, "state": state}}


def signed(lab, message_id, content, secret=LIVE_SECRET, age=0):
    """Return the body and headers of a webhook, dated by the clock of orders."""
    body = content if isinstance(content, str) else json.dumps(content, separators=(",", ":"))
    clock = lab.get(f"{SHOP}/orders/o-1/parcel")
    assert clock.status == 200, f"GET /orders/o-1/parcel got {clock.summary}, expected 200"
    sent_at = int(parsedate_to_datetime(clock.headers["date"]).timestamp()) - age
    mac = hmac.digest(secret, f"{message_id}.{sent_at}.{body}".encode(), "sha256")
    signature = f"v1,{base64.b64encode(mac).decode()}"
    return body, {"webhook-id": message_id, "webhook-timestamp": str(sent_at), "webhook-signature": signature}


def as_json(headers):
    return {"content-type": "application/json", **headers}


def post(lab, body, headers, shop=SHOP):
    response = lab.request("POST", f"{shop}/webhooks/pigeon", body=body, headers=as_json(headers))
    if response.status in (404, 405) and "PGN-1001" in body:
        lab.hint(RECEIVE)
    return response


def accept(lab, message_id, content, what=None):
    body, headers = signed(lab, message_id, content)
    response = post(lab, body, headers)
    assert response.ok, f"a genuine webhook {what or f'with {body}'} got {response.summary}, expected 204"


def expect_history(lab, events, when, order="o-1"):
    parcel = track(lab, order)
    expected = sorted((datetime.fromisoformat(one["timestamp"]), STATUSES[one["data"]["state"]]) for one in events)
    history = [(datetime.fromisoformat(one["at"]), one["status"]) for one in parcel["history"]]
    assert history == expected, f"{when}, and the history of {order} was {told(history)}, expected {told(expected)}"
    assert parcel["status"] == expected[-1][1], (
        f'{when}, and the status of {order} was "{parcel["status"]}", expected "{expected[-1][1]}"'
    )


def expect_printed(lab, status, before):
    lab.hint("Print the status of each error response from Pigeon, before you try to read its body.")
    printed = " ".join(line for line in lab.logs("orders")[before:].splitlines() if "/parcel HTTP" not in line)
    assert str(status) in printed, (
        f"Pigeon returned {status}, and orders printed {printed[:200] or 'nothing about it'}, expected that status"
    )


def expect_own_words(lab, response):
    lab.hint("Write the message yourself. Pigeon's codes and messages must not reach the customer.")
    for word in PIGEONS_WORDS:
        assert word not in response.text, (
            f"the customer got {response.summary}, expected a message of your own, without Pigeon's {word}"
        )


def expect_secrets_kept(lab):
    lab.hint("Never print or return a secret, or the headers that contain one.")
    lab.assert_no_leak(*SECRETS)
    logs = lab.logs("orders")
    for secret in SECRETS:
        assert secret not in logs, f"orders printed {secret}, expected its logs to contain no secret"


def told(history):
    return "[" + ", ".join(f"{status} at {time.isoformat()[11:]}" for time, status in history) + "]"
