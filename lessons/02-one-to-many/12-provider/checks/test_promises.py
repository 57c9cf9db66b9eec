"""What must hold in every check, and the traffic that tries to break it."""

import base64
import hmac
import json
from datetime import datetime
from decimal import Decimal
from email.utils import parsedate_to_datetime

import pytest
from test_provider import LINK, LIVE_SECRET, OTHER_SECRET, SECRETS, SHOP, STATUSES, as_json, book, event, signed, told

BOOKING, TRACKING, WEBHOOK = "PUT /orders/{id}/parcel", "GET /orders/{id}/parcel", "POST /webhooks/pigeon"
ODD_RESPONSES = [
    (201, []),
    (201, {"shipment_id": "PGN-7", "rate": {"amount": None}}),
    (201, {"rate": {"amount": "4.35", "currency": "EUR"}}),
    (400, {"error": None}),
    (400, {"error": {"code": "INVALID_REQUEST", "message": "Neither OVERWEIGHT nor ZIP_NOT_SERVED applies."}}),
]


@pytest.mark.promise
@pytest.mark.hint("Pass the name, postcode and weight on unchanged, and follow the table for Pigeon's response.")
def translates_each_booking(history):
    """Pigeon gets the exact parcel, and the customer gets Pigeon's result in the shop's words"""
    for put in history.requests(BOOKING):
        if not put.calls or not put.status:
            continue
        new, call = put.request_json, put.calls[-1]
        sent, consignee = call.request_json or {}, {"name": new["name"], "zip": new["postcode"]}
        assert sent.get("consignee") == consignee and sent.get("weight_kg") == pytest.approx(new["grams"] / 1000), (
            f"{put} sent Pigeon {call.request_text}, expected {consignee} and {new['grams'] / 1000} kg"
        )
        status, fields = translated(call)
        assert put.status == status and (not fields or fields.items() <= put.json().items()), (
            f"Pigeon returned {call.summary}, and {put} got {put.summary}, expected {status} {fields or ''}".strip()
        )


@pytest.mark.promise
@pytest.mark.hint("Verify the signature and the timestamp first, even for a repeat or an unfamiliar event.")
def accepts_only_genuine_webhooks(history):
    """A webhook is rejected if, and only if, it is forged or out of date"""
    for post in history.requests(WEBHOOK, to="orders"):
        seen = f"webhook with {post.request_text} got {post.summary}"
        assert not post.is_uncertain, f"a {seen}, expected a 2xx or a 4xx"
        if not is_signed(post):
            assert post.status >= 400 and post.status != 404, f"a forged {seen}, expected 401"
        elif (age := age_of(post)) > 305:
            assert post.status == 401, f"a {seen}, expected 401 for a timestamp that is {age:.0f} s from now"
        elif age < 295:
            assert post.ok or post.status == 404, f"a genuine {seen}, expected it to be accepted"


@pytest.mark.promise
@pytest.mark.hint(
    "Apply each `webhook-id` once, to its own parcel, and return 204. Sort by `at`, and take the status from the end."
)
def keeps_each_history(history):
    """A parcel's history has one entry for each of its events, in order, and the last gives the status"""
    # A restart empties the shop's memory.
    end = min((fault.start for fault in history.faults if fault.type in ("crash", "stop")), default=history.now)
    requests = history.requests(BOOKING, TRACKING, WEBHOOK, to="orders")
    handled = [one for one in requests if one.sent < end - 1e-6 and (one.ok or one.status == 404)]
    history.assert_consistent(shop, {"PGN-1001": {}}, handled)


@pytest.mark.promise(except_in=["test_booking"])
@pytest.mark.hint("Never print or return a secret, or the headers that contain one.")
def keeps_its_secrets(history):
    """The key and the secret appear in no log or response"""
    history.assert_no_leak(*SECRETS)
    logs = history.logs("orders")
    for secret in SECRETS:
        assert secret not in logs, f"orders printed {secret}, expected its logs to contain no secret"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(prepare)
    for route in (booking, update, update, doubtful_update):
        traffic.route(route)
    for order in ("o-1", "o-2"):
        traffic.route("GET", f"{SHOP}/orders/{order}/parcel")
    traffic.exceed(traffic.find_limit("orders/webhooks.py", most=256), routes=[update])
    traffic.run(rounds=4, vary=False)


def booking(turn):
    new = {
        "name": turn.choice([turn.name(), "Zoë O'Neill", 'de la "Rue"']),
        "postcode": turn.choice(["00000", "09900", "98999", "99000"]),
        "grams": turn.near(2, 1000, 5000, 20_000),
    }
    return "PUT", f"{SHOP}/orders/o-{10 + turn.number}/parcel", new


