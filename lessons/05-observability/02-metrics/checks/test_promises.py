"""What must hold in every check, and the traffic that tries to break it."""

import re
from collections import Counter

import pytest
from test_metrics import COUNT, DURATION, EXCEPTIONS, REQUESTS, ROUTE, SERVICE, TIME, scrape

INTERNAL = ("/health", "/metrics", "/metrics/")
LOOKALIKES = ["/", "/h", "/metric", "/Health", "/health/", "/health/live", "/v1/metrics", "/favicon.ico", "/orders"]
TOLERANCE = 0.015  # seconds for each request


@pytest.mark.promise
@pytest.mark.hint("Return the response that `call_next` gave you. If no route matched, the scope has no `route` key.")
def changes_no_status(history):
    """A request fails only if payments does, and reveals no traceback"""
    for request in history.requests(to="orders"):
        if request.status >= 500 and not any(fault.to != "customers" for fault in request.faults()):
            assert any(not call.ok for call in request.calls), (
                f"{request} got {request.summary} although no call to payments failed, expected no 5xx"
            )
    history.assert_no_leak()


@pytest.mark.promise(within=1)
@pytest.mark.hint(f"{COUNT} {EXCEPTIONS}")
def counts_each_request_once(history, lab):
    """The counter matches the responses that customers got"""
    counted = Counter()
    for labels, value in samples_of(scrape(lab), REQUESTS):
        counted[kind_of(labels.get("method"), labels["route"], labels.get("status"))] += value
    finished, unsure = customer_requests(history)
    sent = Counter(kind_of(request.method, route_of(request), str(request.status)) for request in finished)
    for kind in sent | counted:
        assert sent[kind] <= counted[kind] <= sent[kind] + len(unsure), (
            f"{REQUESTS} is {counted[kind]:g} for {kind}, expected {sent[kind]}"
        )


@pytest.mark.promise(within=1)
@pytest.mark.hint(f"{TIME} {EXCEPTIONS}")
def times_each_request_once(history, lab):
    """The histogram matches the time that customers waited"""
    samples = scrape(lab)
    count, total = (sum(value for _, value in samples_of(samples, f"{DURATION}_{end}")) for end in ("count", "sum"))
    expect_same_labels(samples)
    finished, unsure = customer_requests(history)
    assert 0 <= count - len(finished) <= len(unsure), f"{DURATION} has {count:g} values, expected {len(finished)}"
    took, slack = sum(request.elapsed for request in finished), TOLERANCE * count
    assert -slack <= total - took <= slack + sum(lab.now - request.sent for request in unsure), (
        f"{DURATION} adds up to {total:.2f} s, expected about {took:.2f} s"
    )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    methods, unknown = ["HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"], ["O-1", "7", "caf%C3%A9", "%22", "orders"]
    show = traffic.route(lambda turn: ("GET", f"{SERVICE}/orders/o-{turn.integer(1, 3)}?next=/metrics"))
    miss = traffic.route(lambda turn: ("GET", f"{SERVICE}/orders/{turn.choice(unknown)}"))
    traffic.route(lambda turn: (turn.choice(methods), SERVICE + turn.choice(["/orders/o-1", "/nowhere"])))
    stray = traffic.route(lambda turn: ("GET", SERVICE + LOOKALIKES[turn.number % len(LOOKALIKES)]))
    traffic.route("GET", f"{SERVICE}/health")
    traffic.route("GET", f"{SERVICE}/metrics")
    traffic.crowd(len(LOOKALIKES), routes=[show, stray])
    traffic.outage("orders", to="payments", ways=["lost-response", 404], routes=[show, miss, show])
    traffic.trouble("unusual paths were requested, and payments returned a web page", surprise, routes=[show])
    traffic.run(vary=False)


def surprise(lab):
    """Requests paths that resemble others, and causes an exception that does not come from HTTPX2."""
    for path in ("/health?full=1", "/orders/o-2/", "/orders/health", "/orders/metrics", "/orders/%FF", "/metrics.php"):
        lab.get(SERVICE + path)
    with lab.fault("http_abort", httpStatus=200, from_="orders", to="payments"):
        yield


def expect_same_labels(samples):
    """Each request is timed under the method and route with which it is counted."""
    counted, timed = Counter(), Counter()
    for totals, metric in ((counted, REQUESTS), (timed, f"{DURATION}_count")):
        for labels, value in samples_of(samples, metric):
            totals[labels.get("method"), labels["route"]] += value
    for key in counted | timed:
        method, route = key
        assert route in (ROUTE, "unknown"), f"a series has the route {route}, expected {ROUTE} or unknown"
        assert timed[key] == counted[key], (
            f"{DURATION} has {timed[key]:g} values for {method} {route}, expected {counted[key]:g}, as in {REQUESTS}"
        )


def customer_requests(history):
    """The requests that ended before the scrape, and those that it may or may not include. Call it after scraping."""
    finished, unsure = [], []
    for request in history.requests(to="orders") + history.requests(from_="customers"):
        if request.path not in INTERNAL:
            (finished if request.status and request.ended <= history.now else unsure).append(request)
    return finished, unsure


def samples_of(samples, metric):
    """A metric's labels and values, without the routes that the rules may exclude."""
    found = ((dict(labels), value) for (name, labels), value in samples.items() if name == metric)
    return [pair for pair in found if not pair[0].get("route", "/metrics").startswith(INTERNAL)]


def route_of(request):
    return ROUTE if re.fullmatch("/orders/[^/]+", request.path) else "unknown"


def kind_of(method, route, status):
    """A redirect or a wrong method matches a route only in part, so it may have either label."""
    return f"{method} with status {status}" + ("" if status in ("307", "405") else f" and the route {route}")
