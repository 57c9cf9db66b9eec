"""What must hold in every check, and the traffic that tries to break it."""

from bisect import bisect
from collections import defaultdict
from itertools import pairwise

import pytest

ORDERS = "http://orders:8001/orders"
MOOD = "http://payments:8002/mood"
PRICES = {"o-1": 45, "o-2": 12, "o-3": 60}
ATTEMPTS = 4
MOODS = [{"pause": 1}, {"pause": 0.45}, {"bank": 0.9}, *({"status": status} for status in (403, 408, 429, 501, 504))]
# These checks must pass before the exercise that adds the key.
BEFORE_THE_KEY = [
    "test_asks_once",
    "test_gets_over_a_failure",
    "test_a_no_is_a_no",
    "test_gives_up",
]


@pytest.mark.promise(except_in=["test_gives_up"])
@pytest.mark.hint("Return the first response that is not worth retrying. If there is none, return None from `ask`.")
def reports_the_last_attempt(history):
    """The caller's response follows from the last attempt"""
    for request in visible(history):
        assert request.calls, f"{request} got {request.summary} without a call to payments, expected an attempt"
        statuses, fields = outcome(request, request.calls[-1])
        assert request.status in statuses and (not fields or fields.items() <= request.json().items()), (
            f"{story(request)}. The caller got {request.summary}, expected {statuses[0]} {fields or ''}".strip()
        )


@pytest.mark.promise(except_in=["test_gives_up"])
@pytest.mark.hint("Judge each attempt by its own result, and count all kinds of failure towards the same four.")
def retries_only_transient_failures(history):
    """Only a transient failure is retried, and at most three times"""
    for request in visible(history):
        assert len(request.calls) <= ATTEMPTS, f"{story(request)}, expected at most four attempts"
        for call in request.calls[:-1]:
            assert is_transient(call), f"{story(request)}, expected no retry after the {call.status}"


@pytest.mark.promise(except_in=BEFORE_THE_KEY)
@pytest.mark.hint("Create one key for each payment, in a local variable. Send the same key and body in every attempt.")
def one_key_for_each_payment(history):
    """All attempts at a payment have its body, and a key that no other payment has"""
    owners = {}
    for request in known(history):
        order = request.segments[1]
        body = {"order_id": order, "amount": PRICES[order]}
        charges = [call for call in request.calls if call.method == "POST"]
        for call in charges:
            key, first = (one.request_headers.get("idempotency-key") for one in (call, charges[0]))
            assert key, f"{request} sent a charge without an Idempotency-Key, expected one in every attempt"
            assert key == first, f"{story(request)}. They had the keys {first} and {key}, expected one key"
            assert owners.setdefault(key, request) is request, f"{request} reused the key {key}, expected a new one"
            assert call.request_json == body, f"{request} sent the charge {call.request_text}, expected {body}"


@pytest.mark.promise(except_in=["test_gives_up"])
@pytest.mark.hint("Each call has four attempts of its own, for a POST as for a GET. Count them in a local variable.")
def makes_four_attempts(history):
    """A transient failure is retried until four attempts have been made"""
    requests = known(history)
    retries = [one.sent for one in requests for _ in range(len(one.calls) - 1 if is_visible(one) else ATTEMPTS - 1)]
    for request in filter(gave_up_early, visible(history)):
        # A solution may also have a deadline, or a budget of ten retries.
        is_excused = request.elapsed > 1.3 or bisect(retries, request.ended) >= 10
        assert is_excused, f"{story(request)}, expected another attempt"


@pytest.mark.promise
@pytest.mark.hint("Give each attempt 0.5 s. Work out the backoff from the number of that call's own attempt.")
def keeps_to_the_backoff(history):
    """An attempt lasts at most 0.5 s, and the waits at most 0.1 s, 0.2 s and 0.4 s"""
    for request in visible(history):
        for call in request.calls:
            assert call.elapsed < 0.6, f"{story(request)}. One took {call.elapsed:.2f} s, expected at most 0.5 s"
        for number, (failed, retry) in enumerate(pairwise(request.calls)):
            wait, backoff = retry.sent - failed.ended, 0.1 * 2**number
            assert wait <= backoff + 0.02, (
                f"{story(request)}. Wait {number + 1} took {wait:.2f} s, expected at most {backoff} s"
            )


