"""What must hold in every check, and the traffic that tries to break it."""

from collections import Counter

import pytest
from test_versions import BUCKET, FEATURES, URL, errors_of, link_to, set_rollout

NAMES = ["Mia", "mia", "Ben", "Łucja O'Neill", "茶", ""]
WITHOUT_COMPARISON = ["test_promise", "test_unnoticed", "test_same_version", "test_villages", "test_way_back"]


@pytest.mark.promise(except_in=["test_both_versions"])
@pytest.mark.hint(f"A village always gets version 1. {BUCKET}")
def each_customer_has_one_bucket(history):
    """Villages get version 1, and each customer in town gets version 2 from a fixed percentage on"""
    predicted, bounds = predictions_in(history), {}
    for post, percent in undisturbed_orders(history):
        assert post.status == 201, f"{post} with {post.request_text} got {post.summary}, expected 201"
        name, area, minutes = post.request_json["customer"], post.request_json["area"], post.json().get("minutes")
        versions = [version for version in (1, 2) if predicted.get((version, row_of(post))) == minutes]
        assert versions, f"{name!r} was promised {minutes} minutes, expected a prediction for that order"
        old, new = bounds.get(name, (0, 100))
        what = f"at {percent}%, {name!r} was served by version {versions[0]}"
        if area == "village":
            assert 1 in versions, f"{what} in a village, expected version 1"
        elif versions == [1]:
            assert percent < new, f"{what} in town, expected version 2 from {new}% on"
            bounds[name] = max(old, percent), new
        elif versions == [2]:
            assert percent > old, f"{what} in town, expected version 1 up to {old}%"
            bounds[name] = old, min(new, percent)


@pytest.mark.promise
@pytest.mark.hint("The shadow calls only the other version, with the same order, and does not retry.")
def no_version_is_called_twice(history):
    """Without faults, each version predicts each order at most once"""
    if history.faults:
        return
    placed = Counter(map(row_of, history.requests("POST /orders")))
    for (version, row), count in Counter(map(key_of, model_calls(history))).items():
        assert count <= placed[row], f"version {version} got {row} {count} times, expected at most {placed[row]}"


@pytest.mark.promise(within=15, except_in=WITHOUT_COMPARISON)
@pytest.mark.hint("Pass the order, its ID and the other version to the task, and record only what it predicts.")
def both_predictions_are_recorded(history, lab):
    """The comparison has each version's own prediction for each order, unless a fault got in the way"""
    predicted, calm_from = predictions_in(history), max((fault.end for fault in history.faults), default=0)
    posts = {post.json()["order_id"]: post for post in history.requests("POST /orders") if post.ok}
    for order, found in errors_of(lab, posts).items():
        expected = {f"version {one}": predicted.get((one, row_of(posts[order])), "a prediction") for one in (1, 2)}
        assert found == expected or posts[order].sent < calm_from and found.items() <= expected.items(), (
            f"for {order}, the comparison recorded {found}, expected {expected}"
        )


@pytest.mark.promise(within=1, except_in=[*WITHOUT_COMPARISON, "test_both_versions"])
@pytest.mark.hint("Choose the ID and store the order with no `await` in between. The shadow must not change it.")
def each_order_is_stored(history, lab):
    """Every successful order is stored under its own ID"""
    stored = lab.get(f"{URL}/orders").json()
    for post in (post for post in history.requests("POST /orders") if post.ok):
        order_id = post.json()["order_id"]
        found = stored.pop(order_id, {})
        assert post.request_json.items() <= found.items(), (
            f"{post} got the ID {order_id}, which held {found or 'no order of its own'}, expected {post.request_json}"
        )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(lambda lab: set_rollout(lab, 50))
    traffic.route(lambda turn: ("PUT", f"{URL}/rollout", {"percent": turn.choice([0, 1, 30, 50, 70, 99, 100])}))
    town = traffic.route(lambda turn: order(turn, "town"))
    anywhere = traffic.route(lambda turn: order(turn, turn.choice(["town", "village"])))
    traffic.crowd(10, routes=[anywhere])
    traffic.fault("version 2 returned 422", "http_abort", httpStatus=422, routes=[town, anywhere], **link_to(2))
    if limit := traffic.find_limit("orders/main.py", above=5, most=50):
        traffic.crowd(2 * limit, routes=[anywhere])
    traffic.run(rounds=8)


def order(turn, area):
    row = turn.integer(50, 250) / 10, turn.integer(1, 8), turn.integer(8, 20), turn.integer(0, 6), turn.integer(0, 1)
    return "POST", f"{URL}/orders", {"customer": turn.choice(NAMES), "area": area, **dict(zip(FEATURES, row))}


def row_of(post):
    return tuple(post.request_json[name] for name in FEATURES)


def model_calls(history):
    return history.requests("POST /versions/{version}/predict", from_="orders")


def key_of(call):
    return int(call.segments[1]), tuple(call.request_json)


def predictions_in(history):
    return {key_of(call): call.json()["minutes"] for call in model_calls(history) if call.ok}


def undisturbed_orders(history):
    """Yields each order with its percentage, unless it met a fault or a change of the rollout."""
    changes = history.requests("PUT /rollout")
    for post in history.requests("POST /orders"):
        latest = next((put for put in reversed(changes) if put.sent < post.ended), None)
        if not post.faults() and (latest is None or latest.ended <= post.sent):
            yield post, latest.request_json["percent"] if latest else 0
