"""The traffic that tries to break the promises in promises_*.py."""

import pytest
from audience import API, BEN, MIA, RECOVERY, STAFF, add_concert, buy, expect, new_order, order, orders_of
from visitors import CUSTOMERS, EVERYDAY, ORDERS, TIMEOUT, add, full_disk, place, visit, write_errors


def order_as_mia(turn):
    return "POST", ORDERS, new_order(1), MIA


def rush_for_a_new_concert(lab):
    """Its details are those of another concert, and the rivals are different customers."""
    url, details = f"{API}/concerts/folk", {"name": "An evening of jazz2", "seats": 7, "price": 1}
    lab.get(url)
    expect(order(lab, concert="folk"), 422, "nobody had added folk")
    lab.put(url, details, headers=STAFF)
    with lab.fault("thread_switches", to="api"):
        lab.at_once(*(("POST", ORDERS, new_order(4, "folk"), customer) for customer in CUSTOMERS[:2]))
    order(lab, concert="folk", quantity=3)
    lab.put(url, details, headers=STAFF)
    order(lab, concert="folk", quantity=1)
    lab.get(url)


def sell_out_at_once(lab):
    add_concert(lab, "duet", seats=2)
    buy(lab, story="a new concert had two seats, and mia ordered both", concert="duet", quantity=2)


def fail_halfway(lab):
    """An order that is not stored must not keep its seats."""
    add_concert(lab, "soul", seats=6)
    for step in write_errors(lab):
        # An UPDATE of the free seats succeeds, and the order's INSERT fails.
        only = {"statement": "INSERT"} if step["calls"] == ["sqlite.write"] else {}
        with lab.fault("call_error", **step, **only, to="api"):
            order(lab, BEN, concert="soul", quantity=2)
    lab.sleep(RECOVERY)
    free = 6 - 2 * len(orders_of(lab, BEN))
    lab.hint("Take the seats and store the order in one transaction, so that a failure undoes both.")
    buy(lab, story=f"a write had failed, and mia ordered the {free} free seats", concert="soul", quantity=free)


def bad_first_day(lab):
    rush_for_a_new_concert(lab)
    sell_out_at_once(lab)
    fail_halfway(lab)
    yield from full_disk(lab)


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    visit(traffic, *EVERYDAY)
    traffic.trouble("a new concert sold out, and api could not write to its database", bad_first_day, routes=[add, place])
    traffic.edges(place, "concert", kinds=["empty"])
    traffic.exceed(traffic.find_limit("services", above=50, most=200), routes=[order_as_mia])
    traffic.run(rounds=1, timeout=TIMEOUT)
