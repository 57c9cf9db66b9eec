"""What must hold in every check, and the traffic that tries to break it."""

from collections import defaultdict
from urllib.parse import quote

import pytest
from test_own_design import (
    API,
    BACKOFF,
    CALLS_IN_OUTAGE,
    DEADLINE,
    HANGS,
    KEY,
    ORDERS,
    PATIENCE,
    SOON,
    STATE,
    UNPAID,
    charges,
    entries,
    parcels,
    place,
    state_of,
)

PLACE = "PUT /orders/{id}"
FINAL_STATES = ("shipped", "declined")


@pytest.mark.promise(except_in=["test_objectives"])
@pytest.mark.hint(API)
def accepts_valid_orders(history):
    """Until something fails, a valid order gets a 202 within 0.5 s, and an incomplete one a 422"""
    for put in (put for put in history.requests(PLACE) if not put.faults(before=DEADLINE)):
        expected = 202 if is_complete(put) else 422
        assert put.status == expected and put.elapsed <= PATIENCE, (
            f"{put} with {put.request_text} got {put.summary} after {put.elapsed:.2f} s, "
            f"expected {expected} within {PATIENCE} s"
        )


@pytest.mark.promise(except_in=["test_objectives"])
@pytest.mark.hint(f"Pass the order's own ID, card and item on, and escape the ID in a URL. {UNPAID} {KEY}")
def partners_get_what_was_ordered(history):
    """An order is charged at most once, to its own card, and only a paid order's own item is shipped"""
    orders = {put.segments[1]: put.request_json for put in history.requests(PLACE) if is_complete(put)}
    paid = charges(history)
    for partner, verb, field in (("bank", "charged", "card"), ("warehouse", "shipped", "item")):
        for entry in entries(history, partner, verb):
            order, what = entry["order"], f"the {partner} {verb} {entry}"
            assert order in orders, f"{what}, expected the ID of an order that was placed"
            assert entry[field] == orders[order][field], f"{what}, expected the {field} {orders[order][field]!r}"
            assert paid[order] == 1, f"{what}, and that order had {paid[order]} charges, expected one"


@pytest.mark.promise(except_in=["test_objectives"])
@pytest.mark.hint(f"{STATE} A resent order must not start again.")
def a_final_state_stays(history):
    """An order that was shipped or declined stays so"""
    finished = {}
    for get in (get for get in history.requests("GET /orders/{id}") if not get.is_uncertain):
        if (first := finished.get(get.path)) and first.ended <= get.sent:
            assert state_of(get) == state_of(first), f"{get} got {get.summary}, expected it to stay `{state_of(first)}`"
        elif state_of(get) in FINAL_STATES:
            finished[get.path] = get


@pytest.mark.promise(except_in=["test_outage", "test_objectives"])
@pytest.mark.hint(BACKOFF)
def spares_the_bank(history):
    """However the bank fails, it gets at most 20 calls a minute for one order"""
    times = defaultdict(list)
    for call in history.requests("POST /charges", from_=None, to="bank"):
        if not call.ok and call.request_text:
            times[call.request_text].append(call.sent)
    for charge, sent in times.items():
        for first, last in zip(sent, sent[CALLS_IN_OUTAGE:]):
            assert last - first >= 60, (
                f"the bank got {CALLS_IN_OUTAGE + 1} calls with {charge} in {last - first:.1f} s, "
                f"expected at most {CALLS_IN_OUTAGE} a minute"
            )


@pytest.mark.promise(within=DEADLINE, except_in=["test_objectives"])
@pytest.mark.hint(f"Retry after any error, also of your own storage. {HANGS} Escape the ID in a URL.")
def every_order_is_finished(history, lab):
    """Every accepted or charged order ends up shipped, or declined if its card has expired"""
    paid, shipped = charges(history), parcels(history)
    puts = {put.segments[1]: put for put in history.requests(PLACE) if put.ok or put.segments[1] in paid}
    states = {order: "declined" if put.request_json["card"] == "expired" else "shipped" for order, put in puts.items()}
    for order, state in states.items():
        assert state == "declined" or order in shipped, f"{order} had no parcel after {DEADLINE} s, expected one"
    for order, state in states.items():
        response = lab.get(puts[order].url)
        assert state_of(response) == state, f"GET /orders/{order} got {response.summary}, expected the state `{state}`"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    valid = traffic.route(lambda turn: new_order(turn, turn.choice(["visa", "Expired", "0042"])))
    expired = traffic.route(lambda turn: new_order(turn, "expired"))
    traffic.route(lambda turn: ("PUT", f"{ORDERS}/o-0", turn.choice([{}, {"item": "cup"}, {"card": "visa"}])))
    traffic.crowd(6, routes=[valid])
    traffic.trouble("the disk of orders filled up", fill_the_disk, for_=SOON, routes=[valid, expired])
    traffic.trouble("an order was resent while the warehouse was down", resend, routes=[expired])
    for partner in ("bank", "warehouse"):
        words = f"calls to the {partner} hung"
        traffic.fault(words, "http_delay", fixedDelay=3_600_000, to=partner, for_=SOON, routes=[valid])
    if limit := traffic.find_limit("orders", above=4, most=100):
        words = f"orders crashed with {limit + 1} unfinished orders"
        traffic.trouble(words, lambda lab: crash_with_backlog(lab, limit + 1), routes=[expired])
    # The app never sends two different orders with one ID.
    traffic.run(rounds=1, recovery=SOON, vary=False)


def new_order(turn, card):
    # The IDs are ASCII, because a hint suggests sending them in a header.
    order = turn.choice(["o-{}", "O-{}", "00{}", "o'{}", "o {}", "o#{}", "o.{}"]).format(turn.number)
    item = turn.choice([turn.word(), 'Mia\'s "Thé" pot'])
    return "PUT", f"{ORDERS}/{quote(order)}", {"item": item, "card": card}


def fill_the_disk(lab):
    with lab.fault("disk_full", to="orders"):
        yield


def crash_with_backlog(lab, count):
    with lab.fault("down", to="warehouse"):
        for number in range(count):
            place(lab, f"waiting-{number}")
        lab.restart("orders")
        lab.wait_ready("orders", within=60)
        yield


def resend(lab):
    lab.get(f"{ORDERS}/o-resent")
    place(lab, "o-resent")
    lab.sleep(SOON)
    lab.get(f"{ORDERS}/o-resent")
    with lab.fault("down", to="warehouse"):
        place(lab, "o-resent")
        lab.sleep(SOON)
        lab.get(f"{ORDERS}/o-resent")
        yield


def is_complete(put):
    return {"item", "card"} <= put.request_json.keys()
