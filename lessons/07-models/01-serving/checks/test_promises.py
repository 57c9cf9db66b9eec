"""What must hold in every check, and the traffic that tries to break it."""

import pytest
from test_delivery_times import EXTREMES, FEATURES, KNOWN, RANGES, URL, drawn_orders, invalid_orders

ROUTES = ("POST /predict", "POST /predictions")
# The log keeps this many rows of a run.
LOGGED_ROWS = 12


@pytest.mark.promise
@pytest.mark.hint("Validate every order against the ranges of the model card, limits included.")
def accepts_exactly_the_valid(history):
    """A request gets a 200 if all its orders are valid, and otherwise a 422"""
    for post in history.requests(*ROUTES):
        # Some callers hang up on purpose.
        if post.status or post.elapsed > 1:
            expected = 200 if all(map(is_valid, orders_of(post))) else 422
            assert post.status == expected, (
                f"{post} with {post.request_text[:300]} got {post.summary}, expected {expected}"
            )


@pytest.mark.promise
@pytest.mark.hint("Pass each order's values to the model unchanged, and keep rows and results in local variables.")
def each_order_gets_its_prediction(history):
    """Each order gets the model's prediction for that order, to the nearest minute"""
    predicted, is_complete = predictions_in(history)
    for post in (post for post in history.requests(*ROUTES) if post.ok and not post.is_cut):
        orders, results = orders_of(post), [post.json()] if post.path == "/predict" else post.json()
        assert len(results) == len(orders), f"{post} returned {len(results)} predictions, expected {len(orders)}"
        for order, result in zip(orders, results):
            minutes = predicted.get(key_of(order[name] for name in FEATURES))
            if minutes is None:
                assert not is_complete, f"{post} never ran the model on {order}, expected its prediction"
                continue
            found = result.get("minutes") if isinstance(result, dict) else None
            assert isinstance(found, int | float) and found % 1 == 0 and abs(found - minutes) <= 0.501, (
                f"{post} returned {result} for {order}, expected {round(minutes)} minutes"
            )


@pytest.mark.promise
@pytest.mark.hint("Run the model in a thread, whatever the size of the batch.")
def health_responds(history):
    """/health responds within 0.1 s"""
    history.assert_within(0.1, "GET /health")


@pytest.mark.promise(except_in=["test_minutes", "test_loaded_once", "test_others_do_not_wait", "test_nonsense"])
@pytest.mark.hint("Validate the whole batch first. Then pass all its orders to one run, however few they are.")
def one_run_is_enough(history):
    """A valid request takes at most one run, and an invalid one takes none"""
    if posts := history.requests(*ROUTES):
        valid = sum(all(map(is_valid, orders_of(post))) for post in posts)
        runs = sum(run.t > posts[0].sent for run in history.events("model.run"))
        assert runs <= valid, f"the model ran {runs} times, expected at most {valid}, once for each valid request"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    single = traffic.route(lambda turn: ("POST", f"{URL}/predict", valid_order(turn)))
    batch = traffic.route(lambda turn: ("POST", f"{URL}/predictions", valid_batch(turn)))
    traffic.route(lambda turn: ("POST", f"{URL}/predict", invalid_order(turn)))
    traffic.route(lambda turn: ("POST", f"{URL}/predictions", turn.shuffled([*valid_batch(turn), invalid_order(turn)])))
    traffic.probe(f"{URL}/health")
    traffic.crowd(10, routes=[single, batch])
    for name in FEATURES:
        traffic.edges(single, name, kinds=["zero", "null"])
    traffic.run(rounds=5)


def valid_order(turn):
    [order] = drawn_orders(turn, 1)
    order["distance_km"] = turn.choice([turn.integer(50, 2500) / 100, turn.integer(1, 25)])
    name = turn.choice(FEATURES)
    order[name] = turn.choice(RANGES[name])
    return dict(turn.shuffled(list(order.items())))


def valid_batch(turn):
    orders = [valid_order(turn) for _ in range(5)]
    return [turn.choice(orders) for _ in range(turn.choice([0, 1, 2, 5, 8]))]


def invalid_order(turn):
    close = {**valid_order(turn), "distance_km": turn.choice([0, 0.499, 25.001])}
    return turn.choice([close, {}, turn.choice(invalid_orders(turn))[1]])


def orders_of(post):
    if post.path == "/predict":
        return [post.request_json]
    return post.request_json if isinstance(post.request_json, list) else [None]


def is_valid(order):
    return isinstance(order, dict) and all(
        isinstance(order.get(name), int | float if name == "distance_km" else int) and low <= order[name] <= high
        for name, (low, high) in RANGES.items()
    )


def key_of(row):
    return tuple(round(value, 2) for value in row)


def predictions_in(history):
    """Returns the minutes for each row that is known, and whether the log has every row of every run."""
    predicted = {key_of(order.values()): minutes for order, minutes in KNOWN + EXTREMES}
    is_complete, width = True, len(FEATURES)
    for run in (run for run in history.events("model.run") if run.outputs):
        values, results = run.inputs[0]["values"], run.outputs[0]["values"]
        is_complete &= len(results) < LOGGED_ROWS
        for row, minutes in enumerate(results[:LOGGED_ROWS]):
            predicted[key_of(values[row * width : (row + 1) * width])] = minutes
    return predicted, is_complete
