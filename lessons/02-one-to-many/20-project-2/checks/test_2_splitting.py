"""Milestone 2: payment, and a selling side that can fail alone. Payment may happen in the request or after it."""

import re

import pytest
from audience import (
    API, BEN, MIA, RESTART, add_concert, add_drawn_concert, buy, expect, expect_fields, id_of, listed, new_order, order,
    services_of, start_again,
)  # fmt: skip
from money import (
    DECLINED, ONCE, PAY, SOON, UNAVAILABLE, charges, expect_charged_once, expect_status, order_takers,
)  # fmt: skip

RELEASE = "A declined order gives its seats back, once. Do that in the transaction that stores its status."
UNKNOWN = (
    "Only a 201 means paid, and only a 402 means declined. After anything else, keep the order and its seats "
    "reserved, and still return a 201."
)
SILENT = "Give the call to the provider a timeout, and let api wait longer than that for the selling side."
REPEATED = (
    "A call without a response may have moved the money. Leave the order reserved, or send the same "
    "`Idempotency-Key` with every attempt."
)
TOGETHER = (
    "One order waits for another. Do not block the event loop or hold a lock while you call the provider. A worker "
    "has to charge its orders concurrently."
)
BROWSE = "Keep the concerts outside the selling side, and serve them without calling it."
GATEWAY = "Catch the HTTP client's errors in api, and return a 502, 503 or 504 without their details."
MADE_UP = "An empty list tells customers that their orders are gone. If you cannot get them, return a 502, 503 or 504."


@pytest.mark.points(2)
def test_takes_payment(lab, draw):
    """An order is charged its total, once, and becomes paid"""
    totals = {}
    for quantity in draw.integers(1, 6, count=3):
        concert = add_drawn_concert(lab, draw)
        name = buy(lab, concert=concert["id"], quantity=quantity, card=f"tok_{draw.word()}")
        totals[name] = quantity * concert["price"]
    lab.hint(PAY)
    for name in totals:
        expect_status(lab, name, "paid", "a customer ordered with a good card")
    lab.sleep(2)
    lab.hint(ONCE)
    for name, total in totals.items():
        expect_charged_once(lab, name, "nothing failed", total)


@pytest.mark.points(2)
def test_declined_card(lab, draw):
    """A declined order gives its seats back"""
    half = draw.integer(1, 3)
    seats = 2 * half
    concert = add_drawn_concert(lab, draw, seats)["id"]
    lab.hint("An order whose card is declined is still an order: return a 201, and let its status tell the rest.")
    pair = lab.burst(f"{API}/orders", times=2, method="POST", json=new_order(half, concert, DECLINED), headers=MIA)
    names = [id_of(response, "two orders arrived at once, with a card that is declined") for response in pair]
    lab.hint(PAY)
    for name in names:
        expect_status(lab, name, "declined", "the provider declines this card")
        assert not charges(lab, name), "the order's card is declined, and another was charged, expected no charge"
    story = f"orders for all {seats} seats had been declined"
    card = f"tok_{draw.word()}"
    with lab.fault("http_abort", httpStatus=402, to="payments"):
        lab.hint(RELEASE)
        name = buy(lab, story=f"{story}, and mia ordered them again", concert=concert, quantity=seats, card=card)
        lab.hint(PAY)
        expect_status(lab, name, "declined", f"the provider returned 402 for the card {card}")
    lab.hint(RELEASE)
    buy(lab, BEN, f"{story}, and ben ordered them", concert=concert, quantity=seats)
    expect(order(lab, concert=concert, quantity=1), 409, f"{story}, and then ben had taken them")


@pytest.mark.points(2)
def test_provider_fails(lab, draw):
    """If the provider fails, the order keeps its seats and stays reserved"""
    statuses = (draw.choice((500, 502, 503, 504)), draw.choice((400, 401, 403, 404, 409, 422)), 429)
    faults = {f"the provider returned {status}": {"type": "http_abort", "httpStatus": status} for status in statuses}
    faults["the provider refused connections"] = {"type": "down"}
    # In these two, the provider does charge the card.
    faults["the provider's responses broke off"] = {"type": "limit_data", "bytes": 1, "direction": "downstream"}
    faults["the provider's responses were lost"] = {"type": "timeout", "timeout": 0, "direction": "downstream"}
    placed = {}
    for story, fault in faults.items():
        seats = draw.integer(1, 6)
        concert = add_drawn_concert(lab, draw, seats)["id"]
        lab.hint(f"{UNKNOWN} {SILENT}" if fault["type"] == "timeout" else UNKNOWN)
        with lab.fault(**fault, to="payments"):
            name = buy(lab, story=story, concert=concert, quantity=seats)
            placed[name] = story
            lab.sleep(3)
            expect_status(lab, name, "reserved", story, within=0)
            refused = order(lab, BEN, concert=concert, quantity=1)
            expect(refused, 409, f"{story}, and a reserved order held every seat")
    lab.hint("Write your own error message. The exception's text belongs in the log.")
    lab.assert_no_leak()
    lab.hint(None)
    add_concert(lab)
    name = buy(lab)
    lab.hint(PAY)
    expect_status(lab, name, "paid", "the provider had recovered, and a customer ordered", within=30)
    lab.hint(REPEATED)
    for name, story in reversed(placed.items()):
        count = len(charges(lab, name))
        assert count <= 1, f"{story}, and order {name} was charged {count} times, expected at most once"


