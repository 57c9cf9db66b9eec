"""Generated orders with idempotency keys."""

from audience import new_order
from visitors import CUSTOMERS, ORDERS, place


def place_with_a_key(turn):
    """The keys differ only at their ends."""
    *request, headers = place(turn)
    return *request, headers | {"Idempotency-Key": f"k&{turn.number:040}"}


def reuse_a_key(turn):
    headers = turn.choice(CUSTOMERS[:2]) | {"Idempotency-Key": turn.choice(["key", "KEY"])}
    return "POST", ORDERS, new_order(turn.integer(1, 2)), headers
