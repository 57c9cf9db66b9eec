"""What must hold in every check, and the traffic that tries to break it."""

from datetime import timedelta, timezone

import pytest
from test_next import KINDS, LABELS, NOW, PREDICT, SECOND, features, moment, rounded

IDS = ["", "1", "01", "e-1", "E-1", "e-1 ", "é-1", *(f"e-{number}" for number in range(2, 12))]
DAYS = [limit + side * SECOND for limit in (0, -7, -90, -180) for side in (-1, 0, 1)]


@pytest.mark.promise
@pytest.mark.hint("Drop the events after `at`, keep one for each `id`, and leave the definitions as they were.")
def features_are_those_of_training(history):
    """Every response has the features that training would compute from its request"""
    for post in unambiguous(history):
        asked = f"{post} with {len(post.request_json['events'])} events"
        assert post.ok, f"{asked} got {post.summary}, expected 200"
        found = post.json().get("features", {})
        for name, value in features(post.request_json).items():
            assert found.get(name) == pytest.approx(value, abs=0.06), (
                f"{asked} returned {name}: {found.get(name)}, expected {round(value, 2)}"
            )


@pytest.mark.promise(except_in=["test_features", "test_right", "test_repeated", "test_late", "test_future"])
@pytest.mark.hint("Pass the features to the model unchanged, and keep them and its result in local variables.")
def next_is_the_most_probable(history):
    """The model receives each customer's features, and `next` is its most probable outcome"""
    runs = [(run.inputs[0]["values"], run.outputs[0]["values"]) for run in history.events("model.run") if run.outputs]
    for post in unambiguous(history):
        row = list(features(post.request_json).values())
        shares = next((out for given, out in runs if all(abs(a - b) <= 0.01 for a, b in zip(given, row))), None)
        assert shares, f"{post} never gave the model {rounded(row)}, expected a run with those features"
        likely = [label for label, share in zip(LABELS, shares) if share > max(shares) - 0.01]
        assert post.json().get("next") in likely, (
            f"the model returned {rounded(shares)} for {LABELS}, and {post} got {post.summary}, expected {likely[0]}"
        )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.route(lambda turn: ("POST", PREDICT, customer(turn)))
    traffic.crowd(10)
    if limit := traffic.find_limit("orders"):
        traffic.trouble(f"a customer had {limit + 1} orders", lambda lab: send_long_history(lab, limit + 1))
    traffic.run(rounds=30)


def send_long_history(lab, count):
    """The copy of the first event comes after all the others."""
    events = [
        {"id": f"e-{number}", "type": "order", "amount": number, "at": (NOW - timedelta(hours=number)).isoformat()}
        for number in range(count)
    ]
    lab.post(PREDICT, json={"at": NOW.isoformat(), "events": [*events, events[0]]})
    yield


def customer(turn):
    now = NOW + timedelta(days=turn.choice([0, 0, -400, 4000]))
    events = []
    for name in turn.sample(IDS, turn.choice([0, 1, 2, 5, 10, len(IDS)])):
        day = turn.choice([turn.choice(DAYS), turn.integer(-1000, 100) / 100, turn.integer(-500, 5)])
        event = {"id": name, "type": turn.choice(KINDS), "amount": turn.choice([0, 45, turn.integer(1, 900)])}
        days = [day, *turn.choice([[], [], [day], [day, day], [SECOND], [30, day]])]
        events += [{**event, "at": anywhere(turn, now + timedelta(days=one))} for one in days]
    return {"at": anywhere(turn, now), "events": turn.shuffled(events)}


def anywhere(turn, time):
    return time.astimezone(timezone(timedelta(hours=turn.choice([0, -11, 5.5, 14])))).isoformat()


def unambiguous(history):
    """The requests in which all known copies of an event agree, so that it does not matter which is kept."""
    for post in history.requests("POST /predict"):
        now, events = moment(post.request_json), post.request_json["events"]
        known = {(one["id"], one["type"], moment(one), one.get("amount")) for one in events if moment(one) <= now}
        if len(known) == len({name for name, *_ in known}):
            yield post
