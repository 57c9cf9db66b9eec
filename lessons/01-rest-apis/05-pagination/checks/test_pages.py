"""What Anna's tablet sees when it follows `next`. Each check starts with 250 orders, o-1001 to o-1250."""

import json
from itertools import islice
from urllib.parse import parse_qsl, urlencode, urljoin, urlsplit

import pytest

ORDERS = "http://orders:8001/orders"
ITEMS = ["teapot", "cup", "kettle"]
AT_START = {f"o-{number}": {"id": f"o-{number}", "item": ITEMS[number % 3]} for number in range(1250, 1000, -1)}
NEWEST_FIRST = list(AT_START)
# None of these is the default, and each leaves a last page that is partly full, with more than one order.
SIZES = range(26, 50)

PLACE = (
    "Do not count how many orders to skip, because that number changes. Put the ID of this page's last order in the "
    "link, and start the next page with the orders that are older."
)
FRESH = "Read ORDERS afresh on every request, so that each page is up to date."


@pytest.mark.points(3)
@pytest.mark.hint(
    "Return the orders newest first, with a `next` that leads to the following page. "
    "First filter out the orders that are not older than `before`, and only then cut the list down to `limit`."
)
def test_every_order_once(lab, draw):
    """Page by page, every order appears once, newest first"""
    size = draw.choice(SIZES)
    pages = list(read_all(lab, size))
    assert len(pages) > 1, (
        f"250 orders were read with limit={size}, and the first page had {len(pages[0])} orders and no `next`"
    )
    seen = [order for page in pages for order in page]
    if pages[1][:1] == pages[0][-1:]:
        lab.hint(
            "The second page starts with the order that ended the first. Return only the orders that are older: "
            "compare with `<`, not `<=`."
        )
    expect_once(seen, NEWEST_FIRST, "nobody placed or cancelled an order")
    assert seen == NEWEST_FIRST, f"the pages started with {', '.join(seen[:3])}, expected all orders newest first"
    lab.hint("The link must lead to a page of the same size, so it needs the `limit` too.")
    expect_full(pages, size)
    lab.hint("Even one order left over needs a next page. Return a link if there are more older orders than `limit`.")
    seen = [order for page in read_all(lab, 83) for order in page]
    expect_once(seen, NEWEST_FIRST, "three pages of 83 left one order for the fourth")
    lab.hint("The link must contain all that is needed to find its page. Do not remember the place in the service.")
    links = {size: read(lab, ORDERS + query)[1] for size, query in ((1, "?limit=1"), (20, ""), (100, "?limit=100"))}
    for size, link in [*links.items()] * 2:
        assert link, f"the first page of {size} had no `next`, expected a link"
        page, expected = read(lab, link)[0], NEWEST_FIRST[size : 2 * size]
        assert page == expected, (
            f"three tablets read with different limits, and GET {path_of(link)} returned {span(page)}, "
            f"expected {span(expected)}"
        )
    lab.hint("Return each order as it is stored in ORDERS.")
    for order in get(lab, ORDERS)["orders"] + get(lab, links[20])["orders"]:
        expected = AT_START[order["id"]]
        assert expected.items() <= order.items(), f"a page lists {json.dumps(order)}, expected {json.dumps(expected)}"
    lab.hint("If you adjust a limit instead of rejecting it, use the adjusted limit for both the page and `next`.")
    for limit in (0, 101, 100_000):
        # test_limits decides whether these may be accepted, and with how many orders.
        if lab.get(f"{ORDERS}?limit={limit}").ok:
            page, link = read(lab, f"{ORDERS}?limit={limit}")
            if 0 < len(page) <= 100:
                found, expected = read(lab, link)[0] if link else [], NEWEST_FIRST[len(page) : 2 * len(page)]
                assert found == expected, (
                    f"limit={limit} returned {span(page)}, and `next` led to {span(found)}, expected {span(expected)}"
                )


