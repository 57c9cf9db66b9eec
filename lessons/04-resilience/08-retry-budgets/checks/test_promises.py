"""What must hold in every check, and the traffic that tries to break it."""

from collections import defaultdict
from itertools import pairwise

import pytest

ORDERS = "http://orders:8001/orders"
MOOD = "http://payments:8002/mood"
PRICES = {"o-1": 45, "o-2": 12, "o-3": 60}
ATTEMPTS = 4
MOODS = [
    {"pause": 1},
    {"bank": 0.9},
    *({"status": status} for status in (403, 408, 500)),
    *({"status": status, "retry_after": seconds} for status in (429, 503) for seconds in (0, 1, 10)),
]
# These checks have their own tolerances for the budget, or must pass before it is complete.
OWN_BUDGET = [
    "test_a_crowd_shares_the_budget",
    "test_no_storm",
    "test_after_the_storm",
    "test_single_failures",
]


@pytest.mark.promise
@pytest.mark.hint("Give each call a deadline of its own, which limits both its attempts and its waits.")
def responds_in_time(history):
    """Every caller gets a response within 2 s"""
    history.assert_within(2, to="orders")


@pytest.mark.promise
@pytest.mark.hint("Return the first response that is not worth retrying. If there is none, return None from `ask`.")
def reports_the_last_attempt(history):
    """The caller's response follows from the last attempt"""
    for request in visible(history):
        assert request.calls, f"{request} got {request.summary} without a call to payments, expected an attempt"
        statuses, fields = outcome(request, request.calls[-1])
        assert request.status in statuses and (not fields or fields.items() <= request.json().items()), (
            f"{story(request)}. The caller got {request.summary}, expected {statuses[0]} {fields or ''}".strip()
        )


@pytest.mark.promise
@pytest.mark.hint("Judge each attempt by its own result, and count all kinds of failure towards the same four.")
def retries_only_transient_failures(history):
    """Only a transient failure is retried, and at most three times"""
    for request in visible(history):
        assert len(request.calls) <= ATTEMPTS, f"{story(request)}, expected at most four attempts"
        for call in request.calls[:-1]:
            assert is_transient(call), f"{story(request)}, expected no retry after the {call.status}"


@pytest.mark.promise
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


@pytest.mark.promise
@pytest.mark.hint("Wait for the jittered backoff, plus the Retry-After of the attempt that has just failed.")
def waits_as_told(history):
    """Each wait is the latest Retry-After plus at most the backoff"""
    for request in visible(history):
        for number, (failed, retry) in enumerate(pairwise(request.calls)):
            wait, least = retry.sent - failed.ended, retry_after(failed)
            most = least + 0.1 * 2**number
            assert least - 0.02 <= wait <= most + 0.02, (
                f"{story(request)}. Wait {number + 1} took {wait:.2f} s, expected {least} s to {most:.1f} s"
            )


@pytest.mark.promise
@pytest.mark.hint("Before you wait, make sure that an attempt, a retry from the budget and enough time are left.")
def fails_fast(history):
    """No wait follows the last attempt"""
    for request in visible(history):
        # A wait may end so close to the deadline that the next attempt is never sent.
        if request.calls and request.elapsed < 1.5:
            wait = request.ended - request.calls[-1].ended
            assert wait <= 0.1, f"{story(request)}. The caller waited another {wait:.2f} s, expected no wait"


@pytest.mark.promise(except_in=OWN_BUDGET)
@pytest.mark.hint(
    "Every call adds a tenth to the one bucket, up to ten. Every retry takes one out, and nothing else changes it."
)
def keeps_to_the_budget(history):
    """A call with time left retries if, and only if, the budget allows"""
    if any(fault.type != "http_abort" for fault in history.faults):
        return
    left = 10
    changes = (change for request in known(history) for change in budget_changes(request))
    # Simultaneous calls can reach the bucket in any order, so it may differ from this one by a retry.
    for _, amount, request in sorted(changes, key=lambda change: change[0]):
        left = min(10, left + amount)
        assert left >= -1, f"{story(request)}. The budget was already spent, expected fewer retries"
        assert amount or left < 2, f"{story(request)}. The budget had {left:.1f} retries left, expected another attempt"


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


@pytest.mark.promise
@pytest.mark.hint("Wait for `random.uniform(0, backoff)` after every kind of failure, for a POST as for a GET.")
def always_adds_jitter(history):
    """The waits are random after every kind of failure"""
    shares = defaultdict(list)
    for request in visible(history):
        for number, (failed, retry) in enumerate(pairwise(request.calls)):
            wait = retry.sent - failed.ended - retry_after(failed)
            shares[failed.method, failed.status or "no response"].append(wait / (0.1 * 2**number))
    for (method, result), found in shares.items():
        # Fewer waits could be alike by chance.
        assert len(found) < 5 or max(found) - min(found) > 0.02, (
            f"a {method} got {result} {len(found)} times, and each wait was {found[0]:.0%} of the backoff, "
            "expected random waits"
        )


@pytest.mark.promise
@pytest.mark.hint("Give each attempt 0.5 s or the time left, whichever is less.")
def times_each_attempt(history):
    """An attempt gets 0.5 s, unless the deadline comes first"""
    for request in visible(history):
        for call in request.calls:
            is_cut_short = not call.status and call.elapsed < 0.45 and call.ended - request.sent < 1.5
            assert call.elapsed < 0.6 and not is_cut_short, (
                f"{story(request)}. One ended after {call.elapsed:.2f} s, expected a timeout of 0.5 s"
            )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.route(after_failures(pay))
    traffic.route(after_failures(show))
    traffic.limit(6)
    traffic.crowd(4)
    traffic.outage("orders", to="payments", ways=["lost-response"], routes=[pay])
    traffic.trouble("thirty cards were declined between two outages", spend_and_earn, routes=[pay, show])
    traffic.outage("orders", to="payments", ways=["reset", 408], routes=[show, pay])
    traffic.outage("orders", to="payments", ways=[409], routes=[pay])
    traffic.run(rounds=6, vary=False)


def spend_and_earn(lab):
    """Even calls that end in a 402 refill the bucket, but time alone does not. Failing fast costs nothing."""
    for seconds in (2, 100, 86_400):
        lab.put(MOOD, json={"status": 429, "retry_after": seconds})
        lab.get(f"{ORDERS}/o-1")
    lab.put(MOOD, json={"status": 500})
    lab.burst(f"{ORDERS}/o-1", times=4)
    lab.put(MOOD, json={})
    lab.load(f"{ORDERS}/o-3/payment", method="POST", every=1, for_=30)
    lab.put(MOOD, json={"status": 500})
    yield
    lab.put(MOOD, json={})


def budget_changes(request):
    """Yields when the request changed the budget, and by how much. Zero is a retry that it had time for but skipped."""
    yield request.sent, 0.1, request
    for call in request.calls[:-1]:
        yield call.ended, -1, request
    if gave_up_early(request):
        last = request.calls[-1]
        if last.ended - request.sent + retry_after(last) + 0.1 * 2 ** (len(request.calls) - 1) < 1.5:
            yield last.ended, 0, request


def retry_after(call):
    return int(call.headers.get("retry-after", "0"))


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
