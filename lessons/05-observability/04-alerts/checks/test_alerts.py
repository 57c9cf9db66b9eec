"""Whether the phone rings when it should, and only then: more than thirty nights, and one evening in the lab.

The nights leave room for the optional slow burn alert, which fires if more than 0.6 % of six hours' requests fail.
"""

import math
import pathlib

import pytest
from nights import as_unit_test, between, is_over_by, night, quiet_until, rings_by, rings_throughout

RATIO = 'Divide the rate of `status=~"5.."` by the rate of all requests over `[1h]`, and compare with 14.4 * 0.001.'
SUM = "Put a plain `sum` around each `rate` and `increase`, because `/` and `and` match only series with equal labels."
WAKES = f"{RATIO} {SUM} This alert needs no `for`."
STEADY = f"{RATIO} Without a plain `sum` around both rates, Prometheus divides series by series."
HOUR = "Use a window of a full hour. A short blip barely changes an hour's error ratio, and customers simply try again."
CLIENTS = 'A 4xx is the caller\'s mistake. Count only `status=~"5.."` as errors, but divide by all requests.'
SHORT = "Require the same threshold over the last five minutes as well, with `and`, and do not use `keep_firing_for`."
HANDFUL = 'With so few requests, a ratio means little. Add `and sum(increase(...{status=~"5.."}[1h])) > 5`.'
ENOUGH = f"More than five errors in the last hour are enough. {SUM}"
ABSENT = (
    "A service that is gone counts no errors, and a target that vanishes has no `up` series. Write a second alert on "
    '`absent(up{job="orders"} == 1)`, with `for: 3m`.'
)
ONE_LEFT = 'The other replica still serves customers. `absent(up{job="orders"} == 1)` fires only when none is up.'
TOGETHER = f"Both ratios divide all 5xx by all requests, including 4xx, on every route and replica. {RATIO} {SHORT}"
RECENT = 'Count only the last hour\'s 5xx, and apply `sum` last: `sum(increase(...{status=~"5.."}[1h])) > 5`.'
OTHER_ROUTE = {"method": "POST", "route": "/orders"}
# With this much traffic, rounding to whole requests does not blur a ratio.
BUSY = 12000
MIXED = "all errors are on one route and replica, and half of all requests get a 404"


@pytest.mark.points(4)
def test_sleeps(lab, draw):
    """No one is paged for what can wait until morning"""
    sleeps(lab, "a night without errors", STEADY, between(0, 60))
    sleeps(lab, "four requests in a thousand fail, all night", STEADY, between(0, 180, failed=0.004))
    # At most 0.5 % of the night so far, which leaves the slow burn alert quiet too.
    share, start = draw.integer(30, 50), draw.integer(100, 115)
    blip = between(start, start + 1, failed=share / 100)
    sleeps(lab, f"during a deployment, {share} % of requests fail for one minute", HOUR, blip)
    sleeps(lab, "2.5 % of requests fail for half an hour", HOUR, between(150, 180, failed=0.025))
    sleeps(lab, "1.43 % of requests fail for 70 minutes", RATIO, between(120, 190, BUSY, failed=0.0143))
    bot = between(60, 130, requests=1200, missing=0.9, failed=0.005)
    sleeps(lab, "a bot scans for pages: 90 % of requests get a 404, and 0.5 % a 503", CLIENTS, bot)
    replicas = between(120, 190, failed=0.03), between(0, 190, 240)
    sleeps(lab, "one replica fails 3 % of its requests, which is 1 % of all requests", STEADY, *replicas)
    sleeps(lab, "traffic grows tenfold, without errors", RATIO, between(60, 80, requests=1200))
    reset = night(lambda minute: {"restarted": minute == 70}, 90, failed=0.004)
    sleeps(lab, "orders restarts, and its counters go back to 0", "Apply `rate` first, and `sum` second.", reset)
    sleeps(lab, "Prometheus is down for ten minutes", STEADY, between(60, 70, scraped=False))
    sleeps(lab, "there are no customers at all", "No traffic is not an outage. Use `up`.", between(0, 60, 0))
    uneven = mixed(lambda minute: 0.0428 * (minute >= 150), 170)
    sleeps(lab, f"4.28 % of requests fail for 20 minutes, or 1.43 % of the hour's ({MIXED})", TOGETHER, *uneven)
    status = draw.integer(400, 499)
    sleeps(lab, f"half of all requests get a {status}", CLIENTS, between(60, 70, failed=0.5, status=status))


