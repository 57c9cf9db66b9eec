"""What customers and route planners see. The model takes 2 s to load, 0.2 s per run and 2 ms per row."""

import pytest

URL = "http://orders:8001"
FEATURES = ("distance_km", "items", "hour", "weekday", "rain")
RANGES = {"distance_km": (0.5, 25), "items": (1, 8), "hour": (8, 20), "weekday": (0, 6), "rain": (0, 1)}
# Orders and their predictions. The second to the sixth each differ from the first in one feature.
KNOWN = [
    (dict(zip(FEATURES, values, strict=True)), minutes)
    for values, minutes in {
        (4.3, 6, 19, 0, 0): 38,
        (6.1, 6, 19, 0, 0): 44,
        (4.3, 1, 19, 0, 0): 31,
        (4.3, 6, 17, 0, 0): 48,
        (4.3, 6, 19, 5, 0): 34,
        (4.3, 6, 19, 0, 1): 40,
        (21.0, 6, 16, 1, 0): 106,
        (8.7, 7, 18, 3, 1): 80,
        (0.7, 1, 12, 0, 0): 17,
    }.items()
]
ORDER = KNOWN[0][0]
# Every feature at its lower limit, and every feature at its upper limit.
EXTREMES = [
    ({name: limits[side] for name, limits in RANGES.items()}, minutes) for side, minutes in enumerate((16, 118))
]
LIMITS = "The limits themselves are valid. `ge` and `le` include the limit, whereas `gt` and `lt` exclude it."


@pytest.mark.points(3)
@pytest.mark.hint(
    "The model identifies features by position only: distance, items, hour, weekday, rain. "
    "Pass it exactly the values of this order, in that sequence."
)
def test_minutes(lab, draw):
    """Customers receive the model's prediction, in whole minutes"""
    for order, minutes in KNOWN:
        expect_prediction(lab, order, minutes)
    expect_prediction(lab, dict(reversed(ORDER.items())), 38)
    for order in drawn_orders(draw, 3):
        expect_prediction(lab, order)


@pytest.mark.points(4)
@pytest.mark.hint(
    "Create the `InferenceSession` once, at module level, and use it in both endpoints. "
    "The model then loads before the service accepts its first request."
)
def test_loaded_once(lab):
    """No request waits for the model to load"""
    for when in ("just after start-up", "after an idle hour"):
        for path, body in (("/predict", ORDER), ("/predictions", [KNOWN[1][0]]), ("/predict", KNOWN[2][0])):
            response = lab.post(URL + path, json=body)
            if not response.ok:
                lab.hint("Both endpoints have to work before this check can time them.")
            assert response.ok, f"{when}, POST {path} got {response.summary}, expected 200"
            took = response.elapsed
            assert took < 1, f"{when}, POST {path} took {took:.1f} s, expected about 0.2 s"
        if when == "just after start-up":
            lab.sleep(3600)


@pytest.mark.points(3)
@pytest.mark.hint(
    "`session.run` blocks the thread that calls it. In an `async def`, that is the thread of the event loop. "
    "Make both endpoints a plain `def`, which FastAPI runs in its thread pool."
)
def test_others_do_not_wait(lab):
    """Other requests do not wait while the model runs"""
    for path, body in (("/predict", ORDER), ("/predictions", [KNOWN[1][0]]), ("/predictions", [KNOWN[2][0]] * 20)):
        # These callers hang up, but the service carries on working for them.
        lab.burst(URL + path, method="POST", json=body, times=10, timeout=0.05)
        busy = f"while ten requests to POST {path} were in progress"
        for health in lab.load(f"{URL}/health", every=0.1, for_=0.3):
            assert health.ok, f"{busy}, GET /health got {health.summary}, expected 200"
            assert health.elapsed < 0.1, f"{busy}, GET /health took {health.elapsed:.1f} s, expected less than 0.1 s"
        lab.sleep(10)
    lab.hint("Requests now run at the same time. Keep each one's rows and results in local variables.")
    for path, body in (("/predict", ORDER), ("/predictions", [ORDER] * 2)):
        lab.burst(URL + path, method="POST", json=body, times=3, timeout=0.05)
        expect_prediction(lab, *KNOWN[6], when="while other predictions were in progress, ")
        lab.burst(URL + path, method="POST", json=body, times=3, timeout=0.05)
        expect_batch(lab, KNOWN[6:], when="while other predictions were in progress, ")


