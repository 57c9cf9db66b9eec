"""What orders computes and predicts for customers whom it has never seen."""

from datetime import UTC, datetime, timedelta, timezone

import pytest

PREDICT = "http://orders:8001/predict"
SHOP = "http://shop:8002"
NOW = datetime(2026, 11, 1, 12, tzinfo=UTC)
SECOND = 1 / 86400
KINDS = ("order", "visit", "complaint")
LABELS = ("buys", "waits", "leaves")
ABOUT = {
    "days_since_order": (
        "Count the days from the last *order* to `at`, with fractions: 3.6, not 3. Without an order, use 180."
    ),
    "orders": "Count the orders in the 90 days up to `at`, both ends included.",
    "visits": "Count the visits in the 7 days up to `at`, both ends included.",
    "complaints": "Count the complaints in the 90 days up to `at`, both ends included.",
    "basket": "`basket` is the average amount of all known orders, in euros. Without an order, use 0.",
}
SHARE = "Import `compute_features` from features.py and call it, so that training and serving share one function."


@pytest.mark.points(1)
@pytest.mark.hint("The model card says over how many days `visits` is counted. The other two counts cover more.")
def test_worst_feature(lab, draw):
    """The feature that drifted most has its meaning from training"""
    old, new = draw.integer(2, 5), draw.integer(2, 4)
    # The starter gets the other features right if the last event is the only order.
    events = [*[("visit", -7.5)] * old, *[("visit", -6.5)] * new, ("order", -1)]
    response = lab.post(PREDICT, json=history(events))
    asked = f"POST /predict with {old} visits from 7.5 days ago and {new} from 6.5 days ago"
    assert response.status == 200, f"{asked} got {response.summary}, expected 200"
    found = response.json().get("features", {}).get("visits")
    assert found == new, f"{asked} returned visits: {found}, expected {new}"


@pytest.mark.points(3)
@pytest.mark.hint(SHARE)
def test_features(lab, draw):
    """The service computes its features with the training pipeline's function"""
    expect_no_memory(lab, draw)
    for customer in customers(lab, draw):
        expect_features(lab, customer, "", own_hint=True)
    limits = [("order", -90), ("complaint", -90), ("visit", -7)]
    cases = {
        "": [],
        ", none of them an order": [("visit", -1), ("complaint", -2)],
        ", each exactly at the start of its window": limits,
        ", each a second before its window": [(kind, day - SECOND) for kind, day in limits],
        ", one of them an order from 200 days ago": [("order", -200)],
        ", one of them an order from three years ago": [("order", -1100), ("order", -1)],
    }
    for how, events in cases.items():
        expect_features(lab, history(events), how, own_hint=True)
    free = history([("order", -3), ("order", -1)])
    free["events"][1]["amount"] = 0
    expect_features(lab, free, ", one of them an order for 0 euros", own_hint=True)
    lab.hint(f"A correct copy will diverge with the next change. {SHARE}")
    # If the test could not run at all, that says nothing about the service.
    failed = lab.run_tests("orders", on="training").failed.get("TestSharing::test_shared", "")
    assert "never called" not in failed, failed


@pytest.mark.points(4)
@pytest.mark.hint(
    "The model's accuracy in training was 84%. If the features are right, look at how you use them: "
    "the model identifies its inputs and outputs by position only."
)
def test_right(lab, draw):
    """The predictions are as accurate as they were in training"""
    # Among any 100 customers, the accuracy can fall below 80% by chance. In these two trials, it does not.
    response = lab.post(f"{SHOP}/trials", json={"seed": draw.choice((101, 102)), "customers": 100})
    assert response.ok, f"the shop's trial with 100 customers got {response.summary}, expected 200"
    right = response.json()["right"]
    assert int(right.rstrip("%")) >= 80, (
        f"{right} of the predictions for 100 customers came true, expected at least 80%"
    )
    unusual = [history([]), history([("order", -200)]), busy_customer()]
    for customer in customers(lab, draw, count=24) + unusual:
        expect_inference(lab, customer)


