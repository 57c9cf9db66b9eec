"""Whether the metrics tell the truth. The checks know the truth, because they send the requests themselves."""

import re
from collections import Counter
from urllib.parse import quote

import pytest
from recordings import BUCKETS, Traffic, replay

SERVICE = "http://orders:8001"
ORDER = f"{SERVICE}/orders/o-1"
PAYMENTS = "http://payments:8002"
PROMETHEUS = "http://prometheus:9090/api/v1"
ROUTE = "/orders/{order_id}"

# The rules look back one minute, and Prometheus scrapes every five seconds.
MINUTE = 66

REQUESTS = "http_requests_total"
DURATION = "http_request_duration_seconds"
RATE = "orders:requests:rate1m"
ERRORS = "orders:errors:ratio1m"
P95 = "orders:duration_seconds:p95_1m"

EXPOSE = "Add a `/metrics` endpoint that returns Response(generate_latest(), media_type=CONTENT_TYPE_LATEST)."
COUNT = (
    "In the middleware, count each request once, with its method, its route template and its status code. Use the "
    "route `unknown` if none matched, and skip only the exact paths /health and /metrics."
)
TIME = "Observe each request's duration once, in seconds. Keep the start time in a local variable."
EXCEPTIONS = (
    "If `call_next` raises an exception, there is no response, but the caller gets a 500. Count and time the request "
    "in a `finally` block, with 500 as the default status, and let the exception propagate."
)
ONE_NUMBER = (
    "`rate(...)` returns one series for each combination of labels. Reduce them to one with `sum(...)`, or with "
    "`sum by (le) (...)` for a histogram."
)
REPLICAS = (
    "The name orders resolves to one replica, then to the other, so Prometheus mistakes two counters for one that "
    "keeps restarting. In prometheus.yml, replace static_configs with dns_sd_configs, which finds every replica."
)
NO_SERIES = (
    "Until something fails, no series has a 5xx status, so the division has no result. Wrap the numerator in "
    "`(... or vector(0))`."
)
INTERNAL = "Health checks and scrapes are requests too. Skip them in the middleware, or exclude them in every rule."
EXPRESSIONS = {
    RATE: "The rate is `sum(rate(http_requests_total[1m]))`, over all methods, routes and statuses.",
    ERRORS: 'Divide the summed rate of `status=~"5.."` by the summed rate of all responses, both over `[1m]`.',
    P95: "The p95 is `histogram_quantile(0.95, sum by (le) (rate(..._bucket[1m])))`, with the default buckets.",
}

# A story, its traffic, and the rate, error ratio and p95 of its last minute.
RECORDINGS = (
    (
        "two replicas served 100 requests per second, of which 8 got a 5xx, 5 took 0.4 s and 3 took 2 s",
        [
            Traffic(80, restarted=30),
            Traffic(4, 404, replica=2),
            Traffic(4, 404, route="unknown", replica=2),
            Traffic(4, 405, method="POST", replica=2),
            Traffic(2, 500, 0.4, replica=2),
            Traffic(3, 502, 0.4, replica=2),
            Traffic(3, 503, 2, replica=2),
        ],
        (100, 0.08, 0.4),
    ),
    (
        "a rush of slow, failing requests ended 65 s ago, and ten fast ones per second have succeeded since",
        [Traffic(100, 500, 2, until=65), Traffic(10, since=65)],
        (10, 0, 0.024),
    ),
    (
        "a rush of slow, failing requests ended only 45 s ago, within the last minute",
        [Traffic(20, 500, 2, until=45), Traffic(10, since=45)],
        (11.8, 0.308, 2.26),
    ),
    (
        "only 15 requests arrived per minute, and three of them failed after 2 s",
        [Traffic(0.2), Traffic(0.05, 500, 2)],
        (0.25, 0.2, 2.125),
    ),
)


@pytest.mark.points(2)
def test_exposes_metrics(lab, draw):
    """GET /metrics counts and times each request, by method, route and status"""
    quiet(lab)
    before = scrape(lab)
    for method, path, status, route in (
        ("GET", "/orders/o-1", 200, ROUTE),
        ("GET", "/orders/o-2?view=full", 200, ROUTE),
        ("GET", draw.id("/orders/o-"), 404, ROUTE),
        ("GET", f"/{draw.word()}", 404, "unknown"),
        ("GET", "/orders/health", 404, ROUTE),
        ("GET", "/orders/metrics?from=/health", 404, ROUTE),
        ("GET", f"/health-{draw.word()}", 404, "unknown"),
        ("GET", f"/metrics-{draw.word()}", 404, "unknown"),
        ("OPTIONS", "/", 404, "unknown"),
        ("GET", "/orders/o-1/", 307, None),
        (draw.choice(["DELETE", "PUT", "PATCH"]), "/orders/o-1", 405, None),
    ):
        response = lab.request(method, SERVICE + path)
        lab.hint("Return the response that `call_next` gave you. If no route matched, the scope has no `route` key.")
        assert response.status == status, f"{method} {path} got {response.status or response.error}, expected {status}"
        before = expect_measured(lab, f"{method} {path} got {status}", before, [response], route)
    mood(lab, pause=draw.integer(11, 24) / 10)
    responses = lab.load(ORDER, every=0.25, for_=1)
    expect_measured(lab, f"{len(responses)} slow requests overlapped", before, responses, ROUTE)
    bounds = sorted({dict(labels)["le"] for name, labels in before if name == f"{DURATION}_bucket"}, key=float)
    lab.hint("Create the Histogram without a `buckets` argument.")
    assert bounds == BUCKETS, f"the histogram's buckets end at {', '.join(bounds)}, expected the default buckets"


