"""Whether each panel shows the truth about traffic that the checks know, however its queries are written."""

import math
from dataclasses import replace

import pytest
from panels import GRAPH, NUMBER, RATE, SHARE, TIME, Panel
from recordings import DAY, HOUR, MINUTE, Recording, Traffic, quantile

PRODUCTS, ORDER, CHECKOUT, UNKNOWN = "/products", "/orders/{order_id}", "/checkout", "unknown"

JOB = "Payments exposes metrics with the same names. Put `job='orders'` into every selector."
WINDOW = (
    "A fixed window is too long when you zoom in, or skips what happens between two points when you zoom out. Use "
    "`rate` over `[$__rate_interval]`, and not `irate`, which looks only at the last two samples."
)
RESET = "A restart resets a counter. Apply `rate` or `increase` to each series first, and `sum` afterwards."
BY_ROUTE = "Use `sum by (route)` around the `rate` of all requests, and name the lines with `{{route}}`."
RATIO = "Divide the summed rate of `status=~'5..'` by the summed rate of all requests, each over `[$__rate_interval]`."
ZERO = "Until a request fails, no series has a 5xx status. Wrap the numerator in `(... or vector(0))`."
PERCENT = "The unit `percent` expects a number from 0 to 100. For a ratio from 0 to 1, use `percentunit`."
QUANTILE = (
    "Percentiles cannot be averaged. Add up the rates of the buckets with `sum by (le)`, and then apply "
    "`histogram_quantile` with 0.5 or 0.99. The result is in seconds."
)
NAMES = "Give the panel two queries, one with the `legendFormat` p50 and one with p99."
PER_ROUTE = (
    "`histogram_quantile(0.99, ...)` needs the label `le`, and you need `route`. Keep both with `sum by (le, route)`, "
    "use `[$__rate_interval]`, and name the lines with `{{route}}`."
)
GOOD = "Divide the summed `increase` of the bucket `le='0.5'` by that of `..._count`, both over `[30d]`."
FAILURES = (
    "A quick failure is not a good request, but a 4xx is. Add `status!~'5..'` to the bucket, and still divide by all "
    "requests."
)
THIRTY_DAYS = "The SLO covers every request of the last 30 days, whatever the time range. Use `increase` over `[30d]`."
LEFT = "`(1 - SLI) / 0.01` is the share that is spent. Subtract it from 1, and put brackets around `1 - SLI`."
OVERSPENT = "The team needs to know by how much the budget is overspent. Let it go below zero."
COLOURS = (
    "Thresholds are compared with the query's result before the unit is applied, so with `percentunit`, 25 % is 0.25. "
    "Put them under `defaults`, and give the first step the value `null`."
)

BUSY = [
    Traffic(40),
    Traffic(30, replica=2),
    Traffic(16, ORDER, 0.04),
    Traffic(4, ORDER, 0.04, 404, replica=2),
    Traffic(2, UNKNOWN, 0.004, 404),
    Traffic(1, PRODUCTS, 0.02, 500),
    Traffic(1, CHECKOUT, 0.2, 502),
    Traffic(2, CHECKOUT, 2, 504, replica=2),
    Traffic(4, CHECKOUT, 0.2, replica=2),
]
PAYMENTS = [Traffic(50, "/charges", 4, job="payments"), Traffic(50, "/charges", 0.4, 503, job="payments")]
STORY = "two replicas served 100 requests per second, of which 4 got a 5xx, 6 got a 404 and 2 took 2 s"
STEADY = Recording(STORY, BUSY)
CALM = [Traffic(7), Traffic(2, ORDER, 0.04), Traffic(1, CHECKOUT, 0.2)]

# Each of these must leave a graph as it is for STEADY.
SAME = (
    (Recording(f"{STORY}, while payments was slow and failing", BUSY + PAYMENTS), JOB),
    (
        Recording(
            f"for the last minute, {STORY}. Before that, it was quiet",
            [replace(one, since=MINUTE) for one in BUSY] + [replace(one, until=MINUTE) for one in CALM],
            length=4 * MINUTE,
        ),
        WINDOW,
    ),
)
RESTART = Recording(f"{STORY}, and one replica restarted 10 s ago", BUSY, restarted=10)
# Over the ten minutes, this is as many requests of each kind as in STEADY.
ZOOMED_OUT = Recording(
    "the dashboard showed a day, with a point every ten minutes. Between two points, there was a two-minute rush of "
    "60,000 requests, of which 4 % got a 5xx and 2 % took 2 s",
    [replace(one, per_second=5 * one.per_second, since=8 * MINUTE, until=6 * MINUTE) for one in BUSY],
    length=11 * MINUTE,
    every=10,
    shown=DAY,
    step=10 * MINUTE,
)
VARIATIONS = (*SAME, (RESTART, RESET), (ZOOMED_OUT, WINDOW))


