"""Runs the learner's experiment on three versions of orders: without a timeout, with one that is too long, and with a good one."""

import pytest

FILE = "experiments/slow-payments.yaml"
ORDER = "http://orders:8001/orders/o-1"
BUDGET = 1.0
FULL = {"id": "o-1", "item": "teapot", "payment": "paid", "degraded": False}
DEGRADED = {**FULL, "payment": "unknown", "degraded": True}

NO_TIMEOUT = "an orders service without a timeout"
WITH_TIMEOUT = "an orders service that responds in time"


@pytest.mark.points(3)
def test_finds_the_weakness(lab):
    """The experiment notices that orders is late when payments is slow"""
    run = lab.experiment(FILE, on="no-timeout")
    lab.hint(why_not(run, lab))
    assert run.deviated, f"the experiment ran on {NO_TIMEOUT}, and did not find that. {run.verdict}"
    run = lab.experiment(FILE, on="long-timeout")
    lab.hint("The probe allows more time than orders has promised. Let it wait for 1 s, and no longer.")
    assert run.deviated, f"the experiment ran on an orders service that gives up on payments only after 1.2 s, and did not find that. {run.verdict}"
    probes = run.journal["experiment"]["steady-state-hypothesis"]["probes"]
    allowed = [probe["tolerance"] for probe in probes if "/orders/" in probe["provider"].get("url", "")]
    lab.hint("A customer who gets a quick error has no order. Let the probe accept only the status 200.")
    assert not allowed or not all(map(accepts_errors, allowed)), f"the probe accepts the statuses {allowed[0]}, expected that it fails for an error response"


@pytest.mark.points(2)
@pytest.mark.hint("An experiment that no service can pass tells you nothing. Is the fault on the way to orders too, or does the probe ask for more than was promised?")
def test_passes_a_good_service(lab):
    """The experiment finds nothing wrong with an orders service that responds in time"""
    run = lab.experiment(FILE, on="with-timeout")
    if "degraded" in run.verdict:
        lab.hint("Without payments, a degraded response is the right one. Do not ask for the payment.")
    assert run.held, f"the experiment ran on {WITH_TIMEOUT}, and should have found nothing. {run.verdict}"


@pytest.mark.points(2)
@pytest.mark.hint("Break one thing: the link from orders to payments. Otherwise others suffer, and you cannot tell what the cause was.")
def test_breaks_one_thing(lab):
    """The experiment breaks one thing, between orders and payments only"""
    lab.experiment(FILE, on="with-timeout")
    done = [f"{one.spec.type} on {where(one.scope)}" for one in lab.events("fault.arm")]
    done += [f"{one.command.type} {one.command.process}" for one in lab.events("command") if one.command.type in ("crash", "stop")]
    alone = len(done) == 1 and done[0].endswith("on orders to payments")
    assert alone, f"the experiment did this: {'; '.join(done) or 'nothing'}. Expected one fault, on orders to payments"


@pytest.mark.points(2)
@pytest.mark.hint("Clear the fault in the rollbacks.")
def test_cleans_up(lab):
    """After the experiment, everything is as it was"""
    run = lab.experiment(FILE, on="no-timeout")
    if run.journal["experiment"].get("rollbacks") and not run.journal["rollbacks"]:
        lab.hint("There are rollbacks, but they were not run: the probe got no response. Run them always: tick \"Also if a probe gets no response\".")
    elif any(getattr(one.scope, "duration", None) for one in lab.events("fault.arm")):
        lab.hint("A duration ends the fault only later, and customers suffer until then. Keep it, and clear the fault in the rollbacks as well.")
    left = still_active(lab)
    assert not left, f"after the experiment, this was still active: {', '.join(left)}"
    response = lab.get(ORDER, timeout=BUDGET)
    assert response.status == 200 and response.json() == FULL, f"after the experiment, GET /orders/o-1 returned {response.text or response.error}, expected {FULL}"


