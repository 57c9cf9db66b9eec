"""What must hold in every check, and the traffic that tries to break it."""

import pytest
from test_rush import (
    CRASHED,
    NOT_QUEUED,
    ONCE,
    ORDERS,
    RETRY,
    VALIDATE,
    crashed,
    expect_refusal,
    named,
    order_in,
    packed,
)

ITEMS = [" ", "null", "7", "a\\b\t%s", "🫖 ", "Cup", "cup " * 500]
INVALID = [{"item": {"name": "cup"}}, {"Item": "cup"}, {"item": 1.5}, [{"item": "cup"}], '{"item": "cup"}', b"null"]
BEFORE_QUEUE = ["test_warehouse_survives", "test_clerks"]


@pytest.mark.promise(except_in=BEFORE_QUEUE)
@pytest.mark.hint(f"{VALIDATE} {NOT_QUEUED}")
def accepts_exactly_the_valid_orders(history):
    """A valid order is accepted unless it cannot be queued, and any other gets a 422"""
    for post in history.requests("POST /orders"):
        item = post.request_json.get("item") if isinstance(post.request_json, dict) else None
        story = f"{post} with `{post.request_text[:100]}`"
        if not item or not isinstance(item, str):
            expect_refusal(post, 422, story)
        elif not post.ok and any(fault.to == "aws" for fault in post.faults()):
            expect_refusal(post, 503, story)
        else:
            assert post.ok and order_in(post)[1] == item, f"{story} got {post.summary}, expected 202 with that item"


# After the long outage of that check, an order may be in a dead-letter queue instead.
@pytest.mark.promise(within=900, except_in=[*BEFORE_QUEUE, "test_warehouse_fails"])
@pytest.mark.hint(f"{ONCE} {RETRY}")
def packs_each_order_once(history, lab):
    """The warehouse packs every accepted order once, and nothing else"""
    accepted = [order_in(post) for post in history.requests("POST /orders") if post.ok]
    ids = {order_id for order_id, _ in accepted}
    assert len(ids) == len(accepted), f"{len(accepted)} orders got {len(ids)} different IDs, expected one each"
    lab.assert_exactly_once(map(named, accepted), map(named, packed(lab)), what="parcel")


# In that check, injected error statuses crash the warehouse even with the model solution.
@pytest.mark.promise(within=0, except_in=["test_warehouse_fails"])
@pytest.mark.hint(CRASHED)
def protects_the_warehouse(history, lab):
    """The warehouse survives until all the orders are packed, including retried ones"""
    assert not crashed(lab), "the warehouse crashed, expected it to have at most 3 connections"


@pytest.mark.points(1)
def test_promises(traffic, lab):
    """The promises hold in generated traffic"""

    def place(turn):
        return "POST", ORDERS, {"item": ITEMS[turn.number % len(ITEMS)], "id": "mine", "Records": []}

    def invalid(turn):
        return "POST", ORDERS, turn.choice(INVALID), {"Content-Type": "application/json"}

    traffic.route(place)
    traffic.route(invalid)
    traffic.outage("packing", to="warehouse", ways=["refused"], for_=10, routes=[place] * 4)
    traffic.run(rounds=5, vary=False)
    for status in (404, 409, 422):
        expect_a_retry(lab, status)


def expect_a_retry(lab, status):
    with lab.fault("http_abort", httpStatus=status, from_="packing", to="warehouse"):
        order = order_in(lab.post(ORDERS, json={"item": "cup"}))
        lab.sleep(10)
    lab.hint(RETRY)
    assert lab.wait(lambda: order in packed(lab), within=900, every=60), (
        f"the warehouse returned {status} for 10 s, and {named(order)} was not packed, expected it within 15 minutes"
    )
