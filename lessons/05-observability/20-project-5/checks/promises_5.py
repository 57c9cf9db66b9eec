"""What must hold in milestone 5: logs, metrics and traces."""

import json
from collections import Counter
from contextlib import suppress
from urllib.parse import unquote

import pytest
from audience import API, own_services
from books import SCRIPTED, books_of, customer_of, is_secret, key_of
from money import order_takers
from promises_2 import attempts_to_charge
from promises_3 import attempts_to_mail, messages_by_key
from test_5_observing import COUNTER, ENTRY, HISTOGRAM, MEASURE, PASS_ON, ROUTE, SECRET, STORE, samples


def served(history):
    return [one for one in history.requests(to="api") if one.status and one.path != "/metrics"]


def has_crashed(history):
    return any(fault.type == "crash" for fault in history.faults)


@pytest.mark.promise(except_in=SCRIPTED)
@pytest.mark.hint("Return `X-Request-ID` with every response, even after an exception: the caller's, or a new one.")
def returns_a_request_id(history):
    """Every response has the caller's request ID, or else a new one"""
    seen = set()
    for one in served(history):
        sent, found = one.request_headers.get("x-request-id"), one.headers.get("x-request-id")
        is_right = found == sent if sent else found and found not in seen
        assert is_right, f"{one} got {one.status} with the X-Request-ID {found!r}, expected {sent or 'a new one'}"
        seen.add(found)


@pytest.mark.promise(within=3, except_in=SCRIPTED)
@pytest.mark.hint(ENTRY)
def logs_every_request(history, lab):
    """api logs every request with its ID, method, path and status"""
    if has_crashed(history):
        return
    logged = set()
    for line in lab.logs("api").splitlines():
        with suppress(ValueError, KeyError, TypeError):
            entry = json.loads(line)
            if {"time", "level", "message"} <= set(entry):
                path = unquote(str(entry["path"])).partition("?")[0]
                logged.add((entry["request_id"], entry["method"], path, str(entry["status"])))
    for one in served(history):
        expected = one.headers.get("x-request-id"), one.method, unquote(one.path).partition("?")[0], str(one.status)
        assert expected in logged, f"api logged no complete JSON line for {one}, expected one with {expected}"


@pytest.mark.promise(within=3, except_in=SCRIPTED)
@pytest.mark.hint(PASS_ON)
def passes_the_request_id_on(history, lab):
    """The selling side logs each new order's request ID, even one that api has made up"""
    if history.faults:
        return
    books, log = books_of(history), "".join(lab.logs(service) for service in order_takers(lab))
    lab.hint(PASS_ON)
    for post in books.orders.values():
        # api may pass on only one of several copies.
        copies = [one for one in books.posts if key_of(one) == key_of(post)] if key_of(post) else [post]
        ids = [one.headers.get("x-request-id", "") for one in copies]
        assert any(name in log for name in ids), (
            f"{post} had the ID {ids[0]}, and the selling side did not log it, expected a line with that `request_id`"
        )


@pytest.mark.promise(within=0, except_in=SCRIPTED)
@pytest.mark.hint(SECRET)
def logs_no_secret(history, lab):
    """No log has a card or a token"""
    cards = {post.request_json["card"].split()[0] for post in books_of(history).posts}
    tokens = {one.request_headers["authorization"].rpartition(".")[2] for one in served(history) if customer_of(one)}
    for service in sum(own_services(lab), []):
        log = lab.logs(service)
        for secret in filter(is_secret, sorted(cards | tokens)):
            what = "the card" if secret in cards else "the token that ends in"
            assert secret not in log, f"{service} logged {what} {secret}, expected it left out"


@pytest.mark.promise(within=3, except_in=SCRIPTED)
@pytest.mark.hint(f"{MEASURE} {ROUTE}")
def measures_every_request(history, lab):
    """Every request is counted and timed, and no route has an ID"""
    if has_crashed(history):
        return
    books, measured, sent = books_of(history), Counter(), Counter()
    for metric, labels, value in samples(lab):
        measured[metric, labels.get("method"), labels.get("status") if metric == COUNTER else None] += value
        ids = {*books.concerts, *books.orders} & set(labels.get("route", "").split("/"))
        assert not ids, f"{metric} had the labels {labels}, expected no ID"
    for one in served(history):
        sent.update([(COUNTER, one.method, str(one.status)), (f"{HISTOGRAM}_count", one.method, None)])
    for (metric, method, status), count in sent.items():
        found = measured[metric, method, status]
        # Health checks and scrapes are GET requests too.
        assert found >= count if method == "GET" else found == count, (
            f"{metric} had {found:g} {method} requests with {status or 'any status'}, expected {count}"
        )
    waits = [one.elapsed for one in served(history) if one.method == "POST"]
    timed = measured[f"{HISTOGRAM}_sum", "POST", None]
    assert abs(timed - sum(waits)) <= 0.1 * len(waits), (
        f"{HISTOGRAM} had {timed:.2f} s for all orders, expected about the {sum(waits):.2f} s that callers waited"
    )


@pytest.mark.promise(within=0, except_in=SCRIPTED)
@pytest.mark.hint("Prometheus needs to know the format, so return the metrics with `media_type=CONTENT_TYPE_LATEST`.")
def names_the_format(history, lab):
    """/metrics has a Content-Type that Prometheus accepts"""
    kind = lab.get(f"{API}/metrics").headers.get("content-type", "")
    assert "text/plain" in kind or "openmetrics" in kind, f"/metrics had the Content-Type {kind!r}, expected text/plain"


@pytest.mark.promise(within=0, except_in=SCRIPTED)
@pytest.mark.hint(f"{STORE} That goes for retries and restarts too.")
def keeps_each_purchase_in_its_trace(history, lab):
    """Every charge, message and email carries the trace ID of its order"""
    charges, messages, emails = attempts_to_charge(history), messages_by_key(history), attempts_to_mail(history)
    for name, post in books_of(history).orders.items():
        trace = post.request_headers.get("traceparent", "")[3:35]
        steps = [(call, call.request_headers.items()) for call in charges.get(name, []) + emails.get(name, [])]
        steps += [("the message in Kafka", message.headers) for message in messages.get(name, [])]
        for what, headers in steps:
            sent = {header.lower(): value for header, value in headers}.get("traceparent", "")
            # If the caller sent no trace, the first charge shows which one api began.
            trace = trace or sent[3:35]
            assert trace and sent[3:35] == trace, (
                f"{what} for order {name} had the traceparent {sent!r}, expected the trace {trace or 'of the order'}"
            )
