"""What callers of GET /orders rely on. Each check starts with a fresh service that has two orders."""

import json
import re

import pytest

ORDERS = "http://orders:8001/orders"
AT_START = [
    {"id": "o-1", "item": "teapot", "quantity": 1},
    {"id": "o-2", "item": "cup", "quantity": 4},
]
KETTLES = {"item": "kettle", "quantity": 2}
# The starter accepts all of these, so the list must show them.
UNUSUAL = [
    {"item": "", "quantity": 0},
    {"item": "cup", "quantity": -3},
    {"item": " Crème  brûlée dish ", "quantity": 10**12},
    {"item": "Cup & <saucer>, " * 20, "quantity": 1},
]

ALL_OF_THEM = "Return all orders, however many there are, even those that look alike. Reading must not remove any."


@pytest.mark.points(2)
@pytest.mark.hint('Write `@app.get("/orders")` above an `async def` that returns the orders.')
def test_answers_with_200(lab):
    """GET /orders returns 200 OK"""
    get_orders(lab)


@pytest.mark.points(3)
@pytest.mark.hint('The body must be {"orders": [...]}, with the orders unchanged and the oldest first.')
def test_lists_every_order(lab):
    """GET /orders lists every order, oldest first"""
    response = get_orders(lab, status=None)
    listed = orders_in(read_json(lab, response))
    expected = json.dumps({"orders": AT_START})
    assert listed == AT_START, f"expected {expected}, but the body is {short(response.text)}"


@pytest.mark.points(3)
@pytest.mark.hint(
    "Read ORDERS inside the function, on every request. A result that is computed once, or kept in a cache, "
    "never changes."
)
def test_shows_a_new_order(lab, draw):
    """New orders appear at the end of the list"""
    # A solution that caches this response will miss the new orders.
    first = get_orders(lab, status=None)
    # A wrong shape or direction already fails the check above, and should not cost points twice.
    is_reversed = ids_in(first) == ["o-2", "o-1"]
    has_shape = orders_in(read_json(lab, first)) == AT_START
    expected = list(AT_START)
    for new, times in (
        (KETTLES, 9),
        ({"item": f"{draw.name()} tea cosy", "quantity": draw.integer(101, 999)}, 1),
        ({"item": draw.word(), "quantity": 1}, draw.integer(90, 99)),
    ):
        lab.hint(None)
        for placed in lab.burst(ORDERS, times=times, method="POST", json=new):
            if placed.status != 201:
                lab.hint("Leave `place_order` as it was in the starter.")
            assert placed.status == 201, f"POST /orders got {placed.summary}, expected 201 as in the starter"
            expected.append({"id": f"o-{len(expected) + 1}", **new})
        response = get_orders(lab, status=None)
        body = read_json(lab, response)
        listed, ids = ids_in(response), [order["id"] for order in expected]
        if sorted(listed) == sorted(ids):
            lab.hint(
                "ORDERS is already oldest first, so return it as it is. "
                'If you sort by ID, "o-10" comes before "o-2", because IDs are strings.'
            )
        elif len(listed) > len(AT_START):
            lab.hint(ALL_OF_THEM, when=len(listed) <= len(ids))
        assert listed == (ids[::-1] if is_reversed else ids), (
            f"{len(ids) - 2} orders were placed after the first two, expected o-1 to {ids[-1]}, "
            f"but GET /orders lists {len(listed)}: {short(', '.join(listed)) or 'none'}"
        )
        if has_shape:
            lab.hint("Return each order exactly as it is stored in ORDERS.")
            for found, order in zip(orders_in(body) or [body], expected):
                assert found == order, f"GET /orders lists {short(json.dumps(found))}, expected {json.dumps(order)}"
    if has_shape:
        expect_unusual_orders(lab, len(expected))


@pytest.mark.points(2)
@pytest.mark.hint(
    "GET must only read. RFC 9110 calls it a safe method, and browsers, caches and retries rely on that. "
    "Return the list without changing it."
)
def test_reading_changes_nothing(lab):
    """Two GET requests in a row return the same orders"""
    first = get_orders(lab, status=None)
    for nth in ("second", "third"):
        again = get_orders(lab, status=None)
        listed = orders_in(first.json()) if is_json(first) else None
        same = again.text == first.text or listed is not None and orders_in(again.json()) == listed
        assert same, f"the first response was {short(first.text)}, the {nth} {short(again.text)}"
    placed = lab.post(ORDERS, json=KETTLES)
    assert ids_in(placed) == ["o-3"], f"after three GET requests, POST /orders got {placed.summary}, expected o-3"
    first, again = (ids_in(get_orders(lab, status=None)) for _ in range(2))
    assert first == again, f"after a new order, one GET /orders listed {first}, and the next {again}, expected the same"


