"""What customers are told about their orders, whatever the model does."""

from contextlib import contextmanager

import pytest

ORDERS = "http://orders:8001/orders"
MOOD = "http://models:8002/mood"
LINK = {"from_": "orders", "to": "models"}
BY_MODEL = {"o-1": 38, "o-2": 80}
BY_RULE = {"o-1": 36.5, "o-2": 58.5, "o-3": 215}
HANGS = {"delay": 3}
DETAILS = ("models:8002", "Error", "connection attempts", "Expecting value", "the model is being updated")
NO_DETAILS = "Log the reason for a fallback, but do not show it to the customer."
RECORD_ALL = (
    "Ask `breaker.allows_call()` once, just before the call. Then call `breaker.record(...)` for every call that the "
    "breaker allowed, and for no other. A trial call that is never recorded leaves the breaker half open for ever."
)


@pytest.mark.points(2)
@pytest.mark.hint('If the model responds within 0.4 s, return its prediction with `"source": "model"`.')
def test_model(lab, draw):
    """While the model works, customers receive its predictions"""
    for order in BY_MODEL:
        expect_model(lab, order, "the model was working")
    with mood(lab, {"delay": 0.3}):
        for order in BY_MODEL:
            expect_model(lab, order, "the model took 0.35 s")
    lab.hint("Customers must not queue behind each other. Await the call, and do not hold a lock around it.")
    minutes = draw.integer(10, 180)
    with mood(lab, {"delay": 0.3, "minutes": minutes}):
        for response in lab.burst(f"{ORDERS}/o-1/arrival", times=6):
            expect(lab, response, "o-1", "the model took 0.3 s for six customers at once", "model", minutes)
    lab.hint("The fallback is for orders that exist. Look the order up first, outside any `try`.")
    unknown = draw.id("o-")
    for response in lab.burst(f"{ORDERS}/{unknown}/arrival", times=5):
        assert response.status == 404, (
            f"there is no order {unknown}, but asking for it got {response.summary}, expected 404"
        )
    expect_model(lab, "o-1", "five customers had asked about an unknown order")


@pytest.mark.points(4)
@pytest.mark.hint(
    "Put `asyncio.timeout(0.4)` around the whole call. After a `TimeoutError`, an `httpx2.HTTPError` or an error "
    "status, fall back on the rule: 15 minutes, plus 5 per kilometre."
)
def test_slow_or_gone(lab, draw):
    """If the model is slow or unavailable, customers receive the rule's estimate in time"""
    ways = ["slow", "refused", "reset", "silent", "lost-response", 400, draw.choice((401, 403, 404, 409)), 429, 500, draw.integer(501, 504)]
    bodies = {}
    for failure in lab.every_failure("orders", to="models", ways=ways):
        if failure.way is None:
            with failure:
                lab.get(f"{ORDERS}/o-1/arrival")
            continue
        with failure:
            order = ("o-1", "o-2")[failure.number % 2]
            response = expect_rule(lab, order, "the call to the model failed")
        expect_no_details(lab, response, bodies.setdefault(order, response.json()))
        lab.sleep(3)
        keep_closed(lab)
    keep_closed(lab, calls=6)
    with mood(lab, HANGS):
        for response in lab.burst(f"{ORDERS}/o-1/arrival", times=3):
            expect(lab, response, "o-1", "the model took 3 s for three customers at once", "rule", BY_RULE["o-1"])
    keep_closed(lab)
    with mood(lab, {"delay": 0.43, "minutes": 38}):
        expect_rule(lab, "o-1", "the model took 0.43 s")
    keep_closed(lab, calls=6)
    lab.hint("HTTPX2's `timeout` applies to each read separately. `asyncio.timeout` limits the whole call.")
    with lab.fault("slicer", average_size=20, delay=150_000, direction="downstream", **LINK):
        expect_rule(lab, "o-2", "the model's response trickled in, a few bytes at a time")
    lab.hint("Time spent waiting for a lock, a semaphore or a connection must count towards the 0.4 s as well.")
    with mood(lab, HANGS):
        for response in lab.burst(f"{ORDERS}/o-1/arrival", times=25):
            expect(lab, response, "o-1", "the model took 3 s for 25 customers at once", "rule", BY_RULE["o-1"])
    lab.hint(NO_DETAILS)
    lab.assert_no_leak(*DETAILS)


