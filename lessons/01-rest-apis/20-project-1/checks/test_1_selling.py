"""Milestone 1: concerts and orders. An order's status may be any, because later milestones take payments."""

import pytest
from audience import (
    API, BEN, CARD, MIA, PRICE, STAFF, add_concert, buy, crash_all, expect, expect_fields, id_of, listed, order,
    orders_of, signed, start_again, wish,
)  # fmt: skip

JSON = {"content-type": "application/json"}
CONCERT = {"name": "Folk Night", "seats": 10, "price": 900}

REPEAT = "If the ID is taken, compare the details: the same ones get a 200, and others a 409. Change nothing."
LIMITS = "Give the body a Pydantic model with every limit of the contract. A model with `table=True` validates nothing."
KEYSET = "Sort by ID, and let `next` carry the limit and the last ID of the page. An offset shifts when a row is added."
SHAPE = "Return the fields of the contract's Order through a response model, which leaves out the card."
TOKEN = "Verify the token on every endpoint that needs one: its signature, and that it has `sub` and an unexpired `exp`."
OWNER = "Store the token's `sub` with the order, and filter by it in both GET endpoints."
SEATS = (
    "Count and take the seats in one step that no other order can interrupt: a row lock, or an UPDATE with a "
    "condition. Compare the whole quantity with what this concert has left."
)
VOLUME = "A crash erases memory and every file that is not on a volume. Commit to a database on a volume, then respond."


@pytest.mark.points(2)
def test_concerts(lab):
    """Staff can add a valid concert once, and anybody can read it"""
    jazz = add_concert(lab)
    url = f"{API}/concerts/jazz"
    details = {name: jazz[name] for name in CONCERT}
    lab.hint(REPEAT)
    again = expect(lab.put(url, details, headers=STAFF), 200, "staff sent the same concert again")
    expect_fields(again.json(), jazz, "the response to the repeated PUT")
    for change in ({"name": "Other"}, {"seats": 7}, {"price": 7}):
        expect(lab.put(url, details | change, headers=STAFF), 409, f"staff sent jazz again with {change}")
    lab.hint("`GET /concerts/{id}` needs no token. It returns the concert as it was added, or a 404.")
    expect_fields(expect(lab.get(url), 200).json(), jazz, "the concert")
    url = f"{API}/concerts/folk"
    expect(lab.get(url), 404, "nobody had added folk")
    lab.hint(LIMITS)
    for bad in lab.bad_inputs(CONCERT):
        expect(lab.put(url, body=bad.body, headers=STAFF | JSON), 422, f"staff sent {bad}")
    largest = {"name": "x" * 100, "seats": 100_000, "price": 100_000}
    for name, more in (("name", "x"), ("seats", 1), ("price", 1)):
        beyond = largest | {name: largest[name] + more}
        expect(lab.put(url, beyond, headers=STAFF), 422, f"`{name}` was just beyond its limit")
    added = expect(lab.put(url, largest, headers=STAFF), 201, "every field was at its limit")
    expect_fields(added.json(), {"id": "folk", **largest}, "the new concert")


@pytest.mark.points(2)
def test_paging(lab):
    """The list of concerts comes in pages, even while concerts are added"""
    names = [f"gig{number}" for number in range(11, 23)]
    added = {name: add_concert(lab, name) for name in names[::2] + names[1::2]}
    lab.hint("`limit` is 10 by default, and must be between 1 and 50.")
    first = listed(lab.get(f"{API}/concerts"), "concerts")
    assert len(first) == 10, f"there were 12 concerts, and GET /concerts returned {len(first)}, expected 10"
    for limit, status in ((0, 422), (51, 422), (50, 200)):
        expect(lab.get(f"{API}/concerts?limit={limit}"), status)
    lab.hint(KEYSET)
    pages, path = [], "/concerts?limit=5"
    while path is not None and len(pages) < 5:
        response = lab.get(API + path)
        pages.append([concert.get("id") for concert in listed(response, "concerts")])
        path = response.json().get("next", "")
        assert path is None or str(path).startswith("/"), f"`next` was {path!r}, expected a path or null"
        if len(pages) == 1:
            add_concert(lab, "gig10")
    expected = [names[:5], names[5:10], names[10:]]
    assert pages == expected, f"gig10 was added after the first page, and the pages were {pages}, expected {expected}"
    expect_fields(first[0], added["gig11"], "the first concert in the list")


