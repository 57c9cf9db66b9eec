"""What must hold from milestone 4 on: idempotency keys, and the objectives."""

import pytest
from audience import expect, id_of
from books import SCRIPTED, books_of, has_lost_a_database, key_of, own_faults
from promises_2 import attempts_to_charge, charges_each_order_once
from promises_3 import sends_all_tickets
from tickets import CATCH_UP

QUICK = 1
PATIENCE = 2
SETTLED = 30
CALLS = 30


@pytest.mark.promise
@pytest.mark.hint("Store the whole key with the order, under a unique constraint on customer and key.")
def one_order_for_each_key(history):
    """A customer's key gets the same order with the same body, and a 422 with another"""
    posts = [post for post in books_of(history).posts if key_of(post) and not post.is_uncertain]
    firsts = {key_of(post): post for post in reversed(posts) if post.ok}
    for post in posts:
        first = firsts.get(key_of(post))
        if first and (post.ok or first.ended <= post.sent):
            story = "{} reused the key {}".format(*key_of(post))
            if post.request_json != first.request_json:
                expect(post, 422, f"{story} with another body")
            else:
                assert id_of(post, story) == id_of(first), f"{story}, and got {id_of(post)}, expected {id_of(first)}"


@pytest.mark.promise(except_in=SCRIPTED)
@pytest.mark.hint("Leave the partners to background tasks, and put a deadline on every call to the selling side.")
def responds_in_time(history):
    """Ordering and browsing take at most 1 s, and any response at most 2 s if the selling side is silent"""
    opened = min((post.sent for post in books_of(history).posts), default=0)
    for one in history.requests("GET /concerts*", "/orders*"):
        faults = own_faults(one)
        if one.sent >= opened and all(fault.from_ == "api" for fault in faults):
            limit = PATIENCE if faults else QUICK
            assert one.elapsed <= limit, f"{one} took {one.elapsed:.1f} s, expected at most {limit} s"


@pytest.mark.promise(except_in=SCRIPTED)
@pytest.mark.hint("Let only one task work on an order, even if the app resends it. Back off, and stop at a decision.")
def spares_the_provider(history):
    """The provider gets at most 30 calls a minute for one order"""
    for name, calls in attempts_to_charge(history).items():
        for call, later in zip(calls, calls[CALLS:]):
            seconds = round(later.sent - call.sent)
            assert seconds >= 60 or own_faults(later), (
                f"the provider got {CALLS + 1} calls for order {name} in {seconds} s, expected at most {CALLS} a minute"
            )


@pytest.mark.promise(within=SETTLED, except_in=SCRIPTED)
@pytest.mark.hint("Keep retrying a reserved order until the provider decides, and cap the pause well below 30 s.")
def finishes_every_order(history, lab):
    """Every order is paid or declined within 30 s of a recovery"""
    if not has_lost_a_database(history):
        for name, order in books_of(history).stored(lab).items():
            assert order.get("status") != "reserved", f"order {name} stayed reserved, expected it paid or declined"


@pytest.mark.promise(within=CATCH_UP, except_in=SCRIPTED)
@pytest.mark.hint("Send the same `Idempotency-Key` with every attempt, and publish an order however late it is paid.")
def late_orders_end_like_others(history, lab):
    """An order that a failure has delayed still ends with one charge and one email"""
    if history.faults:
        sends_all_tickets(history, lab)
        charges_each_order_once(history, lab)