@pytest.mark.points(4)
@pytest.mark.hint("Validate the prediction before you return it. If it is not a number from 10 to 180, use the rule.")
def test_nonsense(lab, draw):
    """Customers never see an implausible prediction, and always see a plausible one"""
    bodies = {}
    plausible = draw.integer(11, 178)
    too_long, negative = draw.integer(181, 9999), draw.integer(-99, -1)
    for minutes in (too_long, negative, 0, 9.9, 180.1, draw.word(), str(plausible), [plausible]):
        with mood(lab, {"minutes": minutes}):
            response = expect_rule(lab, "o-2", f"the model predicted {minutes!r} minutes")
        expect_no_details(lab, response, bodies.setdefault("o-2", response.json()))
        keep_closed(lab)
    lab.hint(
        "A 200 can have any body. Parsing it can raise `ValueError`, and looking up `minutes` can raise `KeyError` or "
        "`TypeError`. Fall back on the rule in each case."
    )
    odd = [f'{{"minutes": {value}}}' for value in ("null", "NaN", "1e999")]
    for body in (f"<html>{draw.name()} is back soon</html>", "{}", "[38]", "38", *odd):
        with mood(lab, {"body": body}):
            response = expect_rule(lab, "o-2", f"the model returned 200 with the body {body}")
        expect_no_details(lab, response, bodies["o-2"])
        keep_closed(lab)
    lab.hint("Look at the status before you trust the body.")
    for status in (draw.integer(500, 511), 429):
        with mood(lab, {"status": status, "body": '{"minutes": 60}'}):
            expect_rule(lab, "o-1", f"the model returned {status}, with a number in the body")
        keep_closed(lab)
    lab.hint(NO_DETAILS)
    lab.assert_no_leak(*DETAILS)
    lab.hint("10 and 180 are plausible, and so is a fraction such as 44.8. Pass these predictions on.")
    for minutes in (10, 180, plausible + 0.8, draw.integer(10, 179) + 0.2):
        with mood(lab, {"minutes": minutes}):
            response = lab.get(f"{ORDERS}/o-1/arrival")
        expect(lab, response, "o-1", f"the model predicted {minutes} minutes", "model", minutes)


@pytest.mark.points(4)
@pytest.mark.hint(
    "Create one `CircuitBreaker` at module level. Ask `breaker.allows_call()` before each call, and report the "
    "outcome with `breaker.record(...)`."
)
def test_long_outage(lab, draw):
    """Five failures of any kind open the breaker, and it closes again once the model has recovered"""
    status, nonsense = draw.integer(501, 511), draw.integer(-99, -2)
    outages = [
        ("timed out", lambda: mood(lab, HANGS), ""),
        ("were refused", lambda: lab.fault("down", **LINK), "A connection error is a failure too."),
        ("returned 500", lambda: mood(lab, {"status": 500}), "A 5xx response is a failure too."),
        (f"returned {status}", lambda: mood(lab, {"status": status}), "A 5xx response is a failure too."),
        (f"predicted {nonsense} minutes", lambda: mood(lab, {"minutes": nonsense}), "An implausible prediction is a failure too."),
        ("returned HTML", lambda: mood(lab, {"body": "<html>"}), "An unreadable response is a failure too."),
        ("returned {}", lambda: mood(lab, {"body": "{}"}), "An unreadable response is a failure too."),
    ]
    for what, outage, hint in outages:
        if hint:
            lab.hint(f"{hint} Report it with `breaker.record(True)`, and record nothing else for that call.")
        with outage():
            ask(lab, times=5)
        expect_open(lab, f"five calls to the model {what}")
        lab.sleep(4.6)
        expect_open(lab, f"five calls to the model {what} 4.6 s ago")
        lab.sleep(1.4)
        with outage():
            start = lab.now
            lab.burst(f"{ORDERS}/o-1/arrival", times=3)
            calls = calls_since(lab, start)
        if calls > 1:
            lab.hint(RECORD_ALL)
        assert calls <= 1, (
            f"three customers asked during a trial, and orders called the model {calls} times, expected 1"
        )
        expect_open(lab, f"five calls to the model {what}, and the trial call 6 s later failed as well")
        lab.sleep(5.3)
        lab.hint(RECORD_ALL)
        # Neither an unknown order nor the customers whom the breaker turns away may spoil the trial.
        lab.get(f"{ORDERS}/o-99/arrival")
        lab.burst(f"{ORDERS}/o-1/arrival", times=3)
        expect_model(lab, "o-2", f"calls to the model {what}, but it had been working again for over 5 s")
    lab.hint("Every unreadable or implausible prediction is a failure, and so is every broken connection.")
    for failure in ({"minutes": 2280}, {"minutes": "soon"}, {"body": '{"minutes": null}'}, {"body": "[38]"}):
        with mood(lab, failure):
            ask(lab)
    with lab.fault("limit_data", bytes=10, direction="downstream", **LINK):
        ask(lab)
    expect_open(lab, 'five calls to the model ended in 2280, "soon", null, [38] and a broken connection')
    lab.sleep(6)
    lab.hint(RECORD_ALL)
    with mood(lab, {"status": 429}):
        ask(lab)
    lab.sleep(6)
    expect_model(lab, "o-1", "the model had returned 429 for a trial call, but had been working again for 6 s")
    lab.hint("The breaker opens when five of the last ten calls have failed. Record each call once, successes too.")
    for failures in (
        (HANGS, {"status": 503}, {"minutes": -4}, {"body": "<html>"}),
        ("down", {"minutes": "soon"}, {"body": "{}"}, {"status": 500}),
    ):
        ask(lab, times=10)
        for failure in failures:
            with lab.fault("down", **LINK) if failure == "down" else mood(lab, failure):
                ask(lab)
        expect_model(lab, "o-1", "only four of the last ten calls to the model had failed")
    ask(lab, times=10)
    for _ in range(5):
        ask(lab)
        with mood(lab, {"status": 502}):
            ask(lab)
    expect_open(lab, "every other call to the model returned 502, five of the last ten")
    lab.hint("Look the order up first, before you ask the breaker.")
    response = lab.get(f"{ORDERS}/o-99/arrival")
    assert response.status == 404, f"the breaker was open, and the unknown o-99 got {response.summary}, expected 404"


