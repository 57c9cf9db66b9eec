"""What you find when you look up an order in Jaeger. Each check starts with fresh services and no traces."""

import json
from collections import namedtuple

import pytest

ORDERS = "http://orders:8001/orders"
PARCELS = "http://shipping:8003/parcels"
JAEGER = "http://jaeger:16686/api/traces"
TOPIC = "paid-orders"
PACKING = 200  # ms
KETTLE = {"item": "kettle", "address": "12 Mill Lane"}

SPAN_ID = "00f067aa0ba902b7"

PLACE = "POST /orders"
CHARGE = "POST /charges"
SHOW = "GET /orders/{order_id}"

INSTRUMENT = (
    "Orders uses httpx2, so call HTTPX2ClientInstrumentor().instrument() in orders/main.py. HTTPXClientInstrumentor is "
    "for httpx."
)
INJECT = (
    "In `publish`, have propagate.inject(...) fill an empty dict, and send its items as the message's headers. It "
    "picks up the current request's context by itself."
)
EXTRACT = (
    "propagate.extract(...) only returns the context, so pass its result to the span as `context=...`. It needs a dict "
    "of strings, but Kafka's headers are pairs with values in bytes."
)
ACTIVE = "Only an active span becomes a parent. Call send_parcel inside `with tracer.start_as_current_span(...)`."
LASTING = "A span lasts as long as its `with` block, so await send_parcel inside it."
KIND = "Give each message a span with `kind=trace.SpanKind.CONSUMER`, whether or not it has a traceparent."
NO_PARCEL = (
    "Read shipping's log: the last line of a traceback says what went wrong. `object of type 'int' has no len()` means "
    "that the header values are still bytes, so call `value.decode()`."
)
LEAKED = "A context stays attached until you detach it. `with tracer.start_as_current_span(...)` does both."
EVERYTHING = (
    "Do all the work inside the span's `with` block, including json.loads. The block ends the span even if the work "
    "raises an exception."
)
UNCHANGED = "Only add headers: charge first, then await `send_and_wait` with the same key and body, and catch nothing."

Span = namedtuple("Span", "id parent service name kind ms failed")


@pytest.mark.points(2)
@pytest.mark.hint(INSTRUMENT)
def test_charge(lab):
    """The charge is in its order's trace"""
    order(lab)
    spans = trace_of_order(lab)
    assert served(spans, CHARGE), f"the trace of {PLACE} has spans from {listed(spans)}, expected payments too"
    expect_below(spans, served(spans, CHARGE)[0], served(spans, PLACE)[0])


@pytest.mark.points(2)
@pytest.mark.hint(INJECT)
def test_message(lab):
    """The message says which trace it belongs to"""
    order(lab)
    messages = lab.messages("kafka", TOPIC)
    if not messages:
        lab.hint(UNCHANGED)
    assert messages, f"an order was paid, and orders published nothing to {TOPIC}, expected a message"
    headers = dict(messages[-1].headers)
    assert "traceparent" in headers, f"the message's headers are {list(headers)}, expected a traceparent"
    context = headers["traceparent"]
    spans = traces(lab).get(context[3:35], [])
    assert served(spans, PLACE) and any(span.id == context[36:52] for span in spans), (
        f"the message has the traceparent {context}, expected it to name a span in the trace of its {PLACE}"
    )


@pytest.mark.points(2)
@pytest.mark.hint(EXTRACT)
def test_shipping(lab):
    """Shipping's work is in the order's trace"""
    ship(lab)
    spans = trace_of_order(lab)
    own = [span for span in spans if span.service == "shipping"]
    assert own, (
        f"shipping sent the parcel, and the trace of {PLACE} has spans from {listed(spans)}, expected shipping too"
    )
    for span in own:
        expect_below(spans, span, served(spans, PLACE)[0])