@pytest.mark.points(2)
def test_pays_concurrently(lab, draw):
    """Orders do not queue up behind a slow provider"""
    concert, quantity = add_drawn_concert(lab, draw), draw.integer(2, 6)
    body = new_order(quantity, concert["id"])
    story = "eight orders arrived at once, and each charge took 1.3 s"
    with lab.fault("http_delay", fixedDelay=1000, to="payments"):
        started = lab.now
        rush = lab.burst(f"{API}/orders", times=8, method="POST", json=body, headers=MIA)
        lab.hint(TOGETHER, when=any(response.elapsed > 2 for response in rush))
        names = [id_of(response, story) for response in rush]
        lab.sleep(max(0, started + SOON - lab.now))
        lab.hint(TOGETHER)
        slowest = max(response.elapsed for response in rush)
        assert slowest <= SOON, f"{story}; the last response took {slowest:.1f} s, expected at most {SOON} s"
        paid = sum(entry.get("status") == "paid" for entry in listed(lab.get(f"{API}/orders", MIA), "orders"))
        if not paid:
            lab.hint(PAY)
        assert paid == 8, f"{story}; after {SOON} s, {paid} were paid, expected 8"
    lab.hint(ONCE)
    for name in names:
        expect_charged_once(lab, name, story, quantity * concert["price"])


@pytest.mark.points(2)
def test_browsing_survives(lab):
    """While the selling side is down, people can still browse"""
    jazz, folk = add_concert(lab), add_concert(lab, "folk")
    name = buy(lab)
    lab.sleep(SOON)
    payers = services_of(lab, (call.from_ for call in lab.events("http.request", to="payments")))
    selling = order_takers(lab)
    selling += sorted(payers - set(selling))
    lab.hint("Let the selling side charge the card. api only passes the order on.")
    assert "api" not in selling, "api called the payment provider itself, expected another service of yours to"
    for service in selling:
        lab.crash(service)
    story = f"{', '.join(selling)} had crashed"
    lab.hint(BROWSE)
    expect_fields(expect(lab.get(f"{API}/concerts/folk"), 200, story).json(), folk, "the concert")
    found = [entry.get("id") for entry in listed(expect(lab.get(f"{API}/concerts"), 200, story), "concerts")]
    assert found == [folk["id"], jazz["id"]], f"{story}, and GET /concerts listed {found}, expected folk and jazz"
    lab.hint(GATEWAY)
    # A name with a port, or an IP address. A name alone may be an ordinary word, such as "orders".
    address = re.compile(rf"\b(({'|'.join(map(re.escape, selling))})(-\d+)?:\d+|\d+(\.\d+){{3}})\b")
    placed, every, one = order(lab), lab.get(f"{API}/orders", MIA), lab.get(f"{API}/orders/{name}", MIA)
    for response in (placed, every, one):
        # A design that keeps a copy of the orders may go on showing them.
        expect(response, UNAVAILABLE + (200,) * (response.method == "GET"), story)
        revealed = not response.ok and address.search(response.text)
        assert not revealed, (
            f"{story}, and {response.method} {response.url.removeprefix(API)} got {response.summary}, "
            f"expected it without the internal address {revealed[0]}"
        )
    lab.assert_no_leak()
    lab.hint(MADE_UP)
    if every.ok:
        found = [entry.get("id") for entry in listed(every, "orders")]
        assert name in found, f"{story}, and GET /orders listed {found}, expected a 503, or a list with order {name}"
    if one.ok:
        expect_fields(one.json(), {"id": name, "concert": "jazz", "quantity": 2}, f"{story}, and the order")
    start_again(lab, selling)
    lab.hint(RESTART)
    expect(lab.get(f"{API}/orders/{name}", MIA), 200, f"{story} and restarted")
    buy(lab, story=f"{story} and restarted")
