"""What must hold in every check, and the traffic that tries to break it."""

from itertools import zip_longest
from urllib.parse import parse_qsl, quote, urlencode, urljoin, urlsplit

import pytest
from test_pages import AT_START, FRESH, ITEMS, ORDERS


@pytest.mark.promise
@pytest.mark.hint("A 500 means that your code raised an exception. The traceback is in the logs.")
def never_fails(history):
    """No request causes a server error"""
    for request in history.requests():
        assert not request.is_uncertain, f"{outcome(request)}, expected a success or a 4xx"


@pytest.mark.promise(except_in=["test_limits"])
@pytest.mark.hint(
    f"Fill each page with the newest orders that are older than the cursor, and link on only if more are left. {FRESH}"
)
def pages_are_exact(history):
    """Every page continues where the last one ended, and has a link exactly if older orders exist"""
    items = {order: AT_START[order]["item"] for order in reversed(AT_START)}
    history.assert_consistent(shop, (items, {}), history.requests("/orders", "DELETE /orders/{id}"))


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.route(lambda turn: ("POST", ORDERS, {"item": turn.choice([*ITEMS, "", "Crème & co"])}))

    @traffic.route
    def cancel(turn):
        """Aims at the end of a recent page, where the cursor is."""
        ends = [int(page["orders"][-1]["id"].removeprefix("o-")) for page in linked_pages(turn)[-3:]]
        return "DELETE", f"{ORDERS}/o-{turn.near(*ends or [1250])}"

    def follow(turn, latest):
        links = [page["next"] for page in linked_pages(turn)[-latest:]]
        return "GET", urljoin(ORDERS, turn.choice(links or [ORDERS]))

    traffic.route(lambda turn: ("GET", f"{ORDERS}?limit={turn.choice([1, 1, 2, 3, 19, 21, 99, 100])}"))
    traffic.route(lambda turn: follow(turn, latest=1))
    traffic.route(lambda turn: follow(turn, latest=20))
    traffic.route("GET", "http://orders:8001/health")
    first = "GET", f"{ORDERS}?limit=2"
    gap = [("DELETE", f"{ORDERS}/o-{number}") for number in range(1243, 1251)]
    limits = [("GET", f"{ORDERS}?limit={quote(limit)}") for limit in ("", "²", "101", "9" * 400)]
    cursors = map(with_cursor, ["o-²", "o-12²", "\0", f"o-{'9' * 4400}"])
    send_in_turn(traffic, first, *gap, lambda turn: follow(turn, latest=1), first, *cursors, *limits)
    traffic.run(rounds=10, vary=False)


def with_cursor(cursor):
    """The learner chooses the cursor's name, so this route takes it from a link."""

    def route(turn):
        link = urlsplit(urljoin(ORDERS, next((page["next"] for page in linked_pages(turn)), "")))
        query = {name: value if name == "limit" else cursor for name, value in parse_qsl(link.query)}
        return "GET", link._replace(query=urlencode(query)).geturl()

    return route


def send_in_turn(traffic, *requests):
    """Adds a scenario with exactly this sequence, which a random order would seldom produce."""
    traffic.crowd(1, routes=[one if callable(one) else lambda _turn, one=one: one for one in requests])


def linked_pages(turn):
    pages = [get.json() for get in turn.history.requests("GET /orders") if get.ok and not get.is_cut]
    return [page for page in pages if isinstance(page.get("next"), str) and page.get("orders")]


def shop(state, request):
    """A cursor may be opaque, so `links` remembers the size and the last order of the page that each link was on."""
    items, links = state
    limit = request.query.get("limit", "20")
    if request.method == "POST":
        assert request.status == 201, f"{outcome(request)}, expected 201"
        items[new_id(request, items)] = request.request_json["item"]
    elif request.method == "DELETE":
        items.pop(request.segments[1], None)
    elif target_of(request.url) in links:
        expect_page(request, items, links, *links[target_of(request.url)])
    elif request.query.keys() <= {"limit"} and limit.isdecimal() and int(limit) >= 1:
        if int(limit) <= 100 or request.status != 422:
            expect_page(request, items, links, min(int(limit), 100), None)


def expect_page(get, items, links, size, before):
    assert get.status == 200, f"{outcome(get)}, expected 200"
    if get.is_cut:
        return
    page, older = get.json(), [order for order in reversed(items) if before is None or order < before]
    listed = [f"{order.get('id')} ({order.get('item')})" for order in page.get("orders", [])]
    due = [f"{order} ({items[order]})" for order in older[:size]]
    for place, (found, expected) in enumerate(zip_longest(listed, due, fillvalue="nothing"), 1):
        assert found == expected, f"{get} lists {found} in place {place}, expected {expected}"
    link = page.get("next")
    if len(older) > size:
        assert link and isinstance(link, str), f"{get} returned no link in `next`, expected one to {older[size]}"
        links[target_of(link)] = size, older[size - 1]
    else:
        assert link is None, f"{get} reached the oldest order and returned next: {link!r}, expected null"


def target_of(url):
    parts = urlsplit(urljoin(ORDERS, url))
    return parts.path, *sorted(parse_qsl(parts.query, keep_blank_values=True))


def new_id(post, taken):
    found = post.json().get("id")
    assert isinstance(found, str) and found not in taken, f"{outcome(post)}, expected a new ID"
    return found


def outcome(request):
    body = f" with {request.request_text[:200]}" if request.request_text else ""
    return f"{request}{body} got {request.summary}"
