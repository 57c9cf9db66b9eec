"""What must hold in every check, and the traffic that tries to break it."""

import pytest

ORDERS = "http://orders:8001/orders"
ROUTES = {"payments": ["GET /orders/{id}", "POST /orders/{id}/payment"], "carrier": ["GET /orders/{id}/delivery"]}
OPEN_FOR = 5


@pytest.mark.promise
@pytest.mark.hint("Keep the deadline of each call, whatever state the breaker is in.")
def responds_in_time(history):
    """Every request gets a response within the call's budget"""
    history.assert_within(2, to="orders")


@pytest.mark.promise
@pytest.mark.hint(
    "The 5 s begin when the breaker opens. Neither a rejected call nor a result that arrives late may start them again."
)
def stays_open_for_five_seconds(history):
    """A breaker lets a trial through after five seconds"""
    for service, routes in ROUTES.items():
        first, since = None, []
        for request in history.requests(*routes, to="orders"):
            if not was_rejected(request):
                first = None
                since.append(request)
            # While a trial is under way, others are rejected although the 5 s have not begun.
            elif first is None and not is_trial_running(since, request):
                first = request
            elif first is not None:
                assert request.sent - first.sent <= OPEN_FOR + 0.05, (
                    f"orders had been rejecting calls to {service} for {request.sent - first.sent:.1f} s, and still "
                    f"rejected {request}, expected a trial after {OPEN_FOR} s"
                )


@pytest.mark.promise
@pytest.mark.hint("Give each service its own breaker, and open it only when five of its last ten calls have failed.")
def opens_only_after_failures(history):
    """A breaker opens only after five calls to its own service have failed"""
    for service, routes in ROUTES.items():
        rejected = next(filter(was_rejected, history.requests(*routes, to="orders")), None)
        if rejected is None or any(fault.to == service and fault.type != "http_abort" for fault in history.faults):
            continue
        calls = history.requests(from_="orders", to=service)
        failed = sum(call.is_uncertain for call in calls if call.sent < rejected.sent)
        assert failed >= 5, f"{failed} calls to {service} had failed, and orders rejected {rejected}, expected a call"


@pytest.mark.promise
@pytest.mark.hint("Let one trial through. If it fails, open for another 5 s. Otherwise close, with an empty window.")
def the_trial_decides(history):
    """A trial runs alone, and its result closes or reopens the breaker"""
    if any(fault.type not in ("http_delay", "http_abort", "clock_jump") for fault in history.faults):
        return
    for service, routes in ROUTES.items():
        for trial, later in trials(history.requests(*routes, to="orders")):
            result = trial.calls[-1]
            shut_until = trial.calls[0].ended + (OPEN_FOR if result.is_uncertain else 0)
            seen = f"the trial call to {service} got {result.status or 'no response'} after {result.elapsed:.2f} s"
            for request in later:
                when = f"{request} came {request.sent - trial.sent:.2f} s after the trial began"
                if request.sent < shut_until - 0.01:
                    assert not request.calls, f"{seen}. {when} and was let through, expected a rejection"
                elif result.is_uncertain or any(call.is_uncertain for call in request.calls) or request.faults():
                    break
                elif request.sent > trial.ended - 1e-6:
                    assert not was_rejected(request), f"{seen}. {when} and was rejected, expected a call"


@pytest.mark.promise
@pytest.mark.hint("Return any response other than a 5xx, even if the breaker has opened since. Otherwise return None.")
def reports_the_last_attempt(history):
    """The caller's response follows from the last attempt"""
    for request in history.requests("/orders/*"):
        if request.status == 0:
            continue
        last = next((call for call in reversed(request.calls) if not call.is_uncertain), None)
        seen = f"its call got {last.summary}" if last is not None else "no attempt succeeded"
        if request.method == "POST":
            expected = 503 if last is None else last.status if last.status in (201, 402) else 502
            assert request.status == expected, f"{request} got {request.summary} when {seen}, expected {expected}"
        else:
            field = "parcel" if request.path.endswith("/delivery") else "payment"
            status = last.json()["status"] if last is not None and last.ok else "unknown"
            expected = {"id": request.segments[1], field: status, "degraded": status == "unknown"}
            assert request.status == 200 and expected.items() <= request.json().items(), (
                f"{request} got {request.summary} when {seen}, expected 200 with {expected}"
            )


@pytest.mark.promise(except_in=["test_recovers", "test_a_bad_card_as_trial"])
@pytest.mark.hint("Record every result, whatever the route, and check `allows_call` before every attempt.")
def opens_in_an_outage(history):
    """Ten failed calls in quick succession open the breaker"""
    for service, routes in ROUTES.items():
        admitted = [request for request in history.requests(*routes, to="orders") if request.calls]
        # Later in a history, earlier successes would affect each kind of window differently.
        failed = [request for request in admitted[:20] if request.status and request.calls[-1].is_uncertain]
        if len(failed) < 10 or any(fault.to == "orders" for fault in history.faults):
            continue
        opened = sorted(request.ended for request in failed)[9]
        for request in admitted:
            assert not opened < request.sent < failed[0].sent + OPEN_FOR, (
                f"ten calls to {service} had just failed, and orders called it for {request}, expected a rejection"
            )