def month(story, *traffic, **more):
    return Recording(story, list(traffic), length=33 * DAY, every=6 * HOUR, **more)


# A month, the share of its requests that was good, and the hint.
MONTHS = (
    (
        month(
            "for 30 days, 0.3 % of requests got a 5xx at once, 0.3 % got one after 2 s, and 10 % got a quick 404",
            Traffic(8.94),
            Traffic(1, ORDER, status=404),
            Traffic(0.03, CHECKOUT, 0.02, 502),
            Traffic(0.03, CHECKOUT, 2, 500),
        ),
        0.994,
        FAILURES,
    ),
    (
        month(
            "an incident 28 days ago made 0.5 % of the last 30 days' requests slow, and a worse one was 32 days ago",
            Traffic(9.95),
            Traffic(6, CHECKOUT, 2, since=28.25 * DAY, until=28 * DAY),
            Traffic(50, CHECKOUT, 2, since=32 * DAY, until=31 * DAY),
        ),
        0.995,
        THIRTY_DAYS,
    ),
    (month("orders served only good requests for 30 days, and payments only bad ones", Traffic(10), *PAYMENTS), 1, JOB),
    (
        month(
            "for 30 days, 0.2 % of requests were slow, and one of two replicas restarted ten days ago",
            Traffic(4.98),
            Traffic(5, replica=2),
            Traffic(0.02, CHECKOUT, 2),
            restarted=10 * DAY,
        ),
        0.998,
        RESET,
    ),
)


def usual_month(draw):
    """One more for MONTHS. Less than half of its budget is spent, so what is spent differs from what is left."""
    slow = draw.integer(10, 45) / 10_000
    recording = month(
        f"for 30 days, {percent(slow)} of requests took 0.6 s, and the others 0.4 s or less",
        Traffic(6),
        Traffic(4 - 10 * slow, CHECKOUT, 0.4, replica=2),
        Traffic(10 * slow, CHECKOUT, 0.6),
    )
    return recording, 1 - slow, GOOD


def with_a_new_route(draw):
    """STEADY with one more route, whose requests all fail. Returns the recording, and that route's traffic."""
    seconds = draw.choice([0.07, 0.2, 0.4, 0.7, 4])
    new = Traffic(draw.integer(10, 60), f"/{draw.word()}", seconds, draw.integer(500, 599))
    story = f"{STORY}. Another {new.per_second} went to {new.route}, and got a {new.status} after {seconds} s"
    return Recording(story, [*BUSY, new]), new


def slow_month(share):
    story = f"for 30 days, {percent(share)} of requests took 2 s"
    return month(story, Traffic(100 * (1 - share)), Traffic(100 * share, CHECKOUT, 2))


@pytest.mark.points(2)
def test_rate(lab, draw):
    """Rate shows the requests per second of each route"""
    panel = Panel(lab, "Rate", GRAPH, RATE)
    expected = {PRODUCTS: 71, ORDER: 20, CHECKOUT: 7, UNKNOWN: 2}
    recording, new = with_a_new_route(draw)
    shows(panel, recording, expected | {new.route: new.per_second}, BY_ROUTE)
    for recording, hint in VARIATIONS:
        shows(panel, recording, expected, hint)


@pytest.mark.points(3)
def test_errors(lab, draw):
    """Errors shows the share of requests that get a 5xx"""
    panel = Panel(lab, "Errors", GRAPH, SHARE)
    recording, new = with_a_new_route(draw)
    shows(panel, recording, {"": (4 + new.per_second) / (100 + new.per_second)}, RATIO)
    for recording, hint in VARIATIONS:
        shows(panel, recording, {"": 0.04}, hint)
    shows(panel, Recording("no request has ever failed", CALM), {"": 0}, ZERO)