@pytest.mark.points(4)
@pytest.mark.hint(
    "Two events with the same `id` are the same event, however far apart they arrive. Compare only the `id`, "
    "and do so for orders, visits and complaints alike."
)
def test_repeated(lab, draw):
    """An event that arrives several times counts once"""
    for number, customer in enumerate(customers(lab, draw)):
        times = 2 + number % 2
        expect_features(lab, customer | {"events": customer["events"] * times}, f", each sent {times} times")
    busy = busy_customer()
    expect_features(lab, busy | {"events": busy["events"] * 2}, ", each sent twice")
    uneven = history([("order", -5), ("visit", -30), ("order", -1.5), ("visit", -0.5)])
    expect_features(lab, uneven | {"events": uneven["events"] + uneven["events"][:1]}, ", one order sent twice")
    expect_training(lab, "test_repeated")
    lab.hint("Two different events can have the same type, time and amount. Only the `id` tells them apart.")
    twins = history([(kind, -1) for kind in KINDS * 2] + [("order", -5)])
    expect_features(lab, twins, ", some of which differ only in their `id`")
    alike = history([("visit", -1)] * 4)
    for event, name in zip(alike["events"], ("web-1", "app-1", "APP-1", "app-01"), strict=True):
        event["id"] = name
    expect_features(lab, alike, ", with the IDs web-1, app-1, APP-1 and app-01")
    lab.hint("A redelivered event may carry a new time. Compare only the `id`.")
    first, again = [history([("visit", day), ("complaint", day)]) for day in (-1, SECOND - 1)]
    restamped = first | {"events": first["events"] + again["events"]}
    expect_features(lab, restamped, ", each sent twice with the same `id` but times a second apart")
    lab.hint("Compare only the `id`, across all events, before you sort them by type. Either copy may be kept.")
    [order] = history([("order", -1)])["events"]
    for change in ({"amount": 60}, {"type": "complaint"}):
        response = lab.post(PREDICT, json={"at": NOW.isoformat(), "events": [order, order | change]})
        asked = f"POST /predict with an order and a copy that has the same `id` but {change}"
        assert response.ok, f"{asked} got {response.summary}, expected 200"
        found = response.json()["features"]
        counted = found["orders"] + found["complaints"]
        assert counted == 1, f"{asked} counted {counted} events, expected 1"


@pytest.mark.points(3)
@pytest.mark.hint("The last event in the list is only the last to arrive. Compare the events' `at` to find the latest.")
def test_late(lab, draw):
    """The order in which events arrive makes no difference"""
    for customer in customers(lab, draw, count=7):
        expect_features(lab, shuffled(draw, customer), ", out of order")
    expect_features(lab, history([("order", -1.5), ("visit", -0.5), ("order", -5), ("visit", -30)]), ", out of order")


@pytest.mark.points(4)
@pytest.mark.hint(
    "Ignore every event after `at`, whatever its type and wherever it is in the list, in all five features."
)
def test_future(lab, draw):
    """Features for a point in the past ignore everything that happened later"""
    for customer in customers(lab, draw):
        # A service that caches by event would reuse this result.
        lab.post(PREDICT, json={"at": customer["at"], "events": customer["events"]})
        earlier = customer | {"at": (moment(customer) - timedelta(days=draw.integer(20, 40))).isoformat()}
        expect_features(lab, earlier, ", some of them after `at`")
        expect_features(lab, shuffled(draw, earlier), ", out of order, and some of them after `at`")
    expect_features(lab, history([(kind, 3) for kind in KINDS]), ", all of them after `at`")
    mixed = history([("order", -1.5), ("visit", -0.5), ("order", 2), ("order", -5), ("visit", -30), ("visit", 1)])
    expect_features(lab, mixed, ", out of order, and some of them after `at`")
    expect_training(lab, "test_future")
    lab.hint("Compare whole `datetime` values, not their dates or their text. One second after `at` is the future.")
    close = [(kind, day) for kind in KINDS for day in (SECOND, -SECOND)]
    for hours in (0, draw.integer(1, 12), draw.integer(-11, -1)):
        expect_features(lab, history(close, hours), f", each a second before or after `at`, in UTC{hours:+}")
    abroad = history(close) | {"at": NOW.astimezone(timezone(timedelta(hours=9))).isoformat()}
    expect_features(lab, abroad, ", each a second before or after an `at` in UTC+9")
    lab.hint("Drop the future first, and deduplicate what is left. Otherwise a later copy can displace the original.")
    original, copy = [history([(kind, day) for kind in KINDS]) for day in (-1, 1)]
    for events in (original["events"] + copy["events"], copy["events"] + original["events"]):
        expect_features(lab, original | {"events": events}, ", each sent with a time before `at` and again after it")
    lab.hint("Ignore only what happened *after* `at`. An event at that very moment is known.")
    expect_features(lab, history([(kind, 0) for kind in KINDS]), ", all of them exactly at `at`")


def customers(lab, draw, count=8):
    response = lab.get(f"{SHOP}/customers?seed={draw.id()}&count={count}")
    assert response.ok, f"the shop's GET /customers got {response.summary}, expected 200"
    return response.json()