@pytest.mark.promise
@pytest.mark.hint("An attempt may have no response at all. Whenever `ask` gives up, it must return None.")
def degrades_without_a_response(history):
    """If no attempt gets a response, an order is degraded and a payment is a 503"""
    for request in known(history):
        if request.status and not any(call.status for call in request.calls):
            seen = f"payments did not respond, and {request} got {request.summary}"
            if request.method == "POST":
                assert request.status == 503, f"{seen}, expected 503"
            else:
                assert request.ok and request.json().get("degraded"), f"{seen}, expected a degraded 200"


@pytest.mark.promise(except_in=[*BEFORE_THE_KEY, "test_waits_longer_each_time"])
@pytest.mark.hint("Wait for `random.uniform(0, backoff)` after every kind of failure, for a POST as for a GET.")
def always_adds_jitter(history):
    """The waits are random after every kind of failure"""
    shares = defaultdict(list)
    for request in visible(history):
        for number, (failed, retry) in enumerate(pairwise(request.calls)):
            wait = retry.sent - failed.ended
            shares[failed.method, failed.status or "no response"].append(wait / (0.1 * 2**number))
    for (method, result), found in shares.items():
        # Fewer waits could be alike by chance.
        assert len(found) < 5 or max(found) - min(found) > 0.02, (
            f"a {method} got {result} {len(found)} times, and each wait was {found[0]:.0%} of the backoff, "
            "expected random waits"
        )


@pytest.mark.promise
@pytest.mark.hint("Wait only if another attempt follows, however this one has failed.")
def fails_fast(history):
    """No wait follows the last attempt"""
    for request in visible(history):
        if request.calls and not gave_up_early(request):
            wait = request.ended - request.calls[-1].ended
            assert wait <= 0.05, f"{story(request)}. The caller waited another {wait:.2f} s, expected no wait"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.route(after_failures(pay))
    traffic.route(after_failures(show))
    traffic.crowd(4)
    traffic.outage("orders", to="payments", ways=[408, 429, "lost-response", 409], routes=[pay, pay])
    traffic.run(rounds=4, vary=False)


def show(turn):
    return "GET", f"{ORDERS}/{turn.choice(PRICES)}"


def pay(turn):
    return "POST", f"{ORDERS}/{turn.choice(PRICES)}/payment"


def after_failures(route):
    """Returns a route whose attempts fail in drawn ways, often in two different ones."""

    def failing(turn):
        turn.lab.put(MOOD, json={**turn.choice(MOODS), "times": turn.integer(1, 4)})
        if turn.integer(0, 1):
            turn.lab.arm("http_abort", httpStatus=turn.choice([408, 429, 502]), from_="orders", duration=5)
        return route(turn)

    return failing


def known(history):
    """Returns the requests for orders that exist."""
    return [request for request in history.requests("/orders/*") if request.segments[1] in PRICES]


def visible(history):
    return filter(is_visible, known(history))


def is_visible(request):
    """Whether the request has ended, and no fault can have kept one of its attempts out of the history."""
    return request.status != 0 and all(fault.type == "http_abort" for fault in request.faults(before=0.01))


def is_transient(call):
    return call.is_uncertain or call.status in (408, 409, 429)


def gave_up_early(request):
    return 0 < len(request.calls) < ATTEMPTS and is_transient(request.calls[-1])


def outcome(request, last):
    """Returns the statuses that the caller may get after this last attempt, and fields that the body must have."""
    order = request.segments[1]
    if request.method == "GET":
        return [200], {"id": order, "payment": last.json()["status"] if last.ok else "unknown", "degraded": not last.ok}
    if last.ok:
        return [201], {"id": order, "charge": last.json()["id"]}
    return [503] if is_transient(last) else [402] if last.status == 402 else [502, 503], {}


def story(request):
    return f"the attempts for {request} got {', '.join(str(call.status or 'no response') for call in request.calls)}"
