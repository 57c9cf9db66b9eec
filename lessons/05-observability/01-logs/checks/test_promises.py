"""What must hold in every check, and the traffic that tries to break it."""

import json
from collections import Counter, defaultdict
from contextlib import suppress
from urllib.parse import quote

import pytest
from test_logs import (
    DETAILS,
    FIELDS,
    GOOD_CARD,
    KNOW_ID,
    LEVELS,
    LOG_IT,
    ONE_LINE,
    ORDERS,
    RETURN_ID,
    SEND_ID,
    SERVICE,
    SHORT_CARD,
    STOLEN_CARD,
    SUMMARY,
    TOLERANCE,
    id_of,
    level_of,
    shows,
)

TOKEN = "open-sesame"
AWKWARD = ["Cup", "thé ☕", "%s %(x)d {0}", 'a"\\\r\nb', "x" * 300]

# The checks of the exercises that come before each feature.
BEFORE_IDS = ["test_json", "test_no_forged_lines"]
BEFORE_SUMMARY = [*BEFORE_IDS, "test_callers_get_the_id", "test_callers_are_kept_apart", "test_payments_gets_the_id"]
BEFORE_CLEANING = [
    *BEFORE_SUMMARY,
    "test_one_entry_for_each_request",
    "test_keeps_the_callers_id",
    "test_an_unexpected_error",
]


@pytest.mark.promise(except_in=BEFORE_IDS)
@pytest.mark.hint(f"Keep the caller's ID unchanged, or generate one with str(uuid4()). {RETURN_ID} {SEND_ID}")
def one_id_for_each_request(history):
    """A request has the caller's ID or a new one, and payments gets the same"""
    seen = set()
    for request in served(history):
        own, given = request.request_headers.get("x-request-id"), id_of(request) or ""
        is_right = given == own if own else len(given) >= 8 and given not in seen
        assert is_right, f"{request} got the ID {given!r}, expected {own or 'a new one of eight characters or more'}"
        seen.add(given)
        for call in request.calls:
            sent = call.request_headers.get("x-request-id")
            assert sent == given, f"for {request}, payments got the ID {sent}, expected {given}"


@pytest.mark.promise(except_in=BEFORE_SUMMARY)
@pytest.mark.hint(f"{ONE_LINE} {KNOW_ID}")
def logs_only_entries(history):
    """Whatever is logged during a request is a JSON object with the four fields"""
    requests = served(history)
    for event in (*history.events("stdout", process="orders"), *history.events("stderr", process="orders")):
        for line in filter(None, event.text.split("\n")):
            if not all(entry_in(line).get(name) for name in FIELDS):
                request = next((one for one in requests if one.sent < event.t <= one.ended), None)
                assert request is None, f"during {request}, orders logged {line[:200]}, expected JSON with {FIELDS}"


@pytest.mark.promise(except_in=BEFORE_SUMMARY)
@pytest.mark.hint(SUMMARY)
def one_summary_for_each_request(history):
    """Each request has one accurate summary, even if its ID has been used before"""
    for request, entries, sharing in with_entries(history):
        found = [entry for entry in entries if "status" in entry and is_about(entry, request)]
        assert len(found) == sharing, f"{request} has {len(found)} summaries with its ID, expected {sharing}"
        took = round(request.elapsed * 1000)
        assert any(is_accurate(entry, request) for entry in found), (
            f"{request} has the summary {json.dumps(found[0])}, expected status {request.status} and about {took} ms"
        )


@pytest.mark.promise(except_in=BEFORE_CLEANING)
@pytest.mark.hint(f"Log a success as INFO, and a 4xx as INFO or WARNING. {LOG_IT}")
def levels_fit_the_outcome(history):
    """Every 5xx is logged as an error, and nothing else is"""
    for request, entries, sharing in with_entries(history):
        levels = {level_of(entry) for entry in entries}
        story = f"{request} got {request.status}, and its entries have the levels {sorted(levels)}"
        if request.status >= 500:
            assert levels & {"ERROR", "CRITICAL"}, f"{story}, expected an ERROR"
        elif sharing == 1:
            allowed = LEVELS[: 2 if request.ok else 3]
            assert levels <= set(allowed), f"{story}, expected nothing above {allowed[-1]}"


@pytest.mark.promise
@pytest.mark.hint("Logging must cope with any request, and leave the endpoints' behaviour as it was.")
def changes_no_status(history):
    """A request fails only if payments does"""
    for request in served(history):
        if request.faults():
            continue
        if not request.calls:
            assert request.status < 500, f"{request} got {request.summary} without calling payments, expected no 5xx"
        elif (expected := request.calls[-1].status) in (201, 402):
            assert request.status == expected, f"{request} got {request.summary}, expected {expected}, as from payments"