@pytest.mark.points(2)
def test_failures_are_measured(lab):
    """A request that fails is counted and timed like any other"""
    quiet(lab)

    def fail(story):
        before = scrape(lab)
        response = lab.get(ORDER)
        lab.hint(EXCEPTIONS)
        assert response.status >= 500, f"{story}, and orders returned {response.status or response.error}, expected 500"
        expect_measured(lab, f"{story}, so orders returned {response.status}", before, [response], ROUTE, EXCEPTIONS)
        lab.assert_no_leak()

    mood(lab, status=503, pause=0.7)
    fail("payments returned 503 after 0.7 s")
    mood(lab)
    for failure in lab.every_failure("orders", to="payments", ways=["refused", "reset", "silent", "garbage", "empty"]):
        with failure:
            if failure.number:
                fail("the call to payments failed")
    before = scrape(lab)
    response = lab.get(ORDER)
    lab.hint(EXCEPTIONS)
    assert response.status == 200, f"payments was back, and orders returned {response.status}, expected 200"
    expect_measured(lab, "payments was back, so orders returned 200", before, [response], ROUTE)


@pytest.mark.points(2)
@pytest.mark.hint(f"{EXPRESSIONS[RATE]} If it is slightly too high: {INTERNAL}")
def test_rate(lab):
    """The rate is the number of customer requests per second"""
    quiet(lab)
    lab.load(ORDER, every=0.5, for_=MINUTE)
    near(lab, RATE, 2, 0.2, "2 requests per second arrived for 66 s")


@pytest.mark.points(2)
@pytest.mark.hint(INTERNAL)
def test_only_customers_count(lab):
    """Scrapes and health checks do not count as traffic"""
    quiet(lab)
    lab.get(ORDER)
    before = scrape(lab)
    lab.hint("Even if you do not measure a request, return the response that `call_next` gives you.")
    for number in range(17):
        health = lab.get(f"{SERVICE}/health{'?probe=1' * (number % 2)}")
        assert health.status == 200, f"GET /health got {health.status or health.error}, expected 200"
        lab.sleep(4)
    lab.hint(INTERNAL)
    near(lab, RATE, 0, 0.01, "for 66 s there were only health checks and scrapes")
    grown = scrape(lab) - before
    # Rules can exclude these requests only by their route.
    for name, labels in grown:
        route = dict(labels).get("route", "")
        assert name != f"{DURATION}_count" or route.startswith(("/health", "/metrics")), (
            f"there were only health checks and scrapes, and {shown(name, labels)} grew, expected it to stay the same"
        )


@pytest.mark.points(2)
def test_errors(lab):
    """The error ratio includes what failed, but not what callers got wrong"""
    quiet(lab)
    mood(lab, every=4, status=503)
    lab.load(ORDER, every=0.5, for_=MINUTE)
    is_counted = any(dict(labels).get("status", "").startswith("5") for _, labels in scrape(lab))
    lab.hint(EXPRESSIONS[ERRORS] if is_counted else EXCEPTIONS)
    near(lab, ERRORS, 0.25, 0.05, "every fourth request failed for 66 s")
    mood(lab)
    lab.hint("A 404 is the caller's mistake, so count only 5xx as errors, and only those of the last minute.")
    lab.load(f"{SERVICE}/orders/o-404", every=2, for_=MINUTE)
    near(lab, ERRORS, 0, 0.001, "for 66 s, callers asked only for orders that do not exist")


@pytest.mark.points(2)
@pytest.mark.hint(EXPRESSIONS[ERRORS])
def test_no_errors(lab):
    """When nothing fails, the error ratio is 0, not missing"""
    quiet(lab)
    lab.load(ORDER, every=2, for_=MINUTE)
    near(lab, ERRORS, 0, 0.001, "no request failed for 66 s")