@pytest.mark.promise
@pytest.mark.hint("Send the whole seconds until the next trial of the breaker for payments, rounded up.")
def tells_when_to_come_back(history):
    """While the breaker is open, Retry-After says when the trial is due"""
    told, busy_until = [], 0
    for request in history.requests(*ROUTES["payments"], to="orders"):
        is_rejected = was_rejected(request)
        for sent, seconds in told[:1] + told[-1:]:
            passed = request.sent - sent
            seen = f"a caller was told Retry-After: {seconds}, and {passed:.1f} s later {request} was"
            assert not is_rejected or passed <= seconds + 0.05, f"{seen} rejected, expected a trial"
            assert not request.calls or passed >= seconds - 1.1, f"{seen} let through, expected at most 1 s too much"
        if not is_rejected:
            told, busy_until = [], max(busy_until, request.ended)
        elif request.sent > busy_until and request.headers.get("retry-after", "").isdecimal():
            told.append((request.sent, int(request.headers["retry-after"])))


@pytest.mark.promise
@pytest.mark.hint("Leave the retry loop and the idempotency key as they are, in every state of the breaker.")
def retries_as_before(history):
    """Only a failure is retried, at most three times, and all attempts at a payment share a key"""
    for request in history.requests("/orders/*"):
        assert len(request.calls) <= 4, f"{request} made {len(request.calls)} attempts, expected at most 4"
        for call in request.calls[:-1]:
            assert call.is_uncertain or call.status in (408, 409, 429) or request.faults(), (
                f"an attempt for {request} got {call.status} and was retried, expected no retry"
            )
        keys = [call.request_headers.get("idempotency-key") for call in request.calls if call.method == "POST"]
        assert all(keys) and len(set(keys)) <= 1, f"{request} sent the idempotency keys {keys}, expected one key"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    show = traffic.route("GET", f"{ORDERS}/o-1")
    pay = traffic.route(lambda turn: ("POST", f"{ORDERS}/{turn.choice(['o-2', 'o-3'])}/payment"))
    delivery = traffic.route("GET", f"{ORDERS}/o-1/delivery")
    traffic.route("GET", "http://orders:8001/health")
    both = [pay, delivery]
    traffic.limit(10, routes=[pay])
    traffic.window(OPEN_FOR)
    traffic.outage("orders", to="payments", ways=["slow", 503], routes=[show, pay])
    traffic.outage("orders", to="carrier", ways=["slow"], routes=[delivery])
    traffic.outage("orders", to="carrier", ways=[500], routes=[delivery])
    traffic.trouble("the breaker opened, and its trial took 0.4 s to fail", fail_a_trial, routes=both)
    traffic.outage("orders", to="payments", ways=[429, "reset"], routes=[show, pay])
    traffic.outage("orders", to="carrier", ways=[408], routes=[delivery])
    traffic.trouble("both breakers opened, the clock went back, and the trials were slow", open_both, routes=both)
    traffic.run(rounds=1, vary=False)


def fail_a_trial(lab):
    """Opens the breaker, and waits until its trial is due. Other callers then arrive during the trial and after it."""
    with lab.fault("http_abort", httpStatus=503, to="payments"):
        lab.burst(f"{ORDERS}/o-1", times=12)
    lab.sleep(OPEN_FOR + 0.2)
    with lab.fault("http_delay", fixedDelay=400, to="payments"), lab.fault("http_abort", httpStatus=500, to="payments"):
        yield


def open_both(lab):
    """The breakers open at different times. Their trials then overlap, and both succeed."""
    for service, page in (("payments", ""), ("carrier", "/delivery")):
        with lab.fault("http_abort", httpStatus=502, to=service):
            lab.burst(f"{ORDERS}/o-1{page}", times=12)
        lab.sleep(1.5)
        lab.get(f"{ORDERS}/o-1{page}")
    lab.arm("clock_jump", offset=-60_000, to="orders").clear()
    lab.sleep(0.1)
    lab.post(f"{ORDERS}/o-2/payment")
    lab.sleep(OPEN_FOR - 1)
    with lab.fault("http_delay", fixedDelay=300, from_="orders"):
        yield


def was_rejected(request):
    """Whether orders responded at once, without trying its dependency. A refused connection would look the same."""
    is_reachable = all(fault.type in ("http_delay", "http_abort") for fault in request.faults())
    return request.status in (200, 503) and request.elapsed < 0.02 and not request.calls and is_reachable


def is_trial_running(admitted, request):
    """A trial is the only call of its time. Several running calls were admitted while the breaker was still closed."""
    return sum(other.ended > request.sent for other in admitted) == 1


def trials(requests):
    """Yields each request that was the first to pass an open breaker, with the requests after it."""
    is_open, busy_until = False, 0
    for place, request in enumerate(requests):
        if was_rejected(request):
            is_open = is_open or request.sent > busy_until
            continue
        if is_open and request.calls:
            yield request, requests[place + 1 :]
        is_open, busy_until = False, max(busy_until, request.ended)