@pytest.mark.points(3)
@pytest.mark.hint(PLACE)
def test_new_orders(lab, draw):
    """New orders do not shift the next page"""
    seen, new = [], []
    size, customers, small = draw.choice(SIZES), draw.integer(2, 3), draw.integer(3, 9)
    for page in read_all(lab, size):
        seen += page
        for _ in range(customers):
            placed = lab.post(ORDERS, json={"item": "cup"})
            assert placed.status == 201, f"POST /orders got {placed.summary}, expected 201"
            new.insert(0, placed.json()["id"])
    expect_once(seen, NEWEST_FIRST, f"{customers} customers placed an order after each page")
    lab.hint(f"The first page starts with the newest order, whatever its ID. {FRESH}")
    page, expected = read(lab, f"{ORDERS}?limit={size}")[0], (new + NEWEST_FIRST)[:size]
    assert page == expected, (
        f"{len(new)} orders had been placed, and the first page had {span(page)}, expected {span(expected)}"
    )
    lab.hint(f"A page can also end with a new order. {FRESH}")
    seen = [order for page in islice(read_all(lab, small), 3) for order in page]
    expected = (new + NEWEST_FIRST)[: 3 * small]
    assert seen == expected, (
        f"{len(new)} orders had been placed, and three pages of {small} had {span(seen)}, expected {span(expected)}"
    )


@pytest.mark.points(4)
@pytest.mark.hint(PLACE)
def test_cancelled_orders(lab, draw):
    """Cancelled orders do not shift the next page, even if the cursor names one"""
    lab.hint(
        "The order that the cursor names may be cancelled before the next page is read. "
        "So do not search the list for it: compare the IDs with `<`."
    )
    pages, unread = [], set()
    # Each later page uses up two cancelled orders as well. The last one must still be partly full.
    size, gap = draw.choice(n for n in SIZES if 8 < (250 - n) % (n + 2) < n), draw.integer(2, 7)
    for page in read_all(lab, size):
        pages.append(page)
        ahead = [order for order in NEWEST_FIRST if page and order < page[-1]]
        unread.update(ahead[:1] + ahead[gap : gap + 1])
        cancel(lab, *page[:1], *page[-1:], *ahead[:1], *ahead[gap : gap + 1])
    seen = [order for page in pages for order in page]
    when = "after each page, its first and last orders were cancelled, along with two that were still to come"
    expect_once(seen, [order for order in NEWEST_FIRST if order not in unread], when)
    lab.hint(FRESH)
    stale = [order for order in seen if order in unread]
    assert not stale, f"{stale[0]} had been cancelled, but it still appeared on the next page: Anna packs it"
    lab.hint("Cancelled orders leave gaps in the IDs, so fill each page from ORDERS. The link needs the `limit` too.")
    expect_full(pages, size)
    lab.hint(f"Even the whole previous page may have been cancelled. {PLACE}")
    newest, (page, link) = read(lab, f"{ORDERS}?limit=4")[0], read(lab, f"{ORDERS}?limit=2")
    cancel(lab, *page)
    for url in (link, f"{ORDERS}?limit=2"):
        found = read(lab, url)[0] if url else []
        assert found == newest[2:], (
            f"the two newest orders had been cancelled, and GET {path_of(url or 'next')} returned {span(found)}, "
            f"expected {span(newest[2:])}"
        )
        lab.hint(FRESH)
    expect_whole_pages_in_a_rush(lab)