@pytest.mark.points(3)
@pytest.mark.hint(EXPRESSIONS[P95])
def test_duration(lab):
    """The 95th percentile shows that every tenth customer has to wait"""
    quiet(lab)
    lab.get(f"{SERVICE}/nowhere")  # a second route
    mood(lab, every=40, pause=2)
    lab.load(ORDER, every=0.5, for_=MINUTE)
    near(lab, P95, 0.025, 0.025, "for 66 s, one request in 40 took 2 s and the others 0.02 s")
    mood(lab, every=10, pause=2)
    lab.load(ORDER, every=0.5, for_=MINUTE)
    near(lab, P95, 1.8, 0.7, "every tenth request took 2 s for 66 s")


@pytest.mark.points(2)
def test_last_minute(lab, draw):
    """Each rule covers exactly the last minute, across all routes, statuses and replicas"""
    lab.get(f"{SERVICE}/health")
    # If the service measures these routes, its rules have to exclude them.
    measured = {dict(labels).get("route") for _, labels in scrape(lab) + scrape(lab)}
    routes = [route for route in ("/health", "/metrics") if route in measured]
    internal = [Traffic(25, status, route=route, replica=3) for route in routes for status in (200, 500)]
    for story, recording, truth in (*RECORDINGS, varied_recording(draw)):
        found = replay(lab, recording + internal, list(EXPRESSIONS))
        for (name, values), expected in zip(found.items(), truth):
            lab.hint(ONE_NUMBER if len(values) > 1 else f"{EXPRESSIONS[name]} {INTERNAL if internal else ''}".strip())
            expect_near(f"in a recording, {story}", name, values, expected, max(0.03 * expected, 0.002))


@pytest.mark.points(2)
def test_few_series(lab, draw):
    """Cardinality stays low: new IDs and paths create no new series"""
    quiet(lab)

    def visit(numbers):
        for number in numbers:
            word = draw.word()
            for path in (f"/orders/o-{number}", f"/orders/o-1?page={number}", f"/{word}.php", f"/{number}/{word}"):
                lab.get(SERVICE + path)
            lab.delete(f"{SERVICE}/orders/o-{number}")
        with lab.fault("http_abort", httpStatus=503, from_="orders", to="payments"):
            lab.get(f"{SERVICE}/orders/o-{numbers[0]}?page={numbers[0]}")

    def series():
        return {(name, labels) for name, labels in scrape(lab) if dict(labels).get("route", "")[:8] != "/metrics"}

    visit([1, draw.id()])
    known = series()
    lab.hint(COUNT)
    assert any(name == REQUESTS for name, _ in known), f"callers sent requests, and /metrics has no {REQUESTS}"
    visit([2, 3, draw.id()])
    new = sorted(series() - known)
    lab.hint(
        "Each new label value creates a series. Label every metric with the route template, `/orders/{order_id}`, and "
        "use one value for all paths that match no route."
    )
    assert not new, (
        f"callers tried new IDs and paths, which created {len(new)} series, such as {shown(*new[0])}, expected none"
    )


@pytest.mark.points(2)
def test_two_replicas(lab):
    """With two replicas, the rate is still right, even when one of them restarts"""
    quiet(lab)
    lab.hint("In compose.yaml, give orders `deploy:` with `replicas: 2`.")
    running = replicas(lab)
    assert len(running) == 2, f"orders runs as {', '.join(running)}, expected two replicas"
    lab.hint(REPLICAS)
    lab.load(ORDER, every=0.5, for_=MINUTE)
    up = targets(lab)
    assert up == [1, 1], f"the job orders has {len(up)} targets, of which {sum(up):.0f} are up, expected 2 of 2"
    active = lab.get(f"{PROMETHEUS}/targets").json()["data"]["activeTargets"]
    named = [target["scrapeUrl"] for target in active if "//orders" in target["scrapeUrl"]]
    assert not named, f"Prometheus scrapes the fixed name {named[0]}, expected addresses that it discovers through DNS"
    lab.hint(EXPRESSIONS[RATE])
    near(lab, RATE, 2, 0.2, "2 requests per second arrived for 66 s")
    lab.restart(running[1])
    lab.wait_ready(running[1])
    lab.load(ORDER, every=0.5, for_=20)
    lab.hint("Apply `rate` first and `sum` second. `rate` notices when a counter restarts from 0, but a sum hides it.")
    near(lab, RATE, 2, 0.4, "2 requests per second arrived while one replica restarted")


