"""Runs the learner's experiment against three flawed versions of orders and a good one, and tests their own orders."""

import pytest

FILE = "experiments/slow-payments.yaml"
ORDERS = "http://orders:8001/orders"
ORDER = f"{ORDERS}/o-1"
BUDGET = 1.0
FULL = {"id": "o-1", "item": "teapot", "payment": "paid", "degraded": False}
DEGRADED = {**FULL, "payment": "unknown", "degraded": True}

RAN = "the experiment ran against an orders service that"


@pytest.mark.points(3)
def test_finds_the_weakness(lab):
    """The experiment notices when slow payments make orders late or make it fail"""
    run = lab.experiment(FILE, on="no-timeout")
    lab.hint(why_not(run, lab))
    assert run.deviated, f"{RAN} has no timeout, and did not notice. {run.verdict}"
    probed = [probe.seq for probe in lab.events("http.request", from_="client", to="orders")]
    injected = [fault.seq for fault in lab.events("fault.arm")]
    lab.hint(
        "Never break a system that may already be unhealthy. Keep the default strategy, which also tests the "
        "hypothesis before the method."
    )
    assert not injected or (probed and probed[0] < injected[0]), (
        "the experiment injected its fault before any probe had run, expected a probe first"
    )
    run = lab.experiment(FILE, on="long-timeout")
    lab.hint("The probe allows more time than orders has promised. Let it wait 1 s and no longer.")
    assert run.deviated, f"{RAN} takes 1.05 s to give up on payments, and did not notice. {run.verdict}"
    run = lab.experiment(FILE, on="returns-an-error")
    lab.hint("A customer who gets a quick error still has no order. Make the probe accept only status 200.")
    assert run.deviated, f"{RAN} returns 503 when payments is slow, and did not notice. {run.verdict}"
    probes = run.journal["experiment"]["steady-state-hypothesis"]["probes"]
    allowed = [probe["tolerance"] for probe in probes if "/orders/" in probe["provider"].get("url", "")]
    assert not allowed or not all(map(accepts_errors, allowed)), (
        f"the probe accepts the statuses {allowed[0]}, expected it to fail on any error"
    )


@pytest.mark.points(2)
@pytest.mark.hint(
    "An experiment that no service can pass tells you nothing. Does the fault also affect the link to orders, or "
    "does the probe allow less than the promised 1 s?"
)
def test_passes_a_good_service(lab):
    """The experiment finds nothing wrong with an orders service that responds in time"""
    run = lab.experiment(FILE, on="with-timeout")
    if "degraded" in run.verdict:
        lab.hint(
            "While payments is slow, a degraded response is the right one. Do not make the probe require the payment."
        )
    assert run.held, f"{RAN} responds within 0.95 s, and should have found nothing. {run.verdict}"


@pytest.mark.points(2)
@pytest.mark.hint(
    "Break one thing: the link from orders to payments. Otherwise others suffer, and you cannot tell what caused "
    "the result."
)
def test_breaks_one_thing(lab):
    """The experiment breaks only the link from orders to payments"""
    lab.experiment(FILE, on="with-timeout")
    done = [f"{one.spec.type} on {where(one.scope)}" for one in lab.events("fault.arm")]
    commands = [one.command for one in lab.events("command")]
    done += [f"{one.type} {one.process}" for one in commands if one.type in ("crash", "stop", "restart")]
    alone = len(done) == 1 and done[0].endswith("on orders to payments")
    assert alone, f"the experiment did this: {'; '.join(done) or 'nothing'}. Expected one fault, on orders to payments"


@pytest.mark.points(2)
def test_cleans_up(lab):
    """Whatever the result, the experiment leaves everything as it was"""
    for version in ("no-timeout", "with-timeout"):
        run = lab.experiment(FILE, on=version)
        lab.hint("Clear the fault in the rollbacks, using the ID that the method gave it.")
        if run.journal["experiment"].get("rollbacks") and not run.journal["rollbacks"]:
            lab.hint('The rollbacks were skipped. Always run them: tick "Even if a probe gets no response".')
        elif any(getattr(one.scope, "duration", None) for one in lab.events("fault.arm")):
            lab.hint(
                "A duration only ends the fault later, and customers suffer until then. Keep it, but clear the "
                "fault in the rollbacks too."
            )
        when = f"the experiment had ended, with a hypothesis that {'held' if run.held else 'failed'}"
        left = still_active(lab)
        assert not left, f"{when}, and this was still active: {', '.join(left)}. Expected no fault"
        lab.hint("The rollbacks must undo everything that the method did, so that orders works as before.")
        expect_order(lab.get(ORDER, timeout=BUDGET), FULL, when)