@pytest.mark.points(3)
@pytest.mark.hint(
    "A 422 shows that the model is working: this order is just outside its range. Use the rule, but record the call "
    "as a success, or the breaker opens for everybody."
)
def test_unknown_orders(lab):
    """Orders outside the model's range fall back on the rule without affecting other customers"""
    for _ in range(6):
        expect_rule(lab, "o-3", "the model rejected a distance of 40 km")
    expect_model(lab, "o-1", "the model had rejected a distance of 40 km six times")
    with mood(lab, {"status": 422}):
        for _ in range(6):
            expect_rule(lab, "o-2", "the model returned 422")
    expect_model(lab, "o-2", "the model had returned 422 six times, and then accepted the order again")
    with mood(lab, {"status": 503}):
        ask(lab, times=5)
    lab.sleep(6)
    expect_rule(lab, "o-3", "the model rejected a distance of 40 km")
    lab.hint(f"A 422 counts as a success. {RECORD_ALL}")
    expect_model(lab, "o-1", "the model had recovered from an outage, and the first customer after it asked about o-3")


@contextmanager
def mood(lab, how):
    """Makes the model misbehave for the duration of the block."""
    response = lab.put(MOOD, json=how)
    is_set = response.ok and how.items() <= response.json().items()
    if not is_set:
        lab.hint("The checks need the lesson's own models/main.py. Reset that file.")
    assert is_set, f"PUT /mood with {how} got {response.summary}, expected the same values back"
    yield
    lab.put(MOOD, json={})


def ask(lab, times=1):
    for _ in range(times):
        lab.get(f"{ORDERS}/o-1/arrival")


def keep_closed(lab, calls=2):
    """Two good calls after each failure keep the failures below five in ten."""
    ask(lab, times=calls - 1)
    response = lab.get(f"{ORDERS}/o-1/arrival")
    if '"rule"' in response.text:
        lab.hint("An occasional failure must not switch the model off. Record each call once, successes too.")
    expect(lab, response, "o-1", "the model was working again after a brief failure", "model", 38)


def calls_since(lab, start):
    return len(lab.events("http.request", since=start, **LINK))


def expect_open(lab, when):
    """The model is working again, but orders cannot know that yet."""
    start = lab.now
    response = lab.get(f"{ORDERS}/o-2/arrival")
    calls = calls_since(lab, start)
    assert calls == 0, f"{when}, but orders called it for the next customer, expected no call for 5 s"
    expect(lab, response, "o-2", f"{when}, so the breaker was open", "rule", BY_RULE["o-2"])
    assert response.elapsed < 0.1, f"{when}, and the next customer waited {response.elapsed:.1f} s, expected no wait"


def expect_model(lab, order, when):
    expect(lab, lab.get(f"{ORDERS}/{order}/arrival"), order, when, "model", BY_MODEL[order])


def expect_rule(lab, order, when):
    start = lab.now
    response = lab.get(f"{ORDERS}/{order}/arrival")
    expect(lab, response, order, when, "rule", BY_RULE[order])
    # A call that is refused or reset may never arrive, but each retry needs a new connection.
    calls = max(calls_since(lab, start), len(lab.events("net.connect", since=start, **LINK)))
    if calls > 1:
        lab.hint("Do not retry. The customer has a fallback, and a struggling model does not need more requests.")
    assert calls <= 1, f"{when}, and orders called it {calls} times for one customer, expected no retry"
    return response


def expect_no_details(lab, response, earlier):
    """The estimate looks the same, whatever has gone wrong."""
    if response.json() != earlier:
        lab.hint(NO_DETAILS)
    assert response.json() == earlier, (
        f"the model failed in another way, and the body was {response.text[:200]}, expected {earlier}"
    )


def expect(lab, response, order, when, source, minutes):
    asked = f"{when}, and GET /orders/{order}/arrival"
    assert response.status == 200, f"{asked} got {response.summary}, expected 200"
    assert response.elapsed <= 0.5, f"{asked} took {response.elapsed:.2f} s, expected at most 0.5 s"
    found = response.json() if isinstance(response.json(), dict) else {}
    number = found.get("minutes")
    is_close = isinstance(number, int | float) and abs(number - minutes) <= 0.5
    if source == "rule" and is_close and found.get("source") != "rule":
        lab.hint(
            'Say where the number came from: `"source": "rule"`. That is how you notice that the model is missing.'
        )
    elif source == "rule" and found.get("source") == "rule" and number != round(minutes):
        lab.hint("The rule is `round(15 + 5 * distance)`, with this order's distance and no upper limit.")
        is_close = False
    expected = {"minutes": round(minutes) if source == "rule" else minutes, "source": source}
    assert is_close and found.get("source") == source, f"{asked} returned {response.text[:200]}, expected {expected}"
