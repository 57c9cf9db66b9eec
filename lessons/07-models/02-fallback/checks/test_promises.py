"""What must hold in every check, and the traffic that tries to break it."""

import json
from collections import deque

import pytest
from test_arrival import BY_RULE, HANGS, LINK, MOOD, ORDERS, RECORD_ALL, mood

ARRIVAL = "GET /orders/{id}/arrival"
OPEN_FOR = 5
SUCCESSES = [{"status": 422}, {"status": 422, "body": ""}, *({"minutes": one} for one in (10, 10.4, 179.6, 180.0))]
FAILURES = [
    {"status": 599, "body": ""},
    *({"minutes": one} for one in (9.99, 180.01, True, False, "", {"minutes": 38})),
    *({"body": one} for one in ("", "null", '"minutes"', '["minutes"]', '{"Minutes": 38}', '{"minutes": 38')),
]
ODDITIES = [
    # No float can hold the last two.
    *({"body": f'{{"minutes": {one}}}'} for one in ("0", "1e999", "9" * 400)),
    *({"status": status, "body": '{"minutes": 38}'} for status in (422, 500)),
    {"body": '{"minutes": 3.8e1}'},
]


@pytest.mark.promise
@pytest.mark.hint("Look the order up first. Then make at most one call, within `asyncio.timeout(0.4)`.")
def responds_in_time(history):
    """Every customer gets a response within 0.5 s, after at most one call"""
    history.assert_within(0.5, ARRIVAL)
    for get in history.requests(ARRIVAL):
        expected = 200 if get.segments[1] in BY_RULE else 404
        assert get.status == expected, f"{get} got {get.summary}, expected {expected}"
        assert len(get.calls) <= 1, f"{get} called the model {len(get.calls)} times, expected no retry"


@pytest.mark.promise
@pytest.mark.hint("Use the rule unless this call returned a plausible number. Keep its data in local variables.")
def estimates_follow_the_model(history):
    """A customer gets their own prediction if it is plausible and on time, and otherwise their order's estimate"""
    for get in (get for get in history.requests(ARRIVAL) if get.ok):
        body, minutes = get.json(), prediction_for(get)
        may_be_lost = get.elapsed > 0.38 or any(fault.type != "latency" for fault in get.faults())
        if minutes is None or may_be_lost and body.get("source") == "rule":
            source, allowed = "rule", [round(BY_RULE[get.segments[1]])]
        else:
            source, allowed = "model", [minutes, round(minutes)]
        assert body.get("source") == source and body.get("minutes") in allowed, (
            f"the model returned {get.calls[0].summary if get.calls else 'nothing'}, and {get} got {get.text}, "
            f"expected {allowed[0]} minutes from the {source}"
        )


@pytest.mark.promise
@pytest.mark.hint(f"An unusable prediction is a failure, and a 422 is a success. {RECORD_ALL}")
def the_breaker_counts_each_call(history):
    """The model is called unless five of the last ten calls, or a trial, have just failed"""
    failed, trial_at = deque(maxlen=10), None
    for get in unambiguous(history):
        if trial_at and abs(get.sent - trial_at) < 0.1:
            return
        if trial_at and get.sent < trial_at:
            assert not get.calls, f"{get} called the model {trial_at - get.sent:.1f} s early, expected an open breaker"
        elif get.calls:
            failed.append(get.json()["source"] == "rule" and get.calls[0].status != 422)
            opens = failed[-1] if trial_at else sum(failed) >= 5
            if opens or trial_at:
                failed.clear()
            trial_at = get.ended + OPEN_FOR if opens else None
        else:
            why = "a trial was due" if trial_at else f"{sum(failed)} of the last ten calls had failed"
            # A service may know that o-3 is outside the model's range.
            assert get.segments[1] == "o-3", f"{why}, and {get} did not call the model, expected a call"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    orders = [traffic.route("GET", f"{ORDERS}/{order}/arrival") for order in BY_RULE]
    traffic.route(lambda turn: ("GET", f"{ORDERS}/{turn.choice(['O-1', 'o-11', 'o-0'])}/arrival"))
    traffic.trouble("the model's responses varied", vary, routes=orders[:1])
    traffic.trouble("the model hung", hang, routes=orders)
    traffic.trouble("the network slowed down", slow_down, routes=orders)
    traffic.trouble("the model sent odd responses", send_oddities, routes=orders[:1])
    traffic.run(rounds=1)


def vary(lab):
    for number, failure in enumerate(FAILURES):
        # At first, successes push the failures out of the last ten calls. Later, the breaker opens.
        successes = (SUCCESSES * 2)[number : number + 2] if number < 6 or number == 11 else []
        for how in (*successes, failure):
            lab.put(MOOD, json=how)
            lab.get(f"{ORDERS}/o-1/arrival")
        lab.put(MOOD, json=HANGS if number > 6 else {"minutes": 38})
        lab.get(f"{ORDERS}/o-2/arrival")
        lab.sleep(OPEN_FOR + 0.3)
    lab.put(MOOD, json={})
    yield


def hang(lab):
    with mood(lab, HANGS):
        yield


def send_oddities(lab):
    for how in ODDITIES:
        lab.put(MOOD, json=how)
        lab.get(f"{ORDERS}/o-1/arrival")
    lab.put(MOOD, json={})
    yield


def slow_down(lab):
    with mood(lab, {"minutes": 44}), lab.fault("latency", latency=50, **LINK):
        yield


def prediction_for(get):
    """The plausible number that the model returned for this request, or None."""
    try:
        minutes = json.loads(get.calls[0].text)["minutes"]
        return minutes if get.calls[0].status == 200 and 10 <= minutes <= 180 else None
    except (LookupError, TypeError, ValueError):
        return None


def unambiguous(history):
    """The requests until one overlaps another, meets a fault, or gets a status that may count either way."""
    ended = 0
    for get in (get for get in history.requests(ARRIVAL) if get.ok):
        if get.sent < ended or get.faults() or any(call.is_client_error and call.status != 422 for call in get.calls):
            return
        ended = get.ended
        yield get