@pytest.mark.points(2)
@pytest.mark.hint(ACTIVE)
def test_calls_of_shipping(lab):
    """Shipping's call to orders is in the trace, below the message's span"""
    ship(lab)
    spans = trace_of_order(lab)
    asked = served(spans, SHOW)
    assert asked, f"shipping called {SHOW} for the address, and that span is not in the trace of {PLACE}"
    lab.hint(ACTIVE if consumers(spans) else KIND)
    assert consumers(ancestors(spans, asked[0])), f"shipping called {SHOW}, but not from within a span of kind CONSUMER"


@pytest.mark.points(2)
@pytest.mark.hint(LASTING)
def test_duration(lab):
    """The message's span shows how long shipping worked"""
    ship(lab)
    spans = trace_of_order(lab)
    if not consumers(spans) and any(span.service == "shipping" for span in spans):
        lab.hint(KIND)
    longest = max((span.ms for span in consumers(spans)), default=0)
    assert longest >= PACKING, (
        f"shipping worked on the parcel for more than {PACKING} ms, but its CONSUMER span in the order's trace "
        f"{f'took {longest:.0f} ms' if consumers(spans) else 'is missing'}"
    )


@pytest.mark.points(3)
@pytest.mark.hint("Each message needs its own context: inject it as you publish, and extract it as you handle it.")
def test_ten_orders(lab):
    """Ten overlapping orders make ten traces, each with its own charge and parcel"""
    lab.burst(ORDERS, times=10, method="POST", json=KETTLE)
    lab.wait(lambda: len(address_calls(lab)) >= 10, within=10)
    found = [spans for spans in traces(lab).values() if served(spans, PLACE)]
    calls = len(address_calls(lab))
    if calls != 10:
        lab.hint("Call send_parcel only once, inside the span." if calls > 10 else NO_PARCEL)
    assert calls == 10, f"ten orders arrived at once, and shipping asked for {calls} addresses, expected ten"
    assert len(found) == 10, (
        f"ten orders arrived at once, and Jaeger has {len(found)} traces with {PLACE}, expected ten"
    )
    for spans in found:
        charges, parcels = len(served(spans, CHARGE)), len(served(spans, SHOW))
        assert charges == parcels == 1, (
            f"ten orders arrived at once, and one trace has {charges} charges and {parcels} calls from shipping, "
            "expected one of each"
        )
        root = served(spans, PLACE)[0]
        for span in served(spans, CHARGE) + served(spans, SHOW):
            expect_below(spans, span, root)
        orphans = [span.name for span in spans if span.parent and not any(ancestors(spans, span))]
        assert not orphans, f"the span `{orphans[0]}` has a parent that is not in its trace, expected it there"
    lab.hint("Start the span when you start on the message, and end it when its parcel is packed.")
    longest = max((span.ms for spans in found for span in consumers(spans)), default=0)
    assert longest < 5 * PACKING, (
        f"ten orders arrived at once, and one CONSUMER span took {longest:.0f} ms, expected about {PACKING} ms"
    )


@pytest.mark.points(2)
def test_message_without_context(lab, draw):
    """A message without a valid context gets its parcel, and its own trace"""
    ship(lab)
    trace_id = new_trace_id(draw)
    variants = (
        {},
        {draw.word(): draw.word(), "note": ""},
        {"traceparent": draw.word(), "source": "café"},
        {"traceparent": ""},
        {"traceparent": f"00-{'z' * 32}-{SPAN_ID}-01"},
        {"traceparent": f"00-{'0' * 32}-{SPAN_ID}-01"},
        {"traceparent": f"ff-{trace_id}-{SPAN_ID}-01"},
    )
    # Orders stores these, but publishes nothing, so they have no parcels yet.
    with lab.fault("http_abort", httpStatus=503, from_="orders", to="payments"):
        lab.burst(ORDERS, times=len(variants), method="POST", json=KETTLE)
    lab.hint("Other services may send other headers, or none. Pass them all to propagate.extract(...), which copes.")
    for number, headers in enumerate(variants, start=2):
        publish(lab, f"o-{number}", headers)
        assert lab.wait(lambda: lab.get(f"{PARCELS}/o-{number}").ok, within=5, every=0.4), (
            f"a message arrived with the headers {headers}, and shipping did not handle it, expected a parcel"
        )
    found = traces(lab)
    assert trace_id not in found, "a traceparent had the invalid version ff, and shipping used it, expected a new trace"
    lab.hint(LEAKED)
    assert all(len(served(spans, SHOW)) <= 1 for spans in found.values()), (
        "messages without a context followed an order, and the work for several is in one trace, expected one each"
    )


