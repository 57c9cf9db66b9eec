"""What customers see, and how orders talks to stock. Each check starts with 3 teapots, 40 cups and no kettles."""

from urllib.parse import quote

import pytest

PRODUCTS = "http://orders:8001/products"
STOCKS_ERROR = "shelf scanner 7 is jammed"
RARE_STATUSES = ((301, 302, 303, 307, 308), (402, 405, 406, *range(409, 418)), (501, *range(505, 509)))
TRANSLATE = (
    "If stock returns an error or does not respond, return a 503. `response.raise_for_status()` raises an "
    "HTTPStatusError, and `httpx2.HTTPError` covers that as well as every network failure."
)
BROKEN = (
    "A connection can also break after it has been opened. `httpx2.ConnectError` is only one kind of failure: catch "
    "`httpx2.HTTPError`, which covers them all."
)
SILENT = (
    "A service can also stay silent. By default, the client then raises a timeout after 5 s. Do not raise that limit "
    "or retry, and catch `httpx2.HTTPError`, which covers timeouts too."
)
RECOVER = "One failure must not affect later requests. Keep the client open, and ask stock every time."
NO_GUESS = (
    "orders cannot know how many teapots are left, so it must not guess or reuse an old result. A customer who reads "
    '"sold out" will buy elsewhere.'
)


@pytest.mark.points(2)
@pytest.mark.hint("Ask stock on every request, because other customers are buying too. One unit is enough.")
def test_products(lab, draw):
    """Customers see what is available right now"""
    for item, available in (("teapot", True), ("cup", True), ("kettle", False)):
        expect_available(lab, item, available, "")
    for left in (2, 1, 0, -1):
        lab.post("http://stock:8002/items/teapot/sold")
        expect_available(lab, "teapot", left > 0, f"stock reported {left} as the number of teapots, and ")
    with stock_returns(lab, 200, '{"item": "kettle", "pieces": 5}'):
        expect_available(lab, "kettle", True, "five kettles had been delivered, and ")
    for pieces in draw.shuffled([0, 1, draw.integer(2, 999)]):
        item = draw.word()
        with stock_returns(lab, 200, f'{{"item": "{item}", "pieces": {pieces}}}'):
            expect_available(lab, item, pieces > 0, f"stock reported {pieces} as the number of {item}s, and ")
    lab.hint("A slow response is still a response. Keep the client's default timeout.")
    with lab.fault("http_delay", fixedDelay=1950, from_="orders", to="stock"):
        expect_available(lab, "cup", True, "stock took almost 2 s, and ")


@pytest.mark.points(4)
@pytest.mark.hint(
    "Create the `httpx2.AsyncClient` once, outside the endpoint, and use it for every request. Its connection pool "
    "lasts only until the client is closed."
)
def test_connections(lab):
    """Calls to stock reuse their connections"""
    for _ in range(5):
        for item, available in (("teapot", True), ("cup", True), ("kettle", False)):
            expect_available(lab, item, available, "")
        lab.get(f"{PRODUCTS}/elephant")
        lab.sleep(1)
    with stock_returns(lab, 503):
        for _ in range(3):
            lab.get(f"{PRODUCTS}/cup")
    made = len(connections(lab))
    assert made <= 2, f"23 customers came one at a time, and orders opened {made} connections to stock, expected 1"
    lab.hint("Keep the client's default limits and timeout, and let all requests share it.")
    with lab.fault("latency", latency=100, from_="orders", to="stock"):
        responses = lab.burst(f"{PRODUCTS}/cup", times=10)
    failed = [response for response in responses if not response.ok]
    assert not failed, f"10 customers came at once, and one of them got {failed[0].summary}, expected 200"
    lab.hint(
        "The customers had to wait for each other. Use an `httpx2.AsyncClient` and `await` its calls. Keep its "
        "default limits and timeout: a connection carries only one request at a time.",
    )
    slowest = max(response.elapsed for response in responses)
    assert slowest <= 0.7, (
        f"stock was far away, 10 customers came at once, and the last one waited {slowest:.1f} s, "
        "expected at most 0.7 s"
    )


@pytest.mark.points(3)
@pytest.mark.hint("Look at `response.status_code`. A 404 means that the shop does not sell the item: return a 404 too.")
def test_unknown_item(lab, draw):
    """An item that the shop does not sell gets a 404"""
    for item in ("elephant", draw.word()):
        response = lab.get(f"{PRODUCTS}/{item}")
        if response.status in (502, 503):
            lab.hint(
                "Test `response.status_code` for 404 before you call `raise_for_status()`. Catch only "
                "`httpx2.HTTPError`, because `except Exception` also catches your own `HTTPException`."
            )
        assert response.status == 404, (
            f"the shop sells no {item}s, and GET /products/{item} got {response.summary}, expected 404"
        )
    lab.hint('In a URL, `?`, `#` and `%` have special meanings. Encode the name with `quote(item, safe="")`.')
    for item in ("teapot?", f"cup?{draw.word()}", f"teapot#{draw.integer(1, 999)}", "%63up"):
        path = quote(item, safe="")
        response = lab.get(f"{PRODUCTS}/{path}")
        assert response.status == 404, (
            f"the shop sells no {item!r}, and GET /products/{path} got {response.summary}, expected 404"
        )
    lab.hint("Ask stock on every request. It alone knows what the shop sells, and that can change.")
    with lab.fault("http_abort", httpStatus=404, from_="orders", to="stock"):
        response = lab.get(f"{PRODUCTS}/cup")
    assert response.status == 404, f"stock returned 404, and GET /products/cup got {response.summary}, expected 404"
    expect_available(lab, "cup", True, "stock was selling cups again, and ")
    expect_no_leak(lab)