@pytest.mark.points(2)
@pytest.mark.hint("Allow only limits from 1 to 100, and keep the default: `Annotated[int, Query(ge=1, le=100)] = 20`.")
def test_limits(lab, draw):
    """No request returns more than 100 orders"""
    for query, expected in (("", 20), *((f"?limit={limit}", limit) for limit in draw.integers(1, 100, count=3))):
        found = len(get(lab, ORDERS + query)["orders"])
        assert found == expected, f"GET /orders{query} returned {found} orders, expected {expected}"
    for limit in (-1, draw.integer(-999, -2), "ten", draw.integer(1, 99) + 0.5):
        rejected = lab.get(f"{ORDERS}?limit={limit}")
        assert rejected.status == 422, f"GET /orders?limit={limit} got {rejected.summary}, expected 422"
    # The text also allows the nearest sensible page size instead of an error.
    for limit, sizes in ((0, (1, 20)), (101, (100,)), (draw.integer(102, 100_000), (100,))):
        response = lab.get(f"{ORDERS}?limit={limit}")
        found = len(response.json()["orders"]) if response.ok else None
        got = f"{response.status} with {found} orders" if response.ok else response.summary
        assert response.status == 422 or found in sizes, f"GET /orders?limit={limit} got {got}, expected 422"
    # There is no link yet if only the limit has been fixed.
    link = get(lab, f"{ORDERS}?limit=5").get("next")
    if isinstance(link, str) and "limit=5" in link:
        lab.hint("Validate the limit on every page, not only on the first.")
        for limit in (-1, 101):
            url = urljoin(ORDERS, link.replace("limit=5", f"limit={limit}"))
            response = lab.get(url)
            good = 400 <= response.status < 500 or limit > 0 and response.ok and len(response.json()["orders"]) <= 100
            assert good, f"GET {path_of(url)} got {response.summary}, expected 422"


@pytest.mark.points(3)
@pytest.mark.hint("Return a link only if there are older orders. To find out, look for one more than fits on the page.")
def test_the_end(lab, draw):
    """The last page has no link to a next one"""
    size = draw.integer(41, 100)
    full, spare = divmod(250, size)
    cancel(lab, *NEWEST_FIRST[100 : 100 + spare])
    pages = list(read_all(lab, size))
    assert len(pages) == full, (
        f"{250 - spare} orders fill {full} pages of {size}, and following `next` gave {len(pages)}, expected {full}"
    )
    _, second = read(lab, f"{ORDERS}?limit=100")
    assert second, "the first page of 100 had no `next`, expected a link"
    cancel(lab, *NEWEST_FIRST[100 + spare : -1])
    when = "every order between the first 100 and o-1001 had been cancelled"
    assert read(lab, f"{ORDERS}?limit=100")[1], f"{when}, and the first page had no `next`, expected a link"
    page, link = read(lab, second)
    assert page == ["o-1001"] and link is None, (
        f"{when}, and GET {path_of(second)} returned {span(page)} and next: {link!r}, expected o-1001 and null"
    )
    cancel(lab, "o-1001")
    page, link = read(lab, f"{ORDERS}?limit=100")
    assert link is None, f"only {len(page)} orders were left, and a page of 100 had next: {link!r}, expected null"
    lab.hint("A page can be empty if all older orders have been cancelled. It then has no last order, and no link.")
    expect_empty(lab, second, "all the older orders had been cancelled")
    cancel(lab, *NEWEST_FIRST[:100])
    expect_empty(lab, ORDERS, "every order had been cancelled")


@pytest.mark.points(1)
@pytest.mark.hint(
    "A client can send anything as a cursor. Either compare it as a string, or catch the error when you parse it "
    "and raise a 422."
)
def test_malformed_cursors(lab, draw):
    """A malformed cursor does not cause a 500"""
    _, link = read(lab, f"{ORDERS}?limit=5")
    if not link:
        lab.hint("This check takes its cursor from `next`, so return that link first.")
    assert link, "the first page of 5 had no `next`, expected a link"
    parts = urlsplit(link)
    # For opaque cursors: "teapot", "{}", "null" and a byte that is not UTF-8, in Base64.
    encoded = ("dGVhcG90", "e30=", "bnVsbA==", "_w==")
    drawn = (draw.word(), f"o-{draw.word()[:4]}", draw.id("o-"))
    for cursor in (*drawn, "", "o-", "o-12.5", "%", "é", "1246", "o-1-2", "o-0", *encoded):
        query = urlencode([(name, value if name == "limit" else cursor) for name, value in parse_qsl(parts.query)])
        url = parts._replace(query=query).geturl()
        response = lab.get(url)
        assert 0 < response.status < 500, f"GET {path_of(url)} got {response.summary}, expected a page or a 4xx"