@pytest.mark.promise(except_in=BEFORE_CLEANING)
@pytest.mark.hint("Log no bodies, headers or query strings, and at most `card[-4:]`. Give callers a fixed message.")
def keeps_secrets(history):
    """Cards and tokens stay out of the log, and exceptions out of responses"""
    for request, entries, _ in with_entries(history):
        if request.status >= 500:
            assert not any(part in request.text for part in DETAILS), (
                f"{request} got {request.summary}, expected nothing about the exception"
            )
        for entry in entries:
            line = json.dumps(entry).replace(id_of(request), "/")
            has_card = SHORT_CARD in request.request_text and shows(line, SHORT_CARD)
            assert not has_card and TOKEN not in line, f"{request} logged {line[:400]}, expected no card or token"


@pytest.mark.promise(except_in=BEFORE_CLEANING)
@pytest.mark.hint(LOG_IT)
def logs_every_traceback(history):
    """Whenever payments does not respond, the request's own entries have the traceback"""
    for request, entries, _ in with_entries(history):
        if request.status >= 500 and not any(call.status for call in request.calls):
            assert any("main.py" in json.dumps(entry) for entry in entries), (
                f"payments did not respond, and no entry of {request} has a traceback, expected one"
            )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def route(method, url, body=lambda turn: None):
        return traffic.route(lambda turn: (method, f"{url(turn)}?key={TOKEN}", body(turn), headers(turn)))

    buy = route("POST", lambda turn: ORDERS, valid_order)
    route("POST", lambda turn: ORDERS, lambda turn: {"item": turn.choice(["", *AWKWARD]), "card": SHORT_CARD})
    route("POST", lambda turn: ORDERS, lambda turn: turn.choice([[SHORT_CARD], {"Card": SHORT_CARD}, None, {}]))
    show = route("GET", lambda turn: f"{ORDERS}/o-{turn.integer(0, 3)}")
    route("GET", lambda turn: f"{ORDERS}/{quote(turn.choice(AWKWARD))}")
    route("GET", lambda turn: SERVICE + turn.choice(["/", "/orders/", "/health/", "/docs", "/metrics"]))
    route("GET", lambda turn: f"{SERVICE}/health")
    route("OPTIONS", lambda turn: ORDERS)
    traffic.crowd(12, routes=[buy])
    traffic.outage("orders", to="payments", ways=["lost-response", "garbage", 404], routes=[buy, buy, show])
    traffic.trouble("malformed orders arrived", send_malformed, routes=[show])
    traffic.run(vary=False)


def send_malformed(lab):
    """Sends bodies that cannot be parsed and unusual IDs."""
    unfinished = f'{{"item": "cup", "card": "{SHORT_CARD}"'.encode()
    for own, body in (("~", unfinished), ("null", unfinished + b"\x00}"), ("Z" * 2000, unfinished + b', "item": 0}')):
        lab.post(ORDERS, body=body, headers={"Content-Type": "application/json", "X-Request-ID": own})
    yield


def valid_order(turn):
    card = turn.choice([SHORT_CARD, SHORT_CARD, GOOD_CARD, STOLEN_CARD, ""])
    return {"item": turn.choice(["cup", "kettle", "teapot"]), "card": card}


def headers(turn):
    own = turn.choice(["", f"r{turn.number}", f"App {turn.number}, %s", f'"{turn.number}\\n"', None, None])
    return {"Authorization": f"Bearer {TOKEN}"} | ({} if own is None else {"X-Request-ID": own})


def served(history):
    return [request for request in history.requests(to="orders") if request.status]


def entry_in(line):
    with suppress(ValueError):
        if isinstance(entry := json.loads(line), dict):
            return entry
    return {}


def with_entries(history):
    """Each request, the entries with its ID, and the number of requests that share that ID."""
    entries = defaultdict(list)
    for entry in map(entry_in, history.logs("orders").split("\n")):
        entries[str(entry.get("request_id"))].append(entry)
    requests = served(history)
    sharing = Counter(map(id_of, requests))
    return [(request, entries[id_of(request)], sharing[id_of(request)]) for request in requests]


def is_about(entry, request):
    """A path with escapes may be logged with or without them."""
    return entry.get("method") == request.method and ("%" in request.path or entry.get("path") == request.path)


def is_accurate(summary, request):
    ms = summary.get("ms")
    is_timed = isinstance(ms, int | float) and abs(ms - round(request.elapsed * 1000)) <= TOLERANCE
    return is_timed and summary["status"] == request.status
