"""What you find in the log when you look for one request. Each check starts with fresh, healthy services."""

import json
import re
from contextlib import suppress
from datetime import UTC, datetime

import pytest

SERVICE = "http://orders:8001"
ORDERS = f"{SERVICE}/orders"
PAYMENTS = "http://payments:8002"
GOOD_CARD = "5555 5555 5555 4444"
STOLEN_CARD = "4000 0000 0000 0002"
# No group of its digits is likely to turn up in a log by chance.
SHORT_CARD = "3759 816427 39586"
CUP = {"item": "cup", "card": GOOD_CARD}
FIELDS = ("time", "level", "message", "request_id")
LEVELS = ("DEBUG", "INFO", "WARNING", "ERROR", "CRITICAL")
TOLERANCE = 20  # ms
LONG_ID = "App/2.1 (Phone; en-GB) user=17, try:" + "-Ab.9_z" * 40
# Parts of exceptions' messages that `assert_no_leak` does not recognise by itself.
DETAILS = ("Expecting value", "JSONDecodeError", "KeyError", "connection attempts failed", "Server disconnected")
# The last line of a traceback, in JSON.
RAISED = r'\\n[A-Za-z_][\w.]*(: |")'

ONE_LINE = (
    "Keep the traceback inside the entry: add `self.formatException(record.exc_info)` as a field. Catch every "
    "`Exception` in the middleware and do not raise it again, or uvicorn prints it over many lines."
)
JSON_FIRST = "Build a dict in the formatter, and return json.dumps(...) of it. Every entry has to go through it."
SUMMARY = (
    "Write one summary entry in the middleware, after `call_next`, with method, path, status and ms as separate "
    "fields. The formatter has to copy them into the entry: `entry |= getattr(record, 'fields', {})`."
)
RETURN_ID = "Put the ID in every response: response.headers['X-Request-ID'] = ..."
SEND_ID = "Send the current request's ID with the call to payments: headers={'X-Request-ID': ...}"
KNOW_ID = "Set a ContextVar in the middleware before anything is logged, and read it in the formatter."
NOT_GLOBAL = (
    "While one request waits for payments, the others overwrite a global variable. A ContextVar has a separate value "
    "for each request."
)
LOG_IT = "Catch the exception from `call_next`, log it with log.exception(...), and return a 500 yourself."


@pytest.mark.points(2)
def test_json(lab):
    """Each line is a JSON object with a time, a level, a message and an ID"""
    times = []
    for _ in range(2):
        written, charged = reader(lab, "orders"), reader(lab, "payments")
        order(lab)
        lab.hint(JSON_FIRST)
        entries = written()
        assert entries, "a customer placed an order, and orders logged nothing, expected at least one entry"
        for entry in entries:
            expect_fields(lab, entry)
        lab.hint("Take each entry's time from `record.created`.")
        times.append(entries[-1]["time"])
        for charge in charged():
            own, actual = seconds(times[-1]), seconds(charge["time"])
            assert own is not None, f"an entry has the time {times[-1]!r}, expected seconds since 1970 or ISO 8601"
            assert abs(own - actual) < 2, (
                f"payments charged an order at {charge['time']}, and its last entry in orders has the time {times[-1]}"
            )
        lab.sleep(3)
    assert times[0] != times[1], f"two orders came 3 s apart, and both were logged with the time {times[0]}"


@pytest.mark.points(2)
@pytest.mark.hint("json.dumps escapes quotes and line breaks. If you assemble the line yourself, callers can break it.")
def test_no_forged_lines(lab):
    """Callers cannot forge log entries"""
    written = reader(lab, "orders")
    responses = [
        lab.get(f"{ORDERS}/o-1%0A%7B%22level%22:%22CRITICAL%22%7D"),
        lab.get(f"{ORDERS}/o-%25s%25d%5C%09%C3%A9"),
        order(lab, item='cup"}\n{"level": "CRITICAL"}'),
        order(lab, item='cup", "level": "CRITICAL'),
        order(lab, item="%s {cup} \\x"),
        lab.post(f"{ORDERS}?level=CRITICAL", json={"level": "CRITICAL"}),
        order(lab, headers={"X-Request-ID": 'r-1", "level": "CRITICAL'}),
    ]
    forged = [entry for entry in written() if entry.get("level") == "CRITICAL"]
    assert not forged, f"a caller sent quotes and line breaks, and the log has a forged entry: {json.dumps(forged[0])}"
    lab.hint("Logging must cope with any text. Pass what the caller sent as an argument or a field, not as a format.")
    for response, status in zip(responses, (404, 404, 422, 422, 422, 422, 201)):
        assert response.status == status, (
            f"a caller sent special characters, and got {response.status or response.error}, expected {status}"
        )