@pytest.mark.points(3)
def test_duration(lab, draw):
    """Duration shows the p50 and the p99 of all requests"""
    panel = Panel(lab, "Duration", GRAPH, TIME)
    names = [line.name for line in panel.lines(STEADY)]
    lab.hint(NAMES if names else f"{QUANTILE} {WINDOW}")
    assert all(any(wanted in name.lower() for name in names) for wanted in ("p50", "p99")), (
        f"{STORY}: Duration showed {', '.join(names[:4]) or 'no data'}, expected lines named p50 and p99"
    )
    recording, _ = with_a_new_route(draw)
    expected = {"p50": quantile(0.5, recording.traffic), "p99": quantile(0.99, recording.traffic)}
    shows(panel, recording, expected, QUANTILE, allows_more=True)
    for recording, hint in VARIATIONS:
        shows(panel, recording, {"p50": 0.0201, "p99": 1.75}, hint, allows_more=True)


@pytest.mark.points(2)
def test_routes(lab, draw):
    """p99 by route shows which route is slow"""
    panel = Panel(lab, "p99 by route", GRAPH, TIME)
    expected = {PRODUCTS: 0.0249, ORDER: 0.0498, CHECKOUT: 2.45, UNKNOWN: 0.00495}
    recording, new = with_a_new_route(draw)
    shows(panel, recording, expected | {new.route: quantile(0.99, [new])}, PER_ROUTE)
    for recording, hint in VARIATIONS:
        shows(panel, recording, expected, hint)


@pytest.mark.points(4)
def test_good_requests(lab, draw):
    """Good requests shows the SLI over 30 days, in red when it misses the SLO"""
    panel = Panel(lab, "Good requests", NUMBER, SHARE)
    for recording, good, hint in (usual_month(draw), *MONTHS):
        shows(panel, recording, {"": good}, hint, margin=0.0002)
    for slow, colour in ((0.0095, "green"), (0.0105, "red")):
        shows(panel, slow_month(slow), {"": 1 - slow}, GOOD, margin=0.0002, colour=colour)


@pytest.mark.points(4)
def test_budget(lab, draw):
    """Budget left shows what remains of the error budget, and warns as it runs out"""
    panel = Panel(lab, "Budget left", NUMBER, SHARE)
    for recording, good, hint in (usual_month(draw), *MONTHS):
        shows(panel, recording, {"": 1 - (1 - good) / 0.01}, f"{LEFT} {GOOD}" if hint == GOOD else hint, margin=0.015)
    worst = draw.integer(15, 50) / 1000
    for slow, colour in ((0.0073, "green"), (0.0077, "orange"), (0.0098, "orange"), (0.0102, "red"), (worst, "red")):
        left = 1 - slow / 0.01
        shows(panel, slow_month(slow), {"": left}, OVERSPENT if left < 0 else LEFT, margin=0.015, colour=colour)


def shows(panel, recording, expected, hint, margin=None, colour=None, allows_more=False):
    """Asserts one line for each name in `expected`, with that value. The name "" stands for any."""
    lines = panel.lines(recording)
    if not lines and panel.json["type"] in NUMBER:
        hint = f"{GOOD} {THIRTY_DAYS} If you count bad requests, add `or vector(0)` for a month without any."
    elif not lines and hint not in (ZERO, WINDOW):
        hint += " No data can also mean a misspelt metric or label, or a window shorter than two scrapes."
    named = {name: [line for line in lines if name in line.name.lower()] for name in expected}

    def are_right(value_of):
        return (allows_more or len(lines) == len(expected)) and all(
            len(found) == 1 and is_near(value_of(found[0]), expected[name], margin) for name, found in named.items()
        )

    is_right = are_right(lambda line: line.value)
    if not is_right and panel.unit == "percent" and are_right(lambda line: line.raw):
        hint = PERCENT
    panel.lab.hint(hint)
    seen = described(panel, [(line.name if len(lines) > 1 or "" not in expected else "", line.value) for line in lines])
    assert is_right, f"{recording.story}: {panel.title} showed {seen}, expected {described(panel, expected.items())}"
    if colour:
        found = panel.colour(lines[0])
        panel.lab.hint(COLOURS)
        assert found == colour, f"{recording.story}: {panel.title} showed {seen} {in_(found)}, expected {colour}"


def is_near(value, expected, margin):
    if margin is None:
        return math.isclose(value, expected, rel_tol=0.03, abs_tol=1e-9)
    return abs(value - expected) <= margin


def described(panel, values):
    def amount(value):
        return percent(value) if panel.units is SHARE else f"{value:.3g} {'s' if panel.units is TIME else 'req/s'}"

    parts = [f"{name} at {amount(value)}" if name else amount(value) for name, value in values]
    return ", ".join(parts[:5]) + (f" and {len(parts) - 5} more" if len(parts) > 5 else "") or "no data"


def percent(share):
    return f"{100 * share:.4g} %"


def in_(colour):
    return colour if " " in colour else f"in {colour}"