@pytest.mark.points(1)
@pytest.mark.hint("Leave `@app.post` and `/health` unchanged, and add a new function below them.")
def test_the_rest_still_works(lab):
    """Placing an order and the health check still work"""
    health = lab.get("http://orders:8001/health")
    assert health.status == 200, f"GET /health got {health.summary}, expected 200"
    assert health.json() == {"status": "ok"}, f'GET /health returned {short(health.text)}, expected {{"status": "ok"}}'
    for new, expected in (
        (KETTLES, {"id": "o-3", **KETTLES}),
        ({"item": "cup"}, {"id": "o-4", "item": "cup", "quantity": 1}),
        ({**KETTLES, "note": "Hi"}, {"id": "o-5", **KETTLES}),
    ):
        placed = lab.post(ORDERS, json=new)
        assert placed.status == 201, f"POST /orders got {placed.summary}, expected 201"
        assert placed.json() == expected, f"POST /orders returned {short(placed.text)}, expected {json.dumps(expected)}"
    for new in ({"quantity": 2}, {"item": "cup", "quantity": "many"}):
        rejected = lab.post(ORDERS, json=new)
        assert rejected.status == 422, (
            f"POST /orders with {json.dumps(new)} got {rejected.summary}, expected 422 as in the starter"
        )


def expect_unusual_orders(lab, count):
    """Places each unusual order after `count` others, and looks for it at the end of the list."""
    lab.hint(
        "`place_order` accepts any string and any whole number. Leave it that way, and return each order exactly as "
        "it is stored in ORDERS, without validating, filtering or tidying it."
    )
    for number, new in enumerate(UNUSUAL, count + 1):
        when = f"POST /orders with {short(json.dumps(new))}"
        placed = lab.post(ORDERS, json=new)
        assert placed.status == 201, f"{when} got {placed.summary}, expected 201 as in the starter"
        response = lab.get(ORDERS)
        assert response.ok, f"after {when}, GET /orders got {response.summary}, expected 200"
        last = (orders_in(response.json()) or [None])[-1]
        assert last == {"id": f"o-{number}", **new}, (
            f"after {when}, the list ends with {short(json.dumps(last))}, expected that order as o-{number}, unchanged"
        )


def get_orders(lab, status=200):
    """Sends GET /orders, which must succeed. With status=None any 2xx will do, since one check already requires 200."""
    response = lab.get(ORDERS)
    if response.status == 405:
        lab.hint(
            "405 means that the path exists, but not for this method. Is the decorator `@app.get` (not post), "
            'and is its path "/orders", without a slash at the end?'
        )
    elif response.status == 422:
        lab.hint(
            "422 means that the function expects a body or a parameter that this GET does not have. "
            "Keep `@app.post` for placing orders, and add a function without parameters for GET."
        )
    elif response.status == 201:
        lab.hint(
            "201 Created is for a request that created something. Leave out `status_code`: "
            "FastAPI returns 200 by default."
        )
    elif response.status >= 500:
        lab.hint(
            "500 means that the function raised an exception, or forgot to `return` the orders. "
            "The traceback is in the logs."
        )
    good = response.status == status if status else 200 <= response.status < 300
    assert good, f"GET /orders got {response.summary}, expected 200"
    return response


def read_json(lab, response):
    """Returns the parsed body. If its shape points to a common mistake, the hint names it."""
    assert is_json(response), f"the body has the content type {response.headers.get('content-type')}, expected JSON"
    body = response.json()
    if body is None:
        lab.hint(
            "The body is `null` because the function has no `return`, so Python returns None. "
            "`print` only writes to the log."
        )
    assert body is not None, "the body is null, expected the orders"
    # These hints are for the caller's assertions, so they come after the last one here.
    if isinstance(body, str):
        lab.hint(
            "The body is a string that contains JSON. FastAPI does the conversion, so return the dict itself, "
            "without `json.dumps` or `str`."
        )
    elif isinstance(body, list) and body and isinstance(body[-1], int):
        lab.hint(
            "Returning a status after the body works in Flask, but FastAPI turns the pair into a list. "
            "Return only the dict."
        )
    elif isinstance(body, list):
        lab.hint(
            'Put the list in an object, under the key "orders". You can add fields to an object later '
            "(a count, a link to the next page), but not to a bare list."
        )
    elif orders_in(body) == AT_START[::-1]:
        lab.hint("The orders are there, but newest first. Return them oldest first, as they are in ORDERS.")
    return body


def orders_in(body):
    """Returns the list in the body, or None. Other fields next to it break no caller, so they are ignored."""
    listed = body.get("orders") if isinstance(body, dict) else None
    return listed if isinstance(listed, list) else None


def ids_in(response):
    listed = orders_in(response.json()) if is_json(response) else None
    return re.findall(r"\bo-\d+", response.text if listed is None else json.dumps(listed))


def is_json(response):
    return "json" in (response.headers.get("content-type") or "")


def short(text):
    return text if len(text) <= 200 else f"{text[:200]}..."