@pytest.mark.points(3)
def test_one_entry_for_each_request(lab, draw):
    """Each request has one summary entry with its method, path, status and duration"""
    for story, method, path, body, status in requests(draw):
        written = reader(lab, "orders")
        response = send(lab, method, path, body)
        lab.hint("Return the response that `call_next` gave you, and leave the endpoints' behaviour as it was.")
        assert response.status == status, f"{story}, and got {response.status or response.error}, expected {status}"
        assert isinstance(response.json(), dict), f"{story}, and the body was {response.text}, expected an object"
        expect_summary(lab, story, response, written())
    written = reader(lab, "orders")
    with lab.fault("http_delay", fixedDelay=draw.integer(1100, 2900), from_="orders", to="payments"):
        response = order(lab)
    expect_summary(lab, "payments took more than a second", response, written())


@pytest.mark.points(3)
def test_callers_get_the_id(lab, draw):
    """Every response carries the ID that is in the log"""
    seen = []
    sent = requests(draw)
    for story, method, path, body, _ in (sent[0], *sent):
        written = reader(lab, "orders")
        response = send(lab, method, path, body)
        given = expect_id(lab, story, response, written())
        lab.hint("Generate a new ID for each request, with str(uuid4()).")
        assert given not in seen, f"two requests got the same X-Request-ID, {given}, expected a new one for each"
        seen.append(given)
    lab.restart("orders")
    lab.wait_ready("orders")
    given = id_of(order(lab))
    lab.hint("A counter starts over after a restart, and short IDs soon collide. Use str(uuid4()).")
    assert given not in seen, f"orders restarted, and then reused the X-Request-ID {given}, expected a new one"
    short = [one for one in seen if len(one) < 8]
    assert not short, f"orders generated the X-Request-ID {short[0]}, expected at least eight characters"


@pytest.mark.points(3)
def test_callers_are_kept_apart(lab):
    """When requests overlap, each entry has its own request's ID"""
    written, charged = reader(lab, "orders"), reader(lab, "payments")
    responses = lab.burst(ORDERS, times=5, method="POST", json=CUP)
    responses += lab.load(ORDERS, every=0.02, for_=0.1, method="POST", json=CUP)
    story = f"{len(responses)} orders overlapped"
    given = [id_of(response) for response in responses]
    different = len(set(given) - {None})
    lab.hint(NOT_GLOBAL if different else RETURN_ID)
    assert different == len(given), f"{story}, and they got {different} different X-Request-IDs, expected one each"
    entries = written()
    own = [[entry for entry in entries if entry.get("request_id") == one] for one in given]
    lab.hint(NOT_GLOBAL if any(own) else KNOW_ID)
    assert sum(map(len, own)) == len(entries), f"{story}, and some entries have an ID that no caller received"
    counts = [len(found) for found, response in zip(own, responses) if response.status == 201]
    assert len(set(counts)) <= 1, (
        f"{story}; one has {max(counts)} entries with its ID and another {min(counts)}, expected the same number"
    )
    # The summary entry is a later step of the lesson.
    if any("status" in entry for entry in entries):
        for response, found in zip(responses, own):
            expect_summary(lab, story, response, found)
    sent = [entry["request_id"] for entry in charged()]
    lab.hint(SEND_ID)
    assert sorted(map(str, sent)) == sorted(given), (
        f"{story}, and payments received {len(set(sent) & set(given))} of their IDs, expected each of them once"
    )


@pytest.mark.points(3)
@pytest.mark.hint(SEND_ID)
def test_payments_gets_the_id(lab):
    """The ID leads to the entry in which payments says why it declined a card"""
    charged = reader(lab, "payments")
    response = order(lab, card=STOLEN_CARD)
    if response.status != 402:
        lab.hint("Return the response that `call_next` gave you, and leave the endpoints' behaviour as it was.")
    assert response.status == 402, f"a customer used a stolen card, and got {response.status}, expected 402"
    expect_passed_on(lab, response, charged())