@pytest.mark.points(2)
def test_failed_message(lab, draw):
    """A message that fails is marked as an error, and does not affect the next one"""
    placed = ship(lab)
    failed = {}  # What went wrong, by trace ID.

    def fail(story, body):
        trace_id = new_trace_id(draw)
        failed[trace_id] = story
        headers = {"source": "café", "traceparent": f"00-{trace_id}-{SPAN_ID}-01", "version": "1", "note": ""}
        expect_logged(story, body, headers)

    def expect_logged(story, body, headers):
        logged = len(lab.logs("shipping"))
        lab.publish("kafka", TOPIC, body, key=placed["id"], headers=headers)
        lab.hint("Let the exception reach `read`, which logs it and moves on to the next message.")
        assert lab.wait(lambda: "Traceback" in lab.logs("shipping")[logged:], within=30, every=0.5), (
            f"{story}, and shipping logged no traceback, expected one"
        )

    def succeed(headers):
        before = len(address_calls(lab))
        publish(lab, placed["id"], headers)
        lab.hint(NO_PARCEL)
        assert lab.wait(lambda: len(address_calls(lab)) > before, within=5), (
            f"a good message with the headers {headers} followed a bad one, and shipping did not handle it"
        )
        lab.sleep(0.5)

    missing, text = draw.id("o-"), draw.word()
    fail(f"a message named the order {missing}, which does not exist", json.dumps({"order_id": missing}))
    succeed({})
    fail(f"a message's body was `{text}`, which is not JSON", text)
    fail("a message's body had no order_id", "{}")
    fail("a message's body was a list", "[]")
    fail("a message's body was empty", "")
    succeed({"traceparent": draw.word()})
    expect_logged("a message had no headers, and its body was not JSON", draw.word(), {})
    for failure in lab.every_failure("shipping", to="orders", ways=["reset", "refused", "silent", 503, "garbage"]):
        with failure:
            if failure.number:
                fail(str(failure), json.dumps({"order_id": placed["id"]}))
    succeed({})
    found = traces(lab)
    for trace_id, story in failed.items():
        spans = consumers(found.get(trace_id, []))
        lab.hint(EVERYTHING if any(consumers(found.get(other, [])) for other in failed) else EXTRACT)
        assert spans, f"{story}, and the trace that its traceparent names has no CONSUMER span, expected one"
        lab.hint(
            "Let the exception leave the span's `with` block, which marks the span. `read` then catches and logs it."
        )
        assert any(span.failed for span in spans), f"{story}, and its span is not marked as an error"
    later = [
        spans for key, spans in found.items() if key not in failed and served(spans, SHOW) and not served(spans, PLACE)
    ]
    lab.hint(LEAKED)
    assert len(later) == 3, (
        f"three messages without a valid context followed bad ones, and they started {len(later)} traces, expected 3"
    )
    for spans in later:
        lab.hint(KIND)
        assert consumers(spans), "a message had no valid context, and its trace has no CONSUMER span, expected one"
        lab.hint("Mark a span as an error only if its work has failed.")
        assert not any(span.failed for span in spans), "a message was handled, and its span is marked as an error"
    lab.hint(f"{KIND} {EVERYTHING}")
    assert any(span.failed for key in found.keys() - failed.keys() for span in consumers(found[key])), (
        "a message without headers failed, and no new trace has a CONSUMER span marked as an error, expected one"
    )