@pytest.mark.points(4)
@pytest.mark.hint(TRANSLATE)
def test_stock_has_errors(lab, draw):
    """If stock returns an error, customers are told to try again later"""
    expect_available(lab, "teapot", True, "")
    rare = [draw.choice(statuses) for statuses in RARE_STATUSES]
    for status in (500, 502, 503, 504, 429, 400, 401, 403, 410, 422, *rare):
        # A proxy reports its errors in plain text, and stock its own in JSON.
        with stock_returns(lab, status, None if status > 500 else f'{{"detail": "{STOCKS_ERROR}"}}'):
            expect_unavailable(lab, f"stock returned {status}", is_silent=status == 504)
    lab.hint(NO_GUESS)
    for body in (None, "{}", '{"item": "teapot", "pieces": null}'):
        with stock_returns(lab, 200, body):
            response = lab.get(f"{PRODUCTS}/teapot")
        assert response.is_server_error, (
            f"stock returned 200 with {body or 'a body that was not JSON'}, and GET /products/teapot got "
            f"{response.summary}, expected a 5xx"
        )
    lab.hint(RECOVER)
    expect_available(lab, "teapot", True, "stock had recovered, and ")
    expect_no_leak(lab)


@pytest.mark.points(4)
@pytest.mark.hint(TRANSLATE)
def test_no_stock(lab):
    """If stock is unreachable, customers are told to try again later, and orders recovers when it returns"""
    expect_available(lab, "teapot", True, "")
    lab.crash("stock")
    expect_unavailable(lab, "stock had crashed")
    lab.restart("stock")
    lab.wait_ready("stock")
    expect_available(lab, "teapot", True, "stock had restarted, and ")
    with lab.fault("reset_peer", timeout=0, from_="orders", to="stock"):
        expect_unavailable(lab, "the connection to stock was reset", BROKEN)
    with lab.fault("limit_data", bytes=20, direction="downstream", from_="orders", to="stock"):
        expect_unavailable(lab, "the connection closed in the middle of stock's response", BROKEN)
    with lab.fault("limit_data", bytes=135, direction="downstream", from_="orders", to="stock"):
        expect_unavailable(lab, "the connection closed in the middle of the body", BROKEN)
    with lab.fault("partition", from_="orders", to="stock"):
        expect_unavailable(lab, "no attempt to connect to stock was answered", SILENT, is_silent=True)
    lab.hint(RECOVER)
    expect_available(lab, "teapot", True, "the network had been repaired, and ")
    with lab.fault("hang", to="stock"):
        expect_unavailable(lab, "stock did not respond", SILENT, is_silent=True)
    lab.hint(RECOVER)
    expect_available(lab, "teapot", True, "stock had recovered, and ")
    expect_no_leak(lab)


def expect_available(lab, item, available, when):
    response = lab.get(f"{PRODUCTS}/{item}")
    if response.status == 500 and "closed" in lab.logs("orders"):
        lab.hint(
            "The client has been closed, so it cannot send any more requests. `async with` closes it at the end of "
            "the block, so that block belongs in the lifespan."
        )
    elif response.status == 404 and not available:
        lab.hint("The shop sells this item, but has none left. Return a 200 with `available` set to `False`.")
    expected = {"item": item, "available": available}
    good = response.status == 200 and response.json() == expected
    assert good, f"{when}GET /products/{item} got {response.summary}, expected {expected}"


def expect_unavailable(lab, when, hint=None, is_silent=False):
    response = lab.get(f"{PRODUCTS}/teapot")
    if hint and not response.ok:
        lab.hint(hint)
    elif response.ok:
        lab.hint(NO_GUESS)
    elif response.status == 404:
        lab.hint("A 404 says that the shop does not sell this item. Return it only if stock returns exactly 404.")
    elif response.status == 500:
        lab.hint("A 500 suggests a bug in orders itself. Here a dependency has failed: catch that, and return a 503.")
    good = response.status in ((502, 503, 504) if is_silent else (502, 503))
    assert good, f"{when}, and GET /products/teapot got {response.summary}, expected 503"
    assert response.elapsed <= 6, (
        f"{when}, and GET /products/teapot took {response.elapsed:.1f} s, expected at most 6 s"
    )


def expect_no_leak(lab):
    lab.hint("Write your own error message. The exception's text and stock's response belong in the log, if anywhere.")
    bodies = ("fault filter abort", STOCKS_ERROR, "there is no elephant in the warehouse")
    exceptions = ("All connection attempts failed", "Server disconnected", "peer closed connection", "Expecting value")
    lab.assert_no_leak(*bodies, *exceptions, "stock:8002")


def stock_returns(lab, status, json=None):
    return lab.fault("http_abort", httpStatus=status, json=json, from_="orders", to="stock")


def connections(lab):
    return lab.events("net.established", from_="orders", to="stock")