@pytest.mark.points(1)
def test_keeps_the_callers_id(lab, draw):
    """A caller's own ID is kept and passed on"""
    own, short = draw.id(f"{draw.name()}-"), str(draw.integer(1, 9))
    for sent in (own, own, short, "0B1E7C52-9D4A-4F3B-8A61-5C2D7E9F0A13", LONG_ID + draw.word(), None, "", ""):
        written, charged = reader(lab, "orders"), reader(lab, "payments")
        response = order(lab, headers=None if sent is None else {"X-Request-ID": sent})
        story = f"the caller sent {'no' if sent is None else 'an empty' if not sent else sent + ' as its'} X-Request-ID"
        given = id_of(response)
        if sent:
            lab.hint("Use the caller's X-Request-ID unchanged, and return it in the response.")
            assert given == sent, f"{story}, and got {given} back, expected the same ID"
        else:
            lab.hint("Generate an ID if the header is missing or empty: `request.headers.get(...) or str(uuid4())`.")
            assert len(given or "") >= 8 and given != kept, f"{story}, and got {given!r} back, expected a new ID"
        kept = given
        expect_id(lab, story, response, written())
        expect_passed_on(lab, response, charged())
    for path in ("/health", "/orders/o-404"):
        written = reader(lab, "orders")
        own = draw.id("mobile-")
        response = lab.get(SERVICE + path, headers={"X-Request-ID": own})
        expect_id(lab, f"a caller sent its own ID with GET {path}", response, written(), own)


@pytest.mark.points(3)
def test_an_unexpected_error(lab):
    """However payments fails, the traceback goes to the log and not to the caller"""
    maintain(lab, True)
    written = reader(lab, "orders")
    response = order(lab, headers={"X-Request-ID": "mobile-18"})
    expect_failure(lab, "payments returned a web page", response, written, f"Expecting value|{RAISED}", "mobile-18")
    maintain(lab, False)
    ways = ["refused", "reset", "silent", 400, 429, 500, 503, "empty", "slow"]
    for failure in lab.every_failure("orders", to="payments", ways=ways):
        written = reader(lab, "orders")
        own = f"mobile-{failure.number}" if failure.number % 2 else None
        with failure:
            response = order(lab, headers=own and {"X-Request-ID": own})
        if failure.way in (None, "slow"):
            lab.hint("Logging must not change what happens to an order. Leave the call and its timeout as they were.")
            assert response.status == 201, f"payments was back, and an order got {response.status}, expected 201"
            expect_summary(lab, "payments was back", response, written())
        else:
            # An error from payments need not cause an exception.
            cause = f"httpx|{RAISED}" if failure.way in ("refused", "reset", "silent") else None
            expect_failure(lab, "payments failed", response, written, cause, own)


@pytest.mark.points(2)
@pytest.mark.hint("ERROR is for failures that your team must fix. Log a success as INFO, and a 4xx as INFO or WARNING.")
def test_levels(lab, draw):
    """Normal events and callers' mistakes are not logged as errors"""

    def expect_quiet(story, status, entries):
        allowed = LEVELS[: 2 if status < 400 else 3]
        loud = [entry for entry in entries if level_of(entry) not in allowed]
        assert not loud, f"{story}, and orders logged {json.dumps(loud[0])}, expected nothing above {allowed[-1]}"

    for story, method, path, body, status in requests(draw):
        written = reader(lab, "orders")
        send(lab, method, path, body)
        expect_quiet(story, status, written())
    written = reader(lab, "orders")
    with lab.fault("http_delay", fixedDelay=4000, from_="orders", to="payments"):
        order(lab, headers={"X-Request-ID": "7"})
    expect_quiet("a customer ordered a kettle, which took 4 s", 201, written())