@pytest.mark.points(2)
def test_orders(lab):
    """A valid order is stored with its total, and an invalid one is refused"""
    add_concert(lab)
    placed = order(lab, quantity=6)
    lab.hint(SHAPE)
    expected = {"id": id_of(placed), "concert": "jazz", "quantity": 6, "total": 6 * PRICE}
    shown = expect(lab.get(f"{API}/orders/{expected['id']}", MIA), 200)
    for response in (placed, shown):
        expect_fields(response.json(), expected, f"the order from {response.method}")
        status = response.json().get("status")
        assert status in ("reserved", "paid"), f"the new order's status was {status!r}, expected 'reserved'"
    for response in (placed, shown, lab.get(f"{API}/orders", MIA)):
        assert CARD not in response.text, f"{response.method} {response.url} revealed the card, expected it left out"
    lab.hint(LIMITS)
    for bad in lab.bad_inputs(wish()):
        expect(lab.post(f"{API}/orders", body=bad.body, headers=MIA | JSON), 422, f"a customer sent {bad}")
    expect(order(lab, quantity=7), 422, "a customer ordered 7 tickets")
    expect(order(lab, card="x" * 101), 422, "the card had 101 characters")
    expect(order(lab, concert="folk"), 422, "a customer ordered tickets for an unknown concert")
    lab.hint("`GET /orders` lists the accepted orders, and no others. An unknown ID gets a 404, whatever its form.")
    stored = orders_of(lab)
    assert len(stored) == 1, f"one order was accepted, and GET /orders listed {len(stored)}, expected 1"
    expect_fields(stored[0], expected, "the order in the list")
    expect(lab.get(f"{API}/orders/unknown", MIA), 404)


@pytest.mark.points(2)
def test_access(lab):
    """Only staff add concerts, and customers see only their own orders"""
    add_concert(lab)
    mias, bens = buy(lab), buy(lab, BEN)
    lab.hint(TOKEN)
    invalid = {
        "there was no token": {},
        "the token was signed with another key": signed("x" * 40, sub="mia", role="staff"),
        "the token had expired": signed(sub="mia", role="staff", exp=1_000_000_000),
        "the token had no `exp`": signed(sub="mia", role="staff", exp=None),
        "the token had no `sub`": signed(role="staff"),
    }
    for story, headers in invalid.items():
        expect(lab.put(f"{API}/concerts/folk", CONCERT, headers=headers), 401, story)
        expect(order(lab, headers), 401, story)
        for path in ("/orders", f"/orders/{mias}"):
            expect(lab.get(API + path, headers), 401, story)
    lab.hint("Only a token whose `role` is `staff` may add a concert.")
    for headers in (MIA, signed(sub="mia", role="fan")):
        expect(lab.put(f"{API}/concerts/folk", CONCERT, headers=headers), 403, "a customer added a concert")
    lab.hint(OWNER)
    expect(lab.get(f"{API}/orders/{mias}", BEN), 404, "ben asked for mia's order")
    seen = [one.get("id") for one in orders_of(lab, BEN)]
    assert seen == [bens], f"mia and ben had one order each, and ben's list had {seen}, expected {[bens]}"


@pytest.mark.points(2)
@pytest.mark.races(schedules=2)
def test_never_oversold(lab):
    """In a rush, every seat is sold, and none twice"""
    add_concert(lab, seats=9)
    add_concert(lab, "folk", seats=1)
    lab.hint(SEATS)
    rush = lab.burst(f"{API}/orders", times=10, method="POST", json=wish(2), headers=MIA)
    story = "ten orders of 2 tickets arrived at once, for 9 seats"
    accepted = sum(expect(response, (201, 409), story).ok for response in rush)
    assert accepted == 4, f"{story}; {accepted} were accepted, expected 4"
    stored = len(orders_of(lab))
    assert stored == 4, f"{story}; 4 were accepted, and GET /orders listed {stored}, expected 4"
    buy(lab, BEN, "one seat was left, and ben ordered it", quantity=1)
    expect(order(lab, BEN, quantity=1), 409, "jazz was sold out")
    buy(lab, BEN, "jazz was sold out, and ben ordered the free seat of folk", quantity=1, concert="folk")


@pytest.mark.points(2)
def test_survives_a_crash(lab):
    """Concerts, orders and taken seats survive a crash of all your services"""
    jazz = add_concert(lab, seats=3)
    before = buy(lab)
    services = crash_all(lab)
    start_again(lab, services)
    lab.hint(VOLUME)
    story = f"{', '.join(services)} crashed and restarted"
    expect_fields(expect(lab.get(f"{API}/concerts/jazz"), 200, story).json(), jazz, "the concert")
    expect(order(lab), 409, f"{story} with 1 seat left, and a customer ordered 2")
    after = buy(lab, story=f"{story} with 1 seat left, and a customer ordered it", quantity=1)
    for name, quantity in ((before, 2), (after, 1)):
        found = expect(lab.get(f"{API}/orders/{name}", MIA), 200, story).json()
        expect_fields(found, {"id": name, "quantity": quantity}, f"{story}, and the order")