def history(events, hours=0):
    """A customer whose events are pairs of a type and a day, counted from NOW. `hours` is their time zone."""
    zone = timezone(timedelta(hours=hours))
    return {
        "at": NOW.isoformat(),
        "events": [
            {"id": f"e-{number}", "type": kind, "at": (NOW + timedelta(days=day)).astimezone(zone).isoformat()}
            | ({"amount": 45 if day > -2 else 12} if kind == "order" else {})
            for number, (kind, day) in enumerate(events, 1)
        ],
    }


def busy_customer():
    return history([(KINDS[number % 3], -number / 50) for number in range(1, 301)])


def shuffled(draw, customer):
    return customer | {"events": draw.shuffled(customer["events"])}


def expect_no_memory(lab, draw):
    """The same events give the same features, whichever requests came in between."""
    customer, other = [{"at": found["at"], "events": found["events"]} for found in customers(lab, draw, count=2)]
    first, _, again = [lab.post(PREDICT, json=body) for body in (customer, other, customer)]
    before, after = [response.json().get("features") if response.ok else response.status for response in (first, again)]
    if before != after:
        lab.hint(
            "Something remembers the events of earlier requests: a global variable, or a mutable default such as "
            "`known={}`. Start afresh in each call."
        )
    assert before == after, (
        f"POST /predict returned {before}, and later {after} for the same events, expected no change"
    )


def expect_training(lab, name):
    """The fix is in features.py, not just in the service."""
    run, test = lab.run_tests("orders", on="training"), f"TestTraining::{name}"
    if test not in run.passed:
        lab.hint(
            "The next training run uses only `compute_features` in features.py, so make the fix there, not in "
            "`predict`. Build a new list instead of removing events from the caller's."
        )
    assert test in run.passed, run.failed.get(test) or f"training cannot use features.py: {run.problem or run.failed}"


def expect_features(lab, customer, how, own_hint=False):
    events = customer["events"]
    asked = f"POST /predict with {len(events)} events" + (f"{how}," if how else "")
    response = lab.post(PREDICT, json={"at": customer["at"], "events": events})
    assert response.status == 200, f"{asked} got {response.summary}, expected 200"
    answer = response.json()
    found = answer.get("features") if isinstance(answer, dict) else None
    is_complete = isinstance(found, dict) and answer.get("next") in LABELS
    assert is_complete, f"{asked} returned {answer}, expected `next` and `features`"
    for name, value in features(customer).items():
        number = found.get(name)
        is_right = isinstance(number, int | float) and abs(number - value) <= 0.06
        if not is_right and own_hint:
            lab.hint(f"{ABOUT[name]} `compute_features` already does that.")
        shown = round(number, 2) if isinstance(number, float) else number
        assert is_right, f"{asked} returned {name}: {shown}, expected {round(value, 2)}"


def expect_inference(lab, customer):
    """The model is given the true features, and the response names its most probable output."""
    start = lab.now
    response = lab.post(PREDICT, json={"at": customer["at"], "events": customer["events"]})
    assert response.ok, f"POST /predict got {response.summary}, expected 200"
    expected = list(features(customer).values())
    runs = lab.events("model.run", since=start)
    assert runs, f"POST /predict returned {response.text[:200]} without running the model, expected its prediction"
    for run in runs:
        given = run.inputs[0]["values"]
        assert given == pytest.approx(expected, abs=0.001), (
            f"the model was given {rounded(given)}, expected {rounded(expected)}"
        )
        shares = run.outputs[0]["values"]
        label, found = LABELS[shares.index(max(shares))], response.json().get("next")
        assert found == label, (
            f"the model returned {rounded(shares)} for {LABELS}, but `next` was {found}, expected {label}"
        )


def features(customer):
    """As in training: each event counts once, and only if it had happened by then."""
    at = moment(customer)
    known = {event["id"]: event for event in customer["events"] if moment(event) <= at}.values()

    def ages(kind):
        return [(at - moment(event)) / timedelta(days=1) for event in known if event["type"] == kind]

    amounts = [event["amount"] for event in known if event["type"] == "order"]
    return {
        "days_since_order": min(ages("order"), default=180),
        "orders": sum(age <= 90 for age in ages("order")),
        "visits": sum(age <= 7 for age in ages("visit")),
        "complaints": sum(age <= 90 for age in ages("complaint")),
        "basket": sum(amounts) / max(1, len(amounts)),
    }


def moment(event):
    return datetime.fromisoformat(event["at"])


def rounded(values):
    return [round(value, 3) for value in values]
