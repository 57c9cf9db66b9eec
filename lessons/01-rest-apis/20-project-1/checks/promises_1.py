"""What must hold from milestone 1 on: the contract, and the count of seats."""

import pytest
from audience import RECOVERY, expect, expect_fields, listed
from books import (
    NEW_CONCERT, NEW_ORDER, SCRIPTED, books_of, claims_of, customer_of, fits, is_secret, key_of, orders_in, own_faults,
)  # fmt: skip

ROUTES = ("GET /concerts", "GET|PUT /concerts/{id}", "GET|POST /orders", "GET /orders/{id}")


def objections(request):
    """The reasons to refuse a request that needs a token, by status."""
    claims, schema = claims_of(request), {"PUT": NEW_CONCERT, "POST": NEW_ORDER}.get(request.method)
    found = {}
    if not claims:
        found[401] = "there was no valid token"
    elif request.method == "PUT" and claims.get("role") != "staff":
        found[403] = f"the token's role was {claims.get('role')!r}"
    if schema and not fits(request.request_json, schema):
        found[422] = f"the body was {request.request_text[:120]}"
    return found


@pytest.mark.promise(except_in=SCRIPTED)
@pytest.mark.hint("Look for an exception in your logs. If you pass a response on, keep its `Content-Type`.")
def responds(history):
    """While your services are healthy, no request fails, and each success is JSON"""
    for one in history.requests(*ROUTES):
        # Until the set-up's first write, pods may still be starting.
        has_begun = any(put.ended <= one.sent for put in books_of(history).concerts.values())
        if one.is_uncertain and has_begun:
            assert own_faults(one), f"{one} got {one.summary}, expected no failure while your services are healthy"
        kind = one.headers.get("content-type", "")
        assert not one.ok or "application/json" in kind, f"{one} had the Content-Type {kind!r}, expected JSON"


@pytest.mark.promise
@pytest.mark.hint("Verify the token, compare its whole `role` with `staff`, and validate the body by the contract.")
def refuses_bad_requests(history):
    """An invalid token gets a 401, a wrong role a 403, and an invalid body a 422"""
    for one in history.requests("PUT /concerts/{id}", "GET|POST /orders", "GET /orders/{id}"):
        if not one.is_uncertain and (found := objections(one)):
            expect(one, tuple(found), ", and ".join(found.values()))


@pytest.mark.promise
@pytest.mark.hint("Store a concert as it was sent, and never change it. Only `IntegrityError` means that it exists.")
def concerts_never_change(history):
    """A concert is added once, and stays as it was"""

    def model(stored, one):
        name = one.segments[1]
        status, story = (200, f"{name} existed") if name in stored else (404, f"nobody had added {name}")
        if one.method == "PUT":
            details = {field: one.request_json[field] for field in NEW_CONCERT}
            status = 201 if name not in stored else 200 if stored[name] == details else 409
            stored.setdefault(name, details)
        if not one.is_uncertain and expect(one, status, story).ok:
            expect_fields(one.json(), {"id": name, **stored[name]}, f"the response to {one}")

    requests = [one for one in history.requests("GET|PUT /concerts/{id}") if one.method == "GET" or not objections(one)]
    history.assert_consistent(model, {}, requests)


@pytest.mark.promise(except_in=SCRIPTED)
@pytest.mark.hint("Sort by ID, and let `next` carry the limit and the last ID of the page. It is null on the last one.")
def pages_are_complete(history):
    """Each page has the next concerts in order of ID"""
    concerts, links = books_of(history).concerts, {}
    for get in history.requests("GET /concerts"):
        is_first = set(get.query) <= {"limit"}
        start = ("", int(get.query.get("limit", 10)), get.sent) if is_first else links.get(str(get))
        if get.is_uncertain or get.is_cut or not start:
            continue
        after, limit, began = start
        page, link = listed(get, "concerts"), get.json().get("next")
        names = [str(concert.get("id")) for concert in page]
        known = {*names, *(name for name, put in concerts.items() if put.ended <= began)}
        due = sorted(name for name in known if name > after)
        assert names == due[:limit], f"{get} listed {names}, expected {due[:limit]}"
        assert link or len(due) <= limit, f"{get} had no `next`, expected a page with {due[limit:]}"
        assert not link or len(names) == limit, f"{get} had a `next` after {len(names)} concerts, expected {limit}"
        for name, concert in zip(names, page):
            expect_fields(concert, concerts[name].request_json if name in concerts else {}, f"{name} in {get}")
        if link:
            links[f"GET {link}"] = names[-1], limit, began