@pytest.mark.points(2)
def test_no_card_numbers(lab, draw):
    """No card number or token reaches the log, however the request ends"""
    card, secret = new_card(draw), draw.word() + draw.word()
    tokens = {"Authorization": f"Bearer {secret}-1", "Cookie": f"session={secret}-2", f"X-{draw.name()}": f"{secret}-3"}
    query = f"token={secret}-4&{draw.word()}={secret}-5"

    def lines_of(story, method, path, body=None):
        """Sends a request with tokens, and returns what orders logged, without the request's ID."""
        before = len(lab.logs("orders"))
        response = send(lab, method, f"{path}?{query}", body, tokens)
        lines = lab.logs("orders")[before:].split("\n")
        leaked = [line for line in lines if secret in line]
        lab.hint("Headers and query strings can contain tokens. Log `request.url.path`, and neither of those.")
        assert not leaked, f"{story}, with tokens in its headers and query string, and orders logged: {leaked[0][:400]}"
        return [line.replace(id_of(response) or "/", "/") for line in lines]

    def pay(story, card, body=None, **fields):
        lines = lines_of(story, "POST", "/orders", body or {"card": card, **fields})
        lab.hint(
            "The order, the request body and validation errors all contain the card. Log the useful fields one by "
            "one, and at most `card[-4:]`."
        )
        for line in lines:
            assert not shows(line, str(card)), f"{story} with the card {card}, and orders logged: {line[:400]}"

    for separator in (" ", "", "-"):
        pay("a customer paid", card.replace(" ", separator), item="cup")
    pay("a customer paid", SHORT_CARD, item="cup")
    pay("a customer tried to pay", STOLEN_CARD, item="cup")
    pay("a caller ordered an unknown item", card, item=draw.word())
    pay("a caller sent an order without an item", card)
    pay("a caller sent a number instead of a string", int(card.replace(" ", "")), item="cup")
    pay("a caller sent broken JSON", card, body=f'{{"card": "{card}", ')
    for path in ("/orders/o-1", "/orders/o-404", "/nowhere"):
        lines_of(f"a caller sent GET {path}", "GET", path)
    for failure in lab.every_failure("orders", to="payments", ways=["refused", "silent", 500]):
        with failure:
            if failure.number:
                pay("payments failed, a customer tried to pay", card, item="cup")
    maintain(lab, True)
    pay("payments returned a web page, a customer tried to pay", card, item="cup")


def requests(draw):
    """One request for each way in which a healthy service can respond: story, method, path, body and status."""
    missing, item, path = draw.id("o-"), draw.word(), f"/{draw.word()}"
    method = draw.choice(["DELETE", "PUT", "PATCH"])
    return (
        ("a customer ordered a cup", "POST", "/orders", CUP, 201),
        ("a customer looked at an order", "GET", f"/orders/o-1?view={draw.word()}", None, 200),
        ("a health check arrived", "GET", "/health", None, 200),
        ("a card was declined", "POST", "/orders", CUP | {"card": STOLEN_CARD}, 402),
        (f"a caller asked for the unknown order {missing}", "GET", f"/orders/{missing}", None, 404),
        (f"a caller ordered the unknown item {item}", "POST", "/orders", CUP | {"item": item}, 422),
        ("a caller sent an order without an item", "POST", "/orders", {"card": GOOD_CARD}, 422),
        ("a caller sent an order that is not JSON", "POST", "/orders", '{"item": ', 422),
        (f"a caller asked for the unknown path {path}", "GET", path, None, 404),
        ("a browser asked for an icon", "GET", "/favicon.ico", None, 404),
        (f"a caller sent {method} /orders", method, "/orders", None, 405),
    )


def new_card(draw):
    """A card number whose groups of digits are unlikely to turn up in a log by chance, as a port or a status."""
    first, second, third, last = ("".join(draw.choice("12789") for _ in range(count)) for count in (3, 4, 3, 3))
    return f"2{first} {second} {third}0 6{last}"


def send(lab, method, path, body, headers=None):
    """A body that is a string is sent as it is."""
    if isinstance(body, str):
        headers = {"Content-Type": "application/json"} | (headers or {})
        return lab.request(method, SERVICE + path, body=body, headers=headers)
    return lab.request(method, SERVICE + path, json=body, headers=headers)


def order(lab, item="kettle", card=GOOD_CARD, headers=None):
    return lab.post(ORDERS, json={"item": item, "card": card}, headers=headers)


def maintain(lab, maintenance):
    answer = lab.put(f"{PAYMENTS}/mood", json={"maintenance": maintenance})
    assert answer.ok, f"PUT /mood got {answer.status or answer.error}, expected 200; did you change payments?"


def expect_fields(lab, entry):
    lab.hint("Add the missing field to the dict that the formatter builds.")
    missing = [name for name in FIELDS if name not in entry]
    assert not missing, f"an entry has no {' and no '.join(missing)}: {json.dumps(entry)}"
    lab.hint("Take the level from `record.levelname`, and the message from `record.getMessage()`.")
    assert level_of(entry) in LEVELS, f"an entry has the level {entry['level']}, expected a name such as INFO"
    message = entry["message"]
    assert message and "%s" not in str(message), f"an entry has the message {message!r}, expected its text"


def expect_id(lab, story, response, entries, own=None):
    """Returns the response's ID, which all of these entries must have. `own` is the ID that the caller sent."""
    given = id_of(response)
    lab.hint(RETURN_ID)
    assert given, f"{story}, and the {response.status} response has no X-Request-ID, expected one"
    lab.hint("Use the caller's X-Request-ID unchanged, and return it in the response.")
    assert own in (None, given), f"{story}, and the response has the ID {given}, expected the caller's own, {own}"
    ids = {str(entry.get("request_id")) for entry in entries}
    lab.hint(KNOW_ID)
    assert ids <= {given}, f"{story}; the response has the ID {given}, but its entries have {', '.join(sorted(ids))}"
    return given


