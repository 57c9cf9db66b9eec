"""What must hold in every check."""

import json
from itertools import zip_longest

import pytest
from test_list_orders import AT_START, is_json, orders_in, short


@pytest.mark.promise
@pytest.mark.hint("Return ORDERS as it is, on every request, and leave `place_order` unchanged.")
def lists_what_was_placed(history):
    """Every list has the orders that have been placed, unchanged and oldest first"""
    gets = [get for get in history.requests("GET /orders") if get.ok and is_json(get) and not get.is_cut]
    # A wrong shape or direction is reported by test_lists_every_order.
    if not gets or orders_in(gets[0].json()) != AT_START:
        return
    posts = [post for post in history.requests("POST /orders") if post.ok]
    for get in gets:
        earlier = [post for post in posts if post.sent < get.ended]
        if all(post.ended <= get.sent for post in earlier):
            expect_orders(get, AT_START + sorted((post.json() for post in earlier), key=by_number))


def expect_orders(get, orders):
    for place, (found, order) in enumerate(zip_longest(orders_in(get.json()) or [], orders), 1):
        assert found == order, f"{get} lists {shown(found)} in place {place}, expected {shown(order)}"


def by_number(order):
    """Sorts o-9 before o-10."""
    order_id = str(order.get("id"))
    return len(order_id), order_id


def shown(order):
    return "nothing" if order is None else short(json.dumps(order))