@pytest.mark.promise
@pytest.mark.hint("Accept every body within the contract's limits. A database failure is not the caller's fault.")
def takes_valid_orders(history):
    """A valid order gets a 201 or a 409, and one for an unknown concert a 422"""
    books = books_of(history)
    tried = {put.segments[1] for put in history.requests("PUT /concerts/{id}") if put.ok or put.is_uncertain}
    for post in (post for post in books.posts if not post.is_uncertain):
        concert, key = post.request_json["concert"], key_of(post)
        is_reused = key and any(key_of(one) == key and one.request_json != post.request_json for one in books.posts)
        if concert not in tried:
            expect(post, 422, f"nobody had added {concert}")
        elif concert in books.concerts and books.concerts[concert].ended <= post.sent and not is_reused:
            expect(post, (201, 409), f"{customer_of(post)} ordered {post.request_text}")


@pytest.mark.promise
@pytest.mark.hint("Count and take a concert's seats in one step. Return a 409 only if too few are left.")
def sells_each_seat_once(history):
    """No seat is sold twice, and nobody is turned away while there is room"""
    books = books_of(history)
    declined = {order["id"]: one.ended for one, order in reversed(books.sightings) if order.get("status") == "declined"}
    freed = {post: declined[name] for name, post in books.orders.items() if name in declined}
    firsts = set(books.orders.values())

    def tickets(posts):
        return sum(post.request_json["quantity"] for post in posts)

    for name, put in books.concerts.items():
        seats, posts = put.request_json["seats"], [post for post in books.posts if post.request_json["concert"] == name]
        held = [post for post in posts if post in firsts or post.is_uncertain]
        sold = tickets(one for one in held if one.ok and one not in freed and "tok_declined" not in one.request_text)
        assert sold <= seats, f"{sold} tickets for {name} were sold, expected at most its {seats} seats"
        for post in (post for post in posts if post.status == 409):
            taken = tickets(one for one in held if one.sent <= post.ended and freed.get(one, history.now) >= post.sent)
            assert tickets([post]) > seats - taken, (
                f"{post} got 409 for {tickets([post])} of the {seats - taken} free seats of {name}, expected no 409"
            )


@pytest.mark.promise
@pytest.mark.hint("Give each order its own ID, compare the whole `sub` with its owner, and use a response model.")
def orders_are_private_and_right(history):
    """An order is shown only to its owner, as it was placed, and without its card"""
    books = books_of(history)
    for one, order in books.sightings:
        if post := books.orders.get(name := order["id"]):
            owner, card, status = customer_of(post), post.request_json["card"], order.get("status")
            assert customer_of(one) == owner, f"{one} showed {owner}'s order to {customer_of(one)}, expected it hidden"
            is_repeat = key_of(one) and key_of(one) == key_of(post)
            assert one.method == "GET" or one is post or is_repeat, f"{one} got the ID {name} again, expected a new one"
            expect_fields(order, books.fields(name), f"the order from {one}")
            assert status in ("reserved", "paid", "declined"), f"{one} showed {status!r}, expected a valid status"
            assert not (is_secret(card) and card in one.text), f"{one} revealed the card, expected it left out"


@pytest.mark.promise(except_in=SCRIPTED)
@pytest.mark.hint("Customers see all their accepted orders, and no others. Encode any name or ID in a URL.")
def shows_the_accepted_orders(history):
    """Customers find exactly the orders that were accepted"""
    books = books_of(history)
    for get in history.requests("GET /orders", "GET /orders/{id}"):
        if not (customer := customer_of(get)) or get.is_uncertain or get.is_cut:
            continue
        own = {name: post for name, post in books.orders.items() if customer_of(post) == customer}
        due = {name for name, post in own.items() if post.ended <= get.sent}
        if get.path != "/orders":
            name = get.segments[1]
            if expect(get, 200 if name in own else 404, f"{customer} had the orders {sorted(due)}").ok:
                expect_fields(get.json(), {"id": name}, f"the response to {get}")
            continue
        names = [order["id"] for order in orders_in(get)]
        unsure = {key_of(post) or post for post in books.posts if post.is_uncertain and customer_of(post) == customer}
        unsure -= {key_of(post) for post in own.values()}
        assert due <= set(names) and len(names) - len(own.keys() & names) <= len(unsure), (
            f"{get} listed {sorted(names)} for {customer}, expected {sorted(due)}"
        )


@pytest.mark.promise(within=RECOVERY, except_in=SCRIPTED)
@pytest.mark.hint("Commit an order before you confirm it, and store nothing if you refuse it.")
def keeps_the_accepted_orders(history, lab):
    """Every accepted order is stored, and no refused one is"""
    books = books_of(history)
    stored = list(books.stored(lab))
    maybe = stored if any(post.is_uncertain for post in books.posts) else ()
    lab.assert_exactly_once(books.orders, stored, maybe=maybe, what="stored order")
