"""What must hold in every check, and the traffic that tries to break it."""

import math
import re
from collections import Counter

import pytest
from test_purchases import DISPUTED, DISPUTES, FRESH, GUARD, NEW, NO_GUESS, OCCASIONAL, PAGES, PURCHASES, REGULARS

BEFORE_ROLLBACK = ["test_disputes", "test_history_fails"]
RETURNING = ["c-1", "c-130", "c-555"]


@pytest.mark.promise
@pytest.mark.hint(f"{GUARD} {FRESH}")
def refuses_only_after_a_dispute(history):
    """A customer is refused if they have disputed a recent order, and served otherwise"""
    disputes = dict.fromkeys(DISPUTED, (0, 0))
    for post in history.requests("POST /disputes"):
        disputes.setdefault(post.query["customer"], (post.sent, post.ended))
    for post in history.requests("POST /purchases"):
        customer, item = post.request_json["customer"], post.request_json["item"]
        sent, stored = disputes.get(customer, (math.inf, math.inf))
        if (post.is_uncertain and post.faults()) or (sent < post.ended and post.sent < stored):
            continue
        expected = 409 if item == "whisk" else 402 if stored <= post.sent else 201
        assert post.status == expected, f"{customer} tried to buy a {item} and got {post.summary}, expected {expected}"


@pytest.mark.promise(except_in=BEFORE_ROLLBACK)
@pytest.mark.hint(PAGES)
def asks_history_once(history):
    """While history is healthy, a purchase takes one request to it and at most a second"""
    for verdict in verdicts(history):
        assert verdict.faults() or len(verdict.calls) <= 1, (
            f"for {verdict}, fraud sent history {len(verdict.calls)} requests, expected one"
        )
    for post in history.requests("POST /purchases"):
        assert post.faults() or post.elapsed <= 1, f"{post} took {post.elapsed:.2f} s, expected at most 1 s"


@pytest.mark.promise
@pytest.mark.hint(NO_GUESS)
def never_guesses(history):
    """Fraud gives no verdict while history returns errors"""
    for verdict in verdicts(history):
        outages = [fault for fault in verdict.faults() if fault.type in ("http_abort", "down")]
        assert not any(fault.start < verdict.sent and verdict.ended < fault.end for fault in outages), (
            f"history was failing, and {verdict} got {verdict.summary}, expected a 5xx"
        )


@pytest.mark.promise
@pytest.mark.hint("The next incident will need that log entry too. Keep the `log.info` call in `judge`.")
def logs_each_verdict(history):
    """Each verdict is logged with the customer's ID"""
    lines = [line for line in history.logs("fraud").splitlines() if "judged" in line]
    logged = Counter(customer for line in lines for customer in set(re.findall(r"c-\d+", line)))
    for customer, count in Counter(verdict.segments[1] for verdict in verdicts(history)).items():
        assert logged[customer] >= count, f"{customer} has {logged[customer]} `judged` entries, expected {count}"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def buy(customers, item):
        return traffic.route(lambda turn: ("POST", PURCHASES, {"customer": turn.choice(customers), "item": item}))

    returning = buy(RETURNING, "cup")
    traffic.route(lambda turn: ("POST", f"{DISPUTES}?customer={turn.choice(RETURNING)}"))
    buy(list(DISPUTED), "kettle")
    buy(REGULARS + OCCASIONAL[:20] + NEW[:20], "teapot")
    traffic.trouble("a customer disputed an order between two overlapping purchases", overtake, routes=[returning])
    traffic.run(rounds=2, vary=False)


def overtake(lab):
    """The page for the first purchase is already out of date when the second begins."""
    purchase = {"customer": "c-3", "item": "cup"}
    with lab.fault("latency", latency=700, direction="downstream", from_="fraud", to="history"):
        lab.post(PURCHASES, json=purchase, timeout=0.4)
        lab.post(f"{DISPUTES}?customer=c-3")
        lab.post(PURCHASES, json=purchase)
    yield


def verdicts(history):
    return [request for request in history.requests("GET /customers/{id}", from_=None, to="fraud") if request.ok]
