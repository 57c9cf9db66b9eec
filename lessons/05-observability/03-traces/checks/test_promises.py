"""What must hold in every check, and the traffic that tries to break it."""

import json
import re
from collections import Counter

import pytest
from test_traces import (
    EVERYTHING,
    EXTRACT,
    INJECT,
    INSTRUMENT,
    NO_PARCEL,
    ORDERS,
    PACKING,
    PARCELS,
    PLACE,
    SHOW,
    SPAN_ID,
    TOPIC,
    UNCHANGED,
    ancestors,
    consumers,
    new_trace_id,
    served,
    traces,
)

TRACEPARENT = re.compile(r"00-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-([0-9a-f]{2})")
UNTRACED = ["test_charge", "test_message_without_context", "test_orders_work_as_before"]


@pytest.mark.promise
@pytest.mark.hint(UNCHANGED)
def publishes_each_paid_order(history):
    """A valid order is accepted and published, whatever its headers are"""
    published = {message.key for message in history.messages("kafka", TOPIC)}
    for post in history.requests(PLACE):
        assert post.faults() or not post.is_uncertain, f"{post} got {post.summary}, expected no failure without a fault"
        assert not post.ok or post.json()["id"] in published, f"{post} got {post.summary}, expected its message too"


@pytest.mark.promise(except_in=UNTRACED)
@pytest.mark.hint(f"{INJECT} {INSTRUMENT}")
def propagates_its_own_context(history):
    """An order's charge and message carry the same trace ID, which is the caller's if it sent one"""
    first = {message.key: message for message in reversed(history.messages("kafka", TOPIC))}
    for post in history.requests(PLACE):
        if post.ok and (message := first.get(post.json()["id"])):
            charges = [call.request_headers for call in post.calls if call.to == "payments"]
            found = [trace_id_in(headers) for headers in (*charges, message.headers)]
            own = trace_id_in(post.request_headers)
            assert all(found) and set(found) == {own or found[0]}, (
                f"the charge and the message of {message.key} have the trace IDs {found}, expected {own or 'the same'}"
            )


@pytest.mark.promise(within=10, except_in=["test_charge", "test_message"])
@pytest.mark.hint(NO_PARCEL)
def ships_each_order(history, lab):
    """Every accepted order gets its parcel, even if its trace is not recorded"""
    for order in (post.json() for post in history.requests(PLACE) if post.ok):
        parcel, expected = lab.get(f"{PARCELS}/{order['id']}"), {"item": order["item"], "to": order["address"]}
        assert parcel.ok and parcel.json() == expected, f"{order['id']} has {parcel.text}, expected {expected}"


@pytest.mark.promise(within=10, except_in=[*UNTRACED, "test_message", "test_shipping", "test_failed_message"])
@pytest.mark.hint(f"{EXTRACT} {EVERYTHING}")
def one_span_for_each_message(history, lab):
    """Each message has a span below the one that it names, which shows how its handling went"""
    found, copies = traces(lab), Counter()
    for message in history.messages("kafka", TOPIC):
        context = context_in(message.headers)
        # The lowest bit of the flags says whether the trace is recorded.
        if context and int(context[3], 16) & 1:
            spans = found.get(context[1], [])
            own = [span for span in consumers(spans) if is_below(spans, span, context[2])]
            copies[context[0]] += 1
            story = f"the message `{message.body.text}` had the traceparent {context[0]}"
            assert len(own) >= copies[context[0]], f"{story}, and has no CONSUMER span below it, expected one"
            expect_outcome(story, spans, own, is_valid='"o-' in message.body.text)


@pytest.mark.promise
@pytest.mark.hint(UNCHANGED)
def keeps_the_body(history):
    """An order's message has the same body as before, whatever its context is"""
    first = {message.key: message for message in reversed(history.messages("kafka", TOPIC))}
    for post in history.requests(PLACE):
        if post.ok and (message := first.get(post.json()["id"])):
            text, expected = message.body.text, {"order_id": message.key}
            assert json.loads(text) == expected, f"{post} published {text}, expected {json.dumps(expected)}"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def place(turn):
        order = {"item": turn.choice(["cup", "kettle", "teapot"]), "address": turn.choice(["", "Rue de l'Été 3"])}
        flags = ["01", "00", None][len(turn.history.requests(PLACE)) % 3]
        return "POST", ORDERS, order, flags and context_headers(turn, flags)

    def bad_message(turn):
        """a message that shipping cannot handle"""
        body = json.dumps(turn.choice([None, 7, {"order_id": None}, {"order_id": "lost"}]))
        turn.lab.publish("kafka", TOPIC, body, headers=context_headers(turn, "01"))

    def keyless_message(turn):
        """a paid order's message without a key"""
        if paid := [post.json()["id"] for post in turn.history.requests(PLACE) if post.ok]:
            turn.lab.publish("kafka", TOPIC, json={"order_id": paid[-1]}, headers=context_headers(turn, "03"))

    for route in (place, bad_message, keyless_message):
        traffic.route(route)
    traffic.route("GET", "http://orders:8001/health")
    traffic.route("GET", f"{ORDERS}/o-1")
    traffic.crowd(4, routes=[place])
    traffic.outage("orders", to="payments", ways=["reset"], routes=[place])
    traffic.run(rounds=1, vary=False)


def context_headers(turn, flags):
    traceparent = f"00-{new_trace_id(turn)}-{SPAN_ID}-{flags}"
    decoy = f"00-{'1' * 32}-{SPAN_ID}-01"
    context = {"baggage": "plan=gold", "traceparent": traceparent, "tracestate": "shop=1"}
    return {"old-traceparent": decoy, **context, "traceparent-of-batch": decoy}


def context_in(headers):
    return TRACEPARENT.fullmatch(dict(headers).get("traceparent", ""))


def trace_id_in(headers):
    context = context_in(headers)
    return context and context[1]


def is_below(spans, span, parent):
    return any(one.parent == parent for one in (span, *ancestors(spans, span)))


def expect_outcome(story, spans, own, is_valid):
    has_failed = any(span.failed for span in own)
    if not is_valid:
        assert has_failed, f"{story} and failed, but its span reports success, expected an error"
        return
    assert not has_failed, f"{story}, and its span is marked as an error, expected success"
    longest = max(span.ms for span in own)
    assert PACKING <= longest < 5 * PACKING, f"{story}, and its span took {longest:.0f} ms, expected about {PACKING} ms"
    assert any(is_below(spans, call, span.id) for call in served(spans, SHOW) for span in own), (
        f"{story}, and its span has no call to orders below it, expected one"
    )