def varied_recording(draw):
    """One more for RECORDINGS, with unusual statuses, routes and methods."""
    total, statuses = draw.integer(90, 200), draw.sample(range(501, 600), 3)
    story = (
        f"of {total} requests per second, 12 to other routes or with other methods were slow and got a "
        f"{statuses[0]}, {statuses[1]} or {statuses[2]}"
    )
    traffic = [
        Traffic(total - 20),
        Traffic(4, 307),
        Traffic(4, draw.integer(400, 499)),
        Traffic(4, statuses[0], 0.4, method="POST", route=f"/{draw.word()}"),
        Traffic(4, statuses[1], 0.4, route="unknown"),
        Traffic(4, statuses[2], 2, method="DELETE"),
    ]
    # The p95 lies among the eight requests in the bucket from 0.25 s to 0.5 s, where Prometheus interpolates.
    p95 = 0.25 + 0.25 * (0.95 * total - (total - 12)) / 8
    return story, traffic, (total, round(12 / total, 3), round(p95, 3))


def quiet(lab):
    """From here on, only the check sends requests."""
    lab.crash("customers")
    lab.sleep(0.1)


def replicas(lab):
    return sorted({event.process for event in lab.events("process.start") if event.service == "orders"})


def targets(lab):
    return query(lab, 'up{job="orders"}')


def mood(lab, **fields):
    answer = lab.put(f"{PAYMENTS}/mood", json=fields)
    assert answer.ok, f"PUT /mood got {answer.status or answer.error}, expected 200; did you change payments?"


def scrape(lab):
    """The samples at /metrics by name and labels, added up over the replicas."""
    samples = Counter()
    lab.hint(EXPOSE)
    for replica in replicas(lab):
        page = lab.get(f"http://{replica}:8001/metrics")
        if page.is_redirect:  # to /metrics/, if make_asgi_app() is mounted there
            page = lab.get(page.headers["location"])
        assert page.status == 200, f"GET /metrics got {page.status or page.error}, expected 200"
        kind = page.headers.get("content-type", "missing")
        assert re.match("text/plain|application/openmetrics", kind), (
            f"the Content-Type of GET /metrics is {kind}, expected Prometheus's text format"
        )
        for name, labels, value in re.findall(r"^(\w+)\{(.*)\} (\S+)$", page.text, re.MULTILINE):
            samples[name, tuple(re.findall(r'(\w+)="(.*?)"', labels))] += float(value)
    return samples


def expect_measured(lab, story, before, responses, route, hint=None):
    """Expects that the metrics have grown by these similar responses. If `route` is None, any route will do.

    Returns the new samples.
    """
    after = scrape(lab)
    grown = after - before
    wanted = {"method": responses[0].method} | ({"route": route} if route else {})

    def growth(metric, **more):
        return sum(
            value
            for (name, pairs), value in grown.items()
            if name == metric
            and (labels := dict(pairs)).items() >= (wanted | more).items()
            and labels.get("route", "/metrics")[:8] != "/metrics"
        )

    lab.hint(hint or COUNT)
    status = str(responses[0].status)
    counted = [shown(*key) for key in grown if key[0] == REQUESTS and dict(key[1]).get("route") != "/metrics"]
    assert growth(REQUESTS, status=status) == growth(REQUESTS) == len(responses), (
        f"{story}, and {shown(REQUESTS, (wanted | {'status': status}).items())} grew by "
        f"{growth(REQUESTS, status=status):g}, expected {len(responses)}; what grew: {', '.join(counted) or 'nothing'}"
    )
    lab.hint(hint or f"Use a Histogram with the labels method and route. {TIME}")
    timed = growth(f"{DURATION}_bucket", le="+Inf")
    assert timed == len(responses), (
        f"{story}, and the histogram {shown(DURATION, wanted.items())} got {timed:g} values, expected {len(responses)}"
    )
    lab.hint(hint or TIME)
    total, took = growth(f"{DURATION}_sum"), sum(response.elapsed for response in responses)
    assert abs(total - took) <= 0.015 * len(responses), (
        f"{story}; that took {took:.3f} s in all, but the histogram recorded {total:.3f} s"
    )
    return after


def shown(name, labels):
    return name + "{" + ", ".join(f'{label}="{value}"' for label, value in labels) + "}"


def query(lab, expression):
    answer = lab.get(f"{PROMETHEUS}/query?query={quote(expression)}").json()
    return [float(series["value"][1]) for series in answer["data"]["result"]]


def near(lab, name, expected, tolerance, story):
    lab.sleep(6)  # one more evaluation
    found = query(lab, name)
    if len(found) > 1:
        lab.hint(ONE_NUMBER)
    elif 0 < len(targets(lab)) < len(replicas(lab)):
        lab.hint(REPLICAS)
    elif not found and name == ERRORS and expected == 0:
        lab.hint(NO_SERIES)
    expect_near(story, name, found, expected, tolerance)


def expect_near(story, name, found, expected, tolerance):
    assert len(found) == 1, f"{story}, and {name} has {len(found) or 'no'} series, expected one"
    assert abs(found[0] - expected) <= tolerance, f"{story}, and {name} is {found[0]:.3g}, expected about {expected:g}"