def expect_whole_pages_in_a_rush(lab):
    """An order that is placed or cancelled while a page is being read may be on it or not. All others must be."""
    first = f"{ORDERS}?limit=4"
    orders, second = read(lab, f"{ORDERS}?limit=12")[0], read(lab, first)[1]
    if not second:
        lab.hint("Return a link in `next` whenever there are older orders.")
    assert second, "the first page of 4 had no `next`, expected a link"
    cancelled = orders[1:6:2]
    reads = [("GET", first), ("GET", second)]
    writes = [("POST", ORDERS, {"item": "cup"}), *(("DELETE", f"{ORDERS}/{order}") for order in cancelled)]
    responses = lab.at_once(*reads, *writes, *reads)
    lab.hint("Other requests can change ORDERS at every `await`. Build the whole page without one in between.")
    for (_, url), response in zip(reads * 2, responses[:2] + responses[-2:]):
        what = f"GET {path_of(url)} was sent just as an order was placed and {', '.join(cancelled)} were cancelled"
        assert response.status == 200, f"{what}. It got {response.summary}, expected 200"
        page = [order["id"] for order in response.json()["orders"]]
        found = [order for order in page if order in AT_START and order not in cancelled]
        expected = [order for order in orders[0 if url == first else 4 :] if order not in cancelled]
        assert len(page) == 4 and found == expected[: len(found)], (
            f"{what}. It returned {', '.join(page) or 'no orders'}, expected 4 orders without a duplicate or a gap"
        )


def read_all(lab, limit):
    """Follows `next` from the first page to the last, and yields the IDs on each."""
    url = f"{ORDERS}?limit={limit}"
    for _ in range(60):
        page, url = read(lab, url)
        yield page
        if url is None:
            return
    raise AssertionError(f"the orders were read with limit={limit}, and after 60 pages there was still a `next`")


def read(lab, url):
    """Returns the IDs on a page, and the URL of the next page or None."""
    body = get(lab, url)
    if "next" not in body:
        lab.hint('Add the field "next" to the response. It is null on the last page.')
    assert "next" in body, f"GET {path_of(url)} returned only {', '.join(body)}, expected orders and next"
    link = body["next"]
    good = link is None or isinstance(link, str) and link
    assert good, f"GET {path_of(url)} returned next: {link!r}, expected a link or null"
    return [order["id"] for order in body["orders"]], link and urljoin(url, link)


def get(lab, url):
    response = lab.get(url)
    if response.status in (404, 405) and "?" not in url:
        lab.hint('`next` must be the whole path, such as "/orders?limit=30&before=o-1221", not just the ID.')
    assert response.status == 200, f"GET {path_of(url)} got {response.summary}, expected 200"
    body = response.json()
    good = isinstance(body, dict) and isinstance(body.get("orders"), list)
    assert good, f"GET {path_of(url)} returned {response.text[:200]}, expected an object with a list `orders`"
    return body


def cancel(lab, *orders):
    for order in dict.fromkeys(orders):
        gone = lab.delete(f"{ORDERS}/{order}")
        assert gone.ok, f"DELETE /orders/{order} got {gone.summary}, expected a success"


def expect_once(seen, expected, when):
    twice = sorted({order for order in seen if seen.count(order) > 1}, reverse=True)
    assert not twice, f"{when}, and {counted(twice)} appeared on two pages, such as {twice[0]}: Anna packs it twice"
    missing = [order for order in expected if order not in seen]
    assert not missing, f"{when}, and {counted(missing)} appeared on no page, such as {missing[0]}: Anna never packs it"


def expect_full(pages, limit):
    sizes = [len(page) for page in pages]
    assert set(sizes[:-1]) <= {limit} and sizes[-1] <= limit, (
        f"with limit={limit}, the pages had {', '.join(map(str, sizes))} orders, expected {limit} on all but the last"
    )


def expect_empty(lab, url, when):
    page, link = read(lab, url)
    assert not page and link is None, (
        f"{when}, and GET {path_of(url)} returned {counted(page)} and next: {link!r}, expected no orders and null"
    )


def path_of(url):
    return url.removeprefix("http://orders:8001")


def counted(orders):
    return "1 order" if len(orders) == 1 else f"{len(orders)} orders"


def span(orders):
    return f"{counted(orders)} from {orders[0]} to {orders[-1]}" if len(orders) > 1 else "".join(orders) or "no orders"