@pytest.mark.points(4)
@pytest.mark.hint(
    "The model card, model.yaml, gives the `range` of each of the five features. "
    "Copy those limits into `Field(ge=..., le=...)`."
)
def test_nonsense(lab, draw):
    """Orders outside the model card's ranges are rejected with 422, and all others are accepted"""
    # Leaves time for a warm-up run to finish.
    lab.sleep(1)
    start, invalid = lab.now, invalid_orders(draw)
    for what, order, hint in invalid:
        if hint:
            lab.hint(hint)
        expect_rejected(lab, "/predict", order, what)
    lab.hint("One invalid order makes the whole batch invalid. Validate batches with the same class: `list[Order]`.")
    for number, (what, order, _) in enumerate(invalid):
        batch = [ORDER, ORDER]
        batch.insert(number % 3, order)
        expect_rejected(lab, "/predictions", batch, f"{what} in order {number % 3 + 1} of 3")
    expect_rejected(lab, "/predictions", [ORDER] * 499 + [invalid[0][1]], f"{invalid[0][0]} in order 500 of 500")
    for body in (ORDER, [ORDER, None], [7]):
        expect_rejected(lab, "/predictions", body, f"the body {body}")
    expect_rejected(lab, "/predict", [ORDER], "a list instead of an order")
    lab.hint("Validate the whole request first, and run the model only if it is valid.")
    runs = sum(run.t > start for run in lab.events("model.run"))
    assert runs == 0, f"every request was invalid, but the model ran {runs} times, expected no run"
    lab.hint("Pass the model exactly the values of each order, even at the limits.")
    for order, minutes in EXTREMES:
        expect_prediction(lab, order, minutes)
    expect_batch(lab, EXTREMES)
    lab.hint("Tell the caller which field is invalid, but keep exceptions and tracebacks to yourself.")
    lab.assert_no_leak()


@pytest.mark.points(4)
@pytest.mark.hint(
    "Pass all the rows to `session.run` in a single call, and return one result for each order, in the same sequence."
)
def test_many(lab, draw):
    """A batch of 0 to 500 orders takes at most one run of the model"""
    # A service that loads the model this late fails another check.
    lab.post(f"{URL}/predict", json=ORDER)
    for size in (draw.integer(20, 150), 500, 3, 1):
        lab.sleep(0.01)
        start = lab.now
        response = expect_batch(lab, [KNOWN[(size + number) % len(KNOWN)] for number in range(size)])
        runs = sum(run.t > start for run in lab.events("model.run"))
        assert runs <= 1, f"a batch of {size} orders ran the model {runs} times, expected once"
        usual = 0.2 + 0.002 * size
        took = response.elapsed
        assert took < usual + 0.6, f"a batch of {size} orders took {took:.1f} s, expected about {usual:.1f} s"
    expect_batch(lab, [(dict(reversed(order.items())), minutes) for order, minutes in KNOWN[:3]])
    # The log keeps the inputs of a run's first 12 rows.
    expect_batch(lab, [(order, None) for order in drawn_orders(draw, draw.integer(2, 8))])
    lab.hint("The model cannot run on an empty batch. Return `[]` without calling it.")
    expect_batch(lab, [])


def drawn_orders(draw, count):
    whole = FEATURES[1:]
    return [
        {"distance_km": draw.integer(5, 250) / 10, **{name: draw.integer(*RANGES[name]) for name in whole}}
        for _ in range(count)
    ]