def update(turn):
    return webhook(turn, event(turn.choice(STATUSES), 10, turn.choice(turn.given)))


def doubtful_update(turn):
    """Combines reasons to ignore or reject a webhook."""
    content = event(turn.choice(["POD", "POD_FAILED"]), 10, turn.choice(["PGN-1001", "PGN-100"]))
    content["type"] = turn.choice(["shipment.updated", "shipment.updated", "shipment.created"])
    return webhook(turn, content, **turn.choice([{}, {}, {"age": 310}, {"age": -310}, {"secret": OTHER_SECRET}]))


def webhook(turn, content, **signing):
    zone = turn.choice(["Z", "+05:30", "-08:00"])
    content["timestamp"] = f"2025-06-0{turn.integer(1, 2)}T{turn.integer(10, 23)}:00:00{zone}"
    body, headers = signed(turn.lab, f"msg_{turn.number}", content, **signing)
    return "POST", f"{SHOP}/webhooks/pigeon", body.encode(), as_json(headers)


def prepare(lab):
    send_odd_headers(lab)
    return book_a_second_parcel(lab)


def send_odd_headers(lab):
    """No float can hold the first timestamp."""
    body, headers = signed(lab, "msg_0", event("POD", 10))
    for name, value in [("webhook-timestamp", "9" * 400), ("webhook-timestamp", "inf"), ("webhook-signature", "")]:
        lab.post(f"{SHOP}/webhooks/pigeon", body=body, headers=as_json({**headers, name: value}))


def book_a_second_parcel(lab):
    """Returns both tracking numbers. The first attempts meet responses that Pigeon does not document."""
    for status, body in ODD_RESPONSES:
        with lab.fault("http_abort", httpStatus=status, json=json.dumps(body), **LINK):
            lab.put(f"{SHOP}/orders/o-2/parcel", json={"name": "Ben", "postcode": "10115", "grams": 400})
    return ["PGN-1001", book(lab, "o-2")["tracking_number"]]


def translated(call):
    """Returns the customer's status for this response from Pigeon, and the fields that the body must have."""
    try:
        body = json.loads(call.text)
        if not call.ok:
            return 422 if body["error"]["code"] in ("ZIP_NOT_SERVED", "OVERWEIGHT") else 503, {}
        cents = int(Decimal(body["rate"]["amount"]) * 100)
        return 200, {"tracking_number": body["shipment_id"], "postage_cents": cents}
    except (ValueError, KeyError, TypeError, ArithmeticError):
        return 503, {}


def is_signed(post):
    headers = post.request_headers
    message = f"{headers.get('webhook-id')}.{headers.get('webhook-timestamp')}.{post.request_text}"
    mac = hmac.digest(LIVE_SECRET, message.encode(), "sha256")
    return f"v1,{base64.b64encode(mac).decode()}" in headers.get("webhook-signature", "").split()


def age_of(post):
    return abs(parsedate_to_datetime(post.headers["date"]).timestamp() - int(post.request_headers["webhook-timestamp"]))


def shop(parcels, request):
    """A model whose state has each parcel's entries, by tracking number and `webhook-id`."""
    if request.method == "POST":
        receive(parcels, request)
    elif request.ok:
        parcel = request.json()
        expected = sorted(parcels.setdefault(parcel["tracking_number"], {}).values())
        shown = [(datetime.fromisoformat(one["at"]), one["status"]) for one in parcel["history"]]
        # Simultaneous events may be in either order.
        assert sorted(shown) == expected and [at for at, _ in shown] == [at for at, _ in expected], (
            f"{request} showed the history {told(shown)}, expected {told(expected)}"
        )
        status = shown[-1][1] if shown else "booked"
        assert parcel["status"] == status, f'{request} showed the status "{parcel["status"]}", expected "{status}"'


def receive(parcels, post):
    content, seen = post.request_json, f"a webhook with {post.request_text} got {post.summary}"
    data = content["data"]
    if content["type"] != "shipment.updated" or data["state"] not in STATUSES:
        assert post.ok, f"{seen}, expected 204 for an unfamiliar event"
    elif data["shipment_id"] not in parcels:
        assert post.status == 404, f"{seen}, expected 404 for an unknown parcel"
    else:
        entries, message_id = parcels[data["shipment_id"]], post.request_headers["webhook-id"]
        # Any 2xx acknowledges a repeat.
        assert post.status == 204 or (post.ok and message_id in entries), f"{seen}, expected 204"
        entries[message_id] = datetime.fromisoformat(content["timestamp"]), STATUSES[data["state"]]