def expect_passed_on(lab, response, entries):
    given, received = id_of(response), [entry["request_id"] for entry in entries]
    lab.hint(SEND_ID if given else RETURN_ID)
    assert given and received == [given], (
        f"the caller got the X-Request-ID {given}, and payments logged {received}, expected the same ID"
    )


def expect_summary(lab, story, response, entries, hint=SUMMARY):
    path = response.url.removeprefix(SERVICE).partition("?")[0]
    found = [entry for entry in entries if "status" in entry]
    # Other entries may describe the call to payments in the same terms.
    found = [entry for entry in found if entry.get("path") == path] or found
    lab.hint(hint)
    assert len(found) == 1, f"{story}, and {len(found)} of the request's entries have a `status`, expected one"
    entry = found[0]
    seen, expected = (entry.get("method"), entry.get("path"), entry["status"]), (response.method, path, response.status)
    assert seen == expected, f"{story}, and the summary has the method, path and status {seen}, expected {expected}"
    ms, took = entry.get("ms"), round(response.elapsed * 1000)
    is_number = isinstance(ms, int | float)
    if is_number and abs(ms * 1000 - took) <= TOLERANCE:
        lab.hint("time.monotonic() counts in seconds, and `ms` is in milliseconds. Multiply by 1000 before you round.")
    else:
        lab.hint("Keep the start time in a local variable, and compute `ms` after `call_next`, even if it raises.")
    assert is_number and abs(ms - took) <= TOLERANCE, f"{story}; the request took {took} ms, but its `ms` is {ms!r}"
    for entry in entries:
        expect_fields(lab, entry)


def expect_failure(lab, story, response, written, cause, own):
    """`cause` is a pattern that the traceback contains, or None if there need not be a traceback."""
    lab.hint(LOG_IT)
    assert response.status >= 500, f"{story}, and the caller got {response.status or response.error}, expected 500"
    entries = written()
    errors = [json.dumps(entry) for entry in entries if level_of(entry) in ("ERROR", "CRITICAL")]
    assert errors, f"{story}, and the caller got {response.status}, but no entry has the level ERROR"
    if cause:
        assert any(re.search(cause, error) and "main.py" in error for error in errors), (
            f"{story}, and the ERROR entry is {errors[0][:300]}, expected the traceback in it"
        )
    expect_id(lab, story, response, entries, own)
    expect_summary(lab, story, response, entries, "A failed request needs one summary too. Do not `return` before it.")
    lab.hint("Give the caller a fixed message, such as 'internal error'. The details belong in the log.")
    lab.assert_no_leak(*DETAILS)


def id_of(response):
    return response.headers.get("x-request-id")


def level_of(entry):
    return str(entry.get("level")).upper()


def seconds(time):
    """A time as seconds since 1970, or None if it is in a format that this check cannot read."""
    with suppress(TypeError, ValueError):
        return float(time)
    with suppress(TypeError, ValueError):
        date = datetime.fromisoformat(time)
        return date.replace(tzinfo=date.tzinfo or UTC).timestamp()
    return None


def shows(line, card):
    """Whether the line has more of the card than its last four digits."""
    # IDs, hashes, times and durations are full of digits, too.
    line = re.sub(r"[0-9a-f]{8}-[0-9a-f-]{27}|[0-9a-f]{32,}|\d+\.\d+|\d{4}-\d\d-\d\d[T ][\d:+,]+", "/", line)
    digits, card = (re.sub("[ -]", "", text) for text in (line, card))
    parts = [card[start : start + 5] for start in range(len(card) - 4)]
    return any(part in digits for part in parts) or re.search(rf"\b{card[:4]}[ *.xX-]", line)


def reader(lab, service):
    """Returns a function that returns the entries that the service has logged from now on."""
    before = len(lab.logs(service))

    def entries():
        found = []
        for line in filter(None, lab.logs(service)[before:].split("\n")):
            try:
                entry = json.loads(line)
            except ValueError:
                entry = None
            if not isinstance(entry, dict):
                lab.hint(ONE_LINE if "Traceback" in line or "Exception" in line else JSON_FIRST)
            assert isinstance(entry, dict), f"{service} logged a line that is not a JSON object: {line}"
            found.append(entry)
        return found

    return entries