@pytest.mark.points(1)
@pytest.mark.hint("Put a timeout around the whole call to payments, as in the lesson on timeouts.")
def test_orders_is_fixed(lab):
    """Your own orders service responds in time when payments is slow"""
    with lab.fault("latency", latency=3000, from_="orders", to="payments"):
        response = lab.get(ORDER)
    if response.status == 500:
        lab.hint("`asyncio.timeout` raises Python's own `TimeoutError`. Catch it outside the `async with`, and return `None`.")
    elif BUDGET < response.elapsed < 1.5:
        lab.hint("Orders needs some of its second for its own work and for the way back. Give payments only 0.8 s.")
    assert response.status == 200, f"payments was slow, and orders returned {response.status}, expected 200"
    assert response.elapsed <= BUDGET, f"payments was slow, and orders took {response.elapsed:.3f} s to respond, expected at most {BUDGET:.0f} s"
    lab.hint("Let `payment_of` return `None` if payments is late. Then `show_order` tells the caller that the payment is missing.")
    assert response.json() == DEGRADED, f"payments was slow, and GET /orders/o-1 returned {response.text}, expected {DEGRADED}"
    with lab.fault("latency", latency=300, from_="orders", to="payments"):
        response = lab.get(ORDER)
    lab.hint("The `timeout` of HTTPX2 begins again for each step, such as connecting and reading. Put `asyncio.timeout(0.8)` around the whole call.")
    assert response.elapsed <= BUDGET, f"payments was 0.3 s slower each way, and orders took {response.elapsed:.1f} s to respond, expected at most {BUDGET:.0f} s"
    healthy = lab.get(ORDER)
    lab.hint("When payments responds in time, orders shows the payment, as it did before.")
    assert healthy.status == 200 and healthy.json() == FULL, f"payments was healthy again, and GET /orders/o-1 returned {healthy.text or healthy.error}, expected {FULL}"
    with lab.fault("http_delay", fixedDelay=500, to="payments"):
        response = lab.get(ORDER)
    lab.hint("Orders gives up too early, so customers miss a payment that would have come in time. Give payments 0.8 s.")
    assert response.status == 200 and response.json() == FULL, f"payments took 0.5 s, and GET /orders/o-1 returned {response.text or response.error}, expected {FULL}"
    with lab.fault("http_abort", httpStatus=503, percentage=100, path="/payments", to="payments"):
        response = lab.get(ORDER)
    lab.hint("Payments can also respond with an error. Keep `raise_for_status`, and catch both exceptions: `except (TimeoutError, httpx2.HTTPError):`.")
    assert response.status == 200 and response.json()["degraded"] is True, f"payments returned 503, and GET /orders/o-1 got {response.status} {response.text}, expected 200 and a degraded order"


def why_not(run, lab):
    """Why the experiment has found nothing, as far as its requests and faults tell."""
    probes = lab.events("http.request", from_="client", to="orders")
    if not any("/orders/" in probe.path for probe in probes):
        return "No probe asks for an order. A health check does not call payments, so it passes whatever happens there."
    if not run.deviated and not run.held:
        return "The probe already fails before anything is broken. First make it pass on a healthy lab."
    last = probes[-1].t
    active = [fault for fault in lab.events("fault.arm") if fault.t <= last < cleared(lab).get(fault.id, float("inf"))]
    if not active:
        return "No fault was active when the steady state was checked again. Leave it on until then, and clear it in the rollbacks."
    if not any(getattr(fault.scope, "from_", "orders") == "orders" and getattr(fault.scope, "to", "payments") == "payments" for fault in active):
        return "The fault is in the wrong place. The requests go from orders to payments."
    responses = lab.events("http.response", from_="client", to="orders")
    if responses and responses[-1].t - last > BUDGET:
        return "The order came too late, and the probe accepted it. Say how long a response may take."
    return "The fault is too weak to make orders late. In May, payments took 3 s longer."


def accepts_errors(tolerance):
    """Whether a list or a range of statuses includes a server error."""
    return isinstance(tolerance, list) and any(isinstance(status, int) and status >= 500 for status in tolerance)


def cleared(lab):
    """When each fault was cleared."""
    return {one.id: one.t for one in lab.events("fault.clear")}


def still_active(lab):
    """The faults that nothing has cleared."""
    return [f"{one.spec.type} on {where(one.scope)}" for one in lab.events("fault.arm") if one.id not in cleared(lab)]


def where(scope):
    return f"{getattr(scope, 'from_', 'everything')} to {getattr(scope, 'to', 'everything')}"