@pytest.mark.points(1)
@pytest.mark.hint(UNCHANGED)
def test_orders_work_as_before(lab):
    """Each paid order is published once, and a failure still fails the request"""
    paid = []
    for failure in lab.every_failure("orders", to="payments", ways=[503, 402, "refused", "silent", "slow"]):
        with failure:
            if failure.way in (None, "slow"):
                paid.append(order(lab)["id"])
            else:
                response = lab.post(ORDERS, json=KETTLE)
                assert response.status >= 500, f"the charge failed, and {PLACE} got {response.status}, expected a 5xx"
    lab.sleep(1)
    sent = [(message.key, json.loads(message.body.text)) for message in lab.messages("kafka", TOPIC)]
    expected = [(placed, {"order_id": placed}) for placed in paid]
    assert sent == expected, f"two of six orders were paid; the keys and bodies were {sent}, expected {expected}"
    parcel, expected = lab.get(f"{PARCELS}/{paid[-1]}"), {"item": KETTLE["item"], "to": KETTLE["address"]}
    lab.hint(NO_PARCEL)
    assert parcel.ok and parcel.json() == expected, f"the paid order's parcel was {parcel.text}, expected {expected}"
    lab.hint(UNCHANGED)
    lab.crash("kafka")
    response = lab.post(ORDERS, json=KETTLE, timeout=45)
    assert not response.ok, f"Kafka was down, and {PLACE} got {response.status}, expected an error"


def order(lab):
    response = lab.post(ORDERS, json=KETTLE)
    if response.status != 201:
        lab.hint("Read the log of orders: the last line of a traceback says what went wrong.")
    assert response.status == 201, f"{PLACE} got {response.status or response.error}, expected 201"
    return response.json()


def ship(lab):
    """Orders a kettle, and waits for its parcel."""
    placed = order(lab)
    sent = lab.wait(lambda: lab.get(f"{PARCELS}/{placed['id']}").status == 200, within=5)
    if not sent:
        lab.hint(NO_PARCEL)
    # Leaves out this check's own requests.
    log = " ".join(line for line in lab.logs("shipping").splitlines() if "GET /parcels" not in line)
    assert sent, f"an order was paid, and shipping sent no parcel within 5 s. Its log ends with: {log[-300:]}"
    return placed


def publish(lab, order_id, headers):
    lab.publish("kafka", TOPIC, json={"order_id": order_id}, key=order_id, headers=headers)


def new_trace_id(draw):
    return "".join(f"{draw.integer(1, 0xFFFFFFFF):08x}" for _ in range(4))


def address_calls(lab):
    return lab.events("http.request", from_="shipping", to="orders")


def traces(lab):
    """The spans of each trace in Jaeger, by trace ID."""
    lab.sleep(1.5)  # Services export once a second.
    found = {}
    for service in ("orders", "payments", "shipping"):
        for trace in lab.get(f"{JAEGER}?service={service}&limit=1000").json()["data"]:
            found[trace["traceID"]] = [span_of(span, trace["processes"]) for span in trace["spans"]]
    return found


def span_of(span, processes):
    tags = {tag["key"]: tag["value"] for tag in span["tags"]}
    return Span(
        id=span["spanID"],
        parent=next((one["spanID"] for one in span["references"] if one["refType"] == "CHILD_OF"), None),
        service=processes[span["processID"]]["serviceName"],
        name=span["operationName"],
        kind=tags.get("span.kind"),
        ms=span["duration"] / 1000,
        failed=tags.get("otel.status_code") == "ERROR",
    )


def trace_of_order(lab):
    """The spans of the only order."""
    found = [spans for spans in traces(lab).values() if served(spans, PLACE)]
    assert len(found) == 1, f"there was one order, and Jaeger has {len(found)} traces with {PLACE}, expected one"
    return found[0]


def served(spans, name):
    """The spans that FastAPI has created for this endpoint."""
    return [span for span in spans if span.name == name and span.kind == "server"]


def consumers(spans):
    return [span for span in spans if span.service == "shipping" and span.kind == "consumer"]


def ancestors(spans, span):
    by_id = {one.id: one for one in spans}
    while span := by_id.pop(span.parent, None):
        yield span


def expect_below(spans, span, root):
    assert root in ancestors(spans, span), (
        f"the span `{span.name}` of {span.service} has the right trace ID, but its parents do not lead to {root.name}"
    )


def listed(spans):
    return " and ".join(sorted({span.service for span in spans}))