@pytest.mark.points(1)
@pytest.mark.hint("Put a deadline on the whole call to payments, as in the lesson on timeouts.")
def test_orders_is_fixed(lab, draw):
    """Your own orders service responds in time when payments is slow or failing"""
    with lab.fault("latency", latency=3000, from_="orders", to="payments"):
        response = lab.get(ORDER)
    if response.status == 500:
        lab.hint(
            "`asyncio.timeout` raises the built-in `TimeoutError`. Catch it outside the `async with`, and return None."
        )
    elif BUDGET < response.elapsed < 1.5:
        lab.hint("The service needs part of its second for its own work and the return trip. Give payments only 0.8 s.")
    elif response.elapsed <= BUDGET:
        lab.hint(
            "Make `payment_of` return None if payments is late. Then `show_order` tells the caller that the "
            "payment is missing."
        )
    expect_order(response, DEGRADED, "payments was slow")
    with lab.fault("latency", latency=300, from_="orders", to="payments"):
        response = lab.get(ORDER)
    lab.hint(
        "HTTPX2's `timeout` restarts for each step, such as connecting and reading. Put `asyncio.timeout(0.8)` "
        "around the whole call."
    )
    assert response.elapsed <= BUDGET, (
        f"payments was 0.3 s slower each way, and GET /orders/o-1 took {response.elapsed:.1f} s, expected at most 1 s"
    )
    lab.hint("When payments responds in time, orders must show that order's payment, as it did before.")
    expect_order(lab.get(ORDER), FULL, "payments was healthy again")
    missing = draw.id("o-")
    cup, unknown = lab.get(f"{ORDERS}/o-2"), lab.get(f"{ORDERS}/{missing}")
    assert cup.ok and cup.json()["payment"] == "open", (
        f"o-2 is still open, and GET /orders/o-2 got {cup.summary}, expected that status"
    )
    lab.hint("Look up the order before you call payments, and return 404 if there is none.")
    assert unknown.status == 404, (
        f"there is no order {missing}, and GET /orders/{missing} got {unknown.summary}, expected 404"
    )
    with lab.fault("http_delay", fixedDelay=650, to="payments"):
        response = lab.get(ORDER)
    lab.hint(
        "The service gives up too early, so customers miss a payment that would have arrived in time. Allow 0.8 s.",
        when="unknown" in response.text,
    )
    expect_order(response, FULL, "payments took 0.67 s")
    ways = ["refused", "reset", "lost-response", 404, 429, 500, 503, draw.integer(400, 428), draw.integer(504, 599)]
    for failure in lab.every_failure("orders", to="payments", ways=ways):
        lab.hint(
            "Payments can fail in other ways too. Keep `raise_for_status`, and return None after `except "
            "(TimeoutError, httpx2.HTTPError):`."
        )
        with failure:
            expect_order(lab.get(ORDER), DEGRADED if failure.way else FULL, str(failure))
        lab.sleep(1)
        lab.hint("Call payments afresh for each request, however the last call failed.")
        expect_order(lab.get(ORDER), FULL, "payments was healthy again")
    lab.hint("Each request needs one deadline that covers everything, including any retry or wait for other requests.")
    with lab.fault("http_delay", fixedDelay=600, to="payments"), lab.fault("http_abort", httpStatus=503, to="payments"):
        expect_order(lab.get(ORDER), DEGRADED, "payments took 0.6 s to return 503")
    with lab.fault("latency", latency=3000, from_="orders", to="payments"):
        for response in lab.burst(ORDER, times=12):
            expect_order(response, DEGRADED, "payments was slow, twelve customers came at once")


def expect_order(response, expected, when):
    assert response.status == 200, f"{when}, and GET /orders/o-1 got {response.summary}, expected 200"
    assert response.elapsed <= BUDGET, (
        f"{when}, and GET /orders/o-1 took {response.elapsed:.3f} s, expected at most 1 s"
    )
    assert response.json() == expected, f"{when}, and the body was {response.text}, expected {expected}"


def why_not(run, lab):
    """Works out from its requests and faults why the experiment found nothing."""
    probes = lab.events("http.request", from_="client", to="orders")
    if not any("/orders/" in probe.path for probe in probes):
        return "No probe requests an order. A health check does not call payments, so it passes whatever happens there."
    if not run.deviated and not run.held:
        return "The probe fails before anything is broken. First make it pass in a healthy lab."
    last = probes[-1].t
    ends = cleared(lab)
    active = [fault.scope for fault in lab.events("fault.arm") if fault.t <= last < ends.get(fault.id, float("inf"))]
    if not active:
        return "No fault was active when the probes ran again. Leave it on until then, and clear it in the rollbacks."
    links = [(getattr(scope, "from_", "orders"), getattr(scope, "to", "payments")) for scope in active]
    if ("orders", "payments") not in links:
        return "The fault is in the wrong place. The requests go from orders to payments."
    responses = lab.events("http.response", from_="client", to="orders")
    if responses and responses[-1].t - last > BUDGET:
        return "The order arrived too late, and the probe accepted it. Specify how long a response may take."
    return "The fault is too weak to make orders late. In May, payments was 3 s slower each way."


def accepts_errors(tolerance):
    """Returns True if a list or range of statuses includes an error."""
    return isinstance(tolerance, list) and any(isinstance(status, int) and status >= 400 for status in tolerance)


def cleared(lab):
    """Returns the time at which each fault was cleared."""
    return {one.id: one.t for one in lab.events("fault.clear")}


def still_active(lab):
    """Describes the faults that have not been cleared."""
    return [f"{one.spec.type} on {where(one.scope)}" for one in lab.events("fault.arm") if one.id not in cleared(lab)]


def where(scope):
    return f"{getattr(scope, 'from_', 'everything')} to {getattr(scope, 'to', 'everything')}"
