"""What must hold from milestone 2 on: payment, and a selling side that fails alone."""

import pytest
from audience import RECOVERY, expect, expect_fields, listed
from books import SCRIPTED, books_of, own_faults
from money import DECLINED, ONCE, PAY, PAYMENTS, SOON, UNAVAILABLE


def calls_by_order(history, route, partner):
    found = {}
    for call in history.requests(route, from_=None, to=partner):
        if isinstance(call.request_json, dict):
            found.setdefault(str(call.request_json.get("order")), []).append(call)
    return found


def attempts_to_charge(history):
    return calls_by_order(history, "POST /charges", "payments")


@pytest.mark.promise
@pytest.mark.hint(PAY)
def charges_what_was_ordered(history):
    """Each call to the provider has the order's total and card"""
    books, attempts = books_of(history), attempts_to_charge(history)
    for name, post in books.orders.items():
        expected = {"amount": books.fields(name).get("total"), "card": post.request_json["card"]}
        for call in attempts.get(name, []):
            expect_fields(call.request_json, expected, f"the charge for order {name}")


@pytest.mark.promise(except_in=SCRIPTED)
@pytest.mark.hint("Only a 201 means paid, and only a 402 means declined. Neither status ever changes again.")
def the_provider_decides(history):
    """An order is paid or declined only once the provider has said so, and then stays so"""
    attempts, decided = attempts_to_charge(history), {}
    for one, order in books_of(history).sightings:
        name, status = order["id"], order.get("status")
        if needed := {"paid": 201, "declined": 402}.get(status):
            seen = [call.status for call in attempts.get(name, []) if call.status and call.ended <= one.ended]
            assert needed in seen, f"{one} showed {name} as {status} after the responses {seen}, expected a {needed}"
            decided.setdefault(name, (status, one.ended))
        # A repeated POST may get its first response again, and an outage may leave only an older copy.
        elif name in decided and one.method == "GET" and not own_faults(one):
            before, since = decided[name]
            assert one.sent < since, f"{one} showed {name} as {status} again, expected it to stay {before}"


@pytest.mark.promise(except_in=SCRIPTED)
@pytest.mark.hint("Catch all of the HTTP client's errors in api, and return a 502, 503 or 504 without their details.")
def fails_cleanly(history):
    """Without the selling side, browsing works and orders get a 502, 503 or 504. No error reveals internals"""
    history.assert_no_leak()
    for one in history.requests("GET /concerts*", "/orders*"):
        if one.is_uncertain and (faults := own_faults(one)) and all(fault.from_ == "api" for fault in faults):
            expect(one, UNAVAILABLE if one.segments[0] == "orders" else (200, 404), "api had lost the selling side")


@pytest.mark.promise(within=SOON, except_in=SCRIPTED)
@pytest.mark.hint(f"{PAY} {ONCE}")
def charges_each_order_once(history, lab):
    """On a good day, each order is decided within 5 s. A paid one has one charge, and a declined one none"""
    books = books_of(history)
    statuses = {name: order.get("status") for name, order in books.stored(lab).items()}
    faults = [fault for fault in history.faults if fault.to not in ("kafka", "mail")]
    for name, post in books.orders.items():
        if not any(fault.start - SOON <= post.sent <= fault.end + RECOVERY for fault in faults):
            expected = "declined" if post.request_json["card"] == DECLINED else "paid"
            assert statuses.get(name) == expected, f"order {name} stayed {statuses.get(name)}, expected {expected}"
    paid, reserved = ([name for name in statuses if statuses[name] == status] for status in ("paid", "reserved"))
    charged = [charge["order"] for charge in listed(lab.get(f"{PAYMENTS}/charges"), "charges")]
    lab.assert_exactly_once(paid, charged, maybe=reserved, what="charge")