@pytest.mark.points(4)
def test_wakes(lab, draw):
    """Someone is paged in time when customers suffer"""
    wakes(lab, "every request fails", 2, WAKES, between(120, 125, failed=1))
    wakes(lab, "30 % of requests get a 500", 5, WAKES, between(120, 130, failed=0.3, status=500))
    share, status = draw.integer(6, 20), draw.integer(501, 599)
    # The minutes until the hour's ratio passes 1.44 %, and two more for the page.
    within = math.ceil(60 * 1.44 / share) + 2
    outage = between(120, 124 + within, failed=share / 100, status=status)
    wakes(lab, f"{share} % of requests get a {status}", within, WAKES, outage)
    status = draw.choice([502, 504])
    wakes(lab, f"3 % of requests get a {status}", 31, WAKES, between(120, 155, failed=0.03, status=status))
    wakes(lab, "1.46 % of requests fail", 62, WAKES, between(120, 185, BUSY, failed=0.0146))
    wakes(lab, "one of two replicas fails every request", 4, WAKES, between(0, 125), between(120, 125, failed=1))
    uneven = mixed(lambda minute: 0.1 * (minute >= 120), 132, status=511)
    wakes(lab, f"10 % of requests get a 511 ({MIXED})", 11, f"{WAKES} Do not select a route or a method.", *uneven)
    bursts = night(lambda minute: {"failed": 0.12} if minute >= 120 and minute % 4 == 0 else None)
    wakes(lab, "12 % of requests fail in every fourth minute", 31, WAKES, bursts)
    expect(
        lab,
        "12 % of requests fail in every fourth minute: the alert kept resolving, expected it to go on firing",
        "A shorter window resolves between the bursts and pages you for each one. Use `rate` over `[5m]`.",
        [bursts],
        rings_throughout(152, 172),
    )


@pytest.mark.points(3)
def test_few_customers(lab):
    """With one request a minute, a handful of errors pages no one, but more do"""

    def failing(*minutes, restart=None, **always):
        def change(minute):
            is_failing = minute in minutes
            return {"failed": is_failing, "missing": minute % 2 and not is_failing, "restarted": minute == restart}

        return night(change, max(minutes) + 10, requests=1, **always)

    sleeps(lab, "one request a minute, and one of them fails", HANDFUL, failing(120))
    sleeps(lab, "one request a minute, and five of them fail", HANDFUL, failing(*range(120, 125)))
    wakes(lab, "one request a minute, and six in a row fail", 8, ENOUGH, failing(*range(120, 126)))
    wakes(lab, "one request a minute, and every tenth fails", 53, ENOUGH, failing(*range(120, 180, 10)))
    sleeps(lab, "one request a minute, and four an hour fail, all night", RECENT, failing(*range(15, 150, 15)))
    replicas = failing(120, 121, 123), failing(123, restart=125)
    sleeps(lab, "four requests fail on two replicas, and then one of them restarts", RECENT, *replicas)
    replicas = failing(120, 121, 124, restart=123), failing(121, 123, 125, status=500, **OTHER_ROUTE)
    wakes(lab, "six requests fail on two replicas and routes, with a restart in between", 8, RECENT, *replicas)