def model_output(lab, order, asked):
    """Returns the minutes that the model has predicted for this order, before any rounding."""
    wanted, width = [order[name] for name in FEATURES], len(FEATURES)
    for run in lab.events("model.run"):
        for row, minutes in enumerate(run.outputs[0]["values"] if run.outputs else []):
            if run.inputs[0]["values"][row * width : (row + 1) * width] == pytest.approx(wanted, abs=0.001):
                return minutes
    pytest.fail(f"{asked} never ran the model on {wanted}, expected the model's prediction for that order")


def invalid_orders(draw):
    """Each is a description, an order with one mistake, and the hint to show from there on."""
    found = []

    def add(name, value, hint=""):
        found.append((f"{name}: {value!r}", {**ORDER, name: value}, hint))

    for name, (low, high) in RANGES.items():
        step = 0.01 if name == "distance_km" else 1
        add(name, round(low - step, 2))
        add(name, round(high + step, 2))
    add("distance_km", draw.integer(26, 999))
    add("distance_km", draw.integer(-99, 0))
    name = draw.choice(FEATURES[1:])
    add(name, RANGES[name][1] + draw.integer(2, 99))
    for name in FEATURES[1:]:
        add(name, RANGES[name][0] + 0.5, "Only `distance_km` is a `float`. Declare the other four as `int`.")
    for name in FEATURES:
        add(name, draw.word(), "Declare each field as a number, so that Pydantic rejects anything else.")
    add("distance_km", [4.3])
    add("rain", "")
    for name in FEATURES:
        required = "All five features are required. A default would make the model predict a different order."
        add(name, None, required)
        found.append((f"no {name}", {key: ORDER[key] for key in FEATURES if key != name}, required))
    return found


def expect_rejected(lab, path, body, what):
    response = lab.post(URL + path, json=body)
    assert response.status == 422, f"POST {path} with {what} got {response.summary}, expected 422"


def expect_prediction(lab, order, minutes=None, when=""):
    """Without `minutes`, expects whatever the model has predicted."""
    response = lab.post(f"{URL}/predict", json=order)
    asked = f"{when}POST /predict with {order}"
    if response.status == 422 and (order, minutes) in EXTREMES:
        lab.hint(LIMITS)
    assert response.status == 200, f"{asked} got {response.summary}, expected 200"
    minutes = minutes or model_output(lab, order, asked)
    assert is_right(lab, response.json(), minutes), (
        f"{asked} returned {response.text[:200]}, expected {round(minutes)} minutes"
    )


def expect_batch(lab, known, when=""):
    response = lab.post(f"{URL}/predictions", json=[order for order, _ in known])
    asked = f"{when}POST /predictions with a batch of {len(known)}"
    if response.status == 422 and known == EXTREMES:
        lab.hint(LIMITS)
    assert response.status == 200, f"{asked} got {response.summary}, expected 200"
    found = response.json()
    is_complete = isinstance(found, list) and len(found) == len(known)
    assert is_complete, f"{asked} returned {response.text[:200]}, expected a list of {len(known)} predictions"
    for number, (one, (order, minutes)) in enumerate(zip(found, known, strict=True), 1):
        minutes = minutes or model_output(lab, order, asked)
        assert is_right(lab, one, minutes), (
            f"{asked} returned {one} for order {number}, {order}, expected {round(minutes)} minutes"
        )
    return response


def is_right(lab, prediction, minutes):
    number = prediction.get("minutes") if isinstance(prediction, dict) else None
    if not isinstance(number, int | float):
        lab.hint('Each prediction has the form `{"minutes": 38}`. A list that holds one number is not a number.')
        return False
    is_nearest = number % 1 == 0 and abs(number - minutes) <= 0.5
    if not is_nearest and abs(number - minutes) <= 1:
        lab.hint("Round to the nearest whole minute with `round`. `int` only cuts off the fraction.")
    return is_nearest