@pytest.mark.points(3)
def test_gone(lab):
    """You are paged when orders is gone, but not when it restarts or loses one replica"""
    down, vanished, healthy = between(120, 130, up=False), between(120, 130, listed=False), between(0, 130)
    wakes(lab, "orders stops responding", 5, ABSENT, down)
    wakes(lab, "orders vanishes from service discovery", 5, ABSENT, vanished)
    wakes(lab, "one replica stops responding, and the other vanishes", 5, ABSENT, down, vanished)
    expect(
        lab,
        "orders is gone for ten minutes: an alert was still firing two minutes after it came back, expected none",
        ABSENT,
        [down],
        is_over_by(132),
    )
    expect(
        lab,
        "orders vanishes for 80 minutes, on an idle night: the alert did not fire throughout, expected it to",
        ABSENT,
        [between(10, 90, 0, listed=False)],
        rings_throughout(15, 90),
    )
    restart = "A restart takes a moment. Make the alert wait with `for: 3m`."
    restarting = night(lambda minute: {"stopping": minute == 59, "up": minute not in (60, 61)}, 70)
    sleeps(lab, "orders restarts, and is down for two minutes", restart, restarting)
    sleeps(lab, "orders restarts, and is unlisted for two minutes", restart, between(60, 62, listed=False))
    sleeps(lab, "one of two replicas stops responding", ONE_LEFT, down, healthy)
    sleeps(lab, "one of two replicas vanishes", ONE_LEFT, healthy, vanished)


@pytest.mark.points(3)
def test_ends(lab):
    """The alert resolves soon after the outage"""
    told = "15 % of requests fail for ten minutes, then none: seven minutes later an alert was firing, expected none"
    expect(lab, told, SHORT, [night(lambda minute: {"failed": 0.15 * (300 <= minute < 310)}, 320)], is_over_by(317))
    told = (
        f"10 % of requests fail for ten minutes, then only 1.43 % ({MIXED}): seven minutes later an alert was firing, "
        "expected none"
    )
    uneven = mixed(lambda minute: (minute >= 200) * (0.1 if minute < 210 else 0.0143), 218)
    expect(lab, told, TOGETHER, uneven, is_over_by(217))
    told = "every request fails for twenty minutes: 35 minutes after the end an alert was firing, expected none"
    expect(lab, told, SHORT, [night(lambda minute: {"failed": float(120 <= minute < 140)})], is_over_by(175))


@pytest.mark.points(1)
@pytest.mark.hint("The person who is paged needs to know why. Give each alert a `summary` under `annotations`.")
def test_says_what_is_wrong(lab):
    """Every alert says what is wrong"""
    for group in lab.get("http://prometheus:9090/api/v1/rules").json()["data"]["groups"]:
        for rule in group["rules"]:
            if rule["type"] == "alerting":
                assert rule["annotations"].get("summary", "").strip(), f"the alert {rule['name']} has no summary"
    answer = lab.put("http://payments:8002/mood", json={"every": 4, "status": 503})
    assert answer.ok, f"PUT /mood got {answer.status or answer.error}, expected 200; did you change payments?"
    fired = lab.wait(lambda: lab.events("alert.firing"), within=180, every=15)
    if not fired:
        lab.hint(WAKES)
    assert fired, "every fourth request failed for three minutes, and no alert fired, expected one"
    summary = getattr(fired[0].annotations, "summary", "")
    assert summary.strip() and "error expanding" not in summary, (
        f"{fired[0].alert} fired with the summary {summary!r}, expected a description of the problem"
    )


def mixed(failed, length, **always):
    """Two replicas with different traffic. `failed` returns the share of all their requests that fails in a minute."""
    return (
        night(lambda minute: {"failed": 3 * failed(minute)}, length, requests=BUSY / 3, **OTHER_ROUTE, **always),
        night(lambda minute: None, length, requests=BUSY * 2 / 3, missing=0.75),
    )


def sleeps(lab, story, hint, *replicas):
    expect(lab, f"{story}: the phone rang, expected a quiet night", hint, replicas, quiet_until(len(replicas[0])))


def wakes(lab, story, within, hint, *replicas):
    """The trouble starts in minute 120."""
    told = f"{story}: the phone stayed silent, expected it to ring within {within} minutes"
    expect(lab, told, hint, replicas, rings_by(120 + within))


def expect(lab, otherwise, hint, replicas, expected):
    file = pathlib.Path("checks/tonight.test.yml")
    file.write_text(as_unit_test(replicas, expected))
    lab.hint("Compare the indentation and the brackets in alerts.yml with the lesson's examples.")
    failures = lab.test_rules(file.name)
    lab.hint(hint)
    assert not failures, otherwise
