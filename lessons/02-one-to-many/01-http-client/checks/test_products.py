"""What customers see, and how orders talks to stock. Each check starts with 3 teapots, 40 cups and no kettle."""

import pytest

PRODUCTS = "http://orders:8001/products"
TRANSLATE = (
    "If the stock responds with an error, or does not respond, return a 503: \"I cannot tell right now.\" "
    "`response.raise_for_status()` raises an HTTPStatusError, which is a `httpx2.HTTPError`, like a connection that fails."
)


@pytest.mark.points(2)
@pytest.mark.hint("Ask the stock for each request, because other customers buy, too.")
def test_products(lab):
    """Customers see what can be ordered now"""
    for item, available in (("teapot", True), ("cup", True), ("kettle", False)):
        expect_available(lab, item, available, "")
    for _ in range(3):
        lab.post("http://stock:8002/items/teapot/sold")
    expect_available(lab, "teapot", False, "the last teapot has been sold, and ")


@pytest.mark.points(4)
@pytest.mark.hint(
    "Create the `httpx2.AsyncClient` once, outside of the function, and let all requests use it. "
    "It keeps its connections open only as long as it is not closed."
)
def test_connections(lab):
    """Requests to the stock share their connections"""
    for _ in range(20):
        expect_available(lab, "teapot", True, "")
    made = len(connections(lab))
    assert made <= 2, f"20 customers came one after the other, and orders opened {made} connections to stock, expected 1"
    with lab.fault("latency", latency=100, from_="orders", to="stock"):
        responses = lab.burst(f"{PRODUCTS}/cup", times=5)
    failed = [response for response in responses if not response.ok]
    assert not failed, f"5 customers came at once, and one of them got {described(failed[0])}, expected 200"
    lab.hint("The customers had to wait for each other. Use an `httpx2.AsyncClient`, and `await` its response. Then orders can serve others while it waits. Let the client open several connections, because each carries one request at a time.")
    slowest = max(response.elapsed for response in responses)
    assert slowest <= 0.7, f"stock was far away, 5 customers came at once, and the last one waited {slowest:.1f} s, expected about 0.4 s"


@pytest.mark.points(3)
@pytest.mark.hint("Look at `response.status_code`. If it is 404, the shop does not sell this item, so return a 404, too.")
def test_unknown_item(lab):
    """An item that the shop does not sell gets a 404"""
    response = lab.get(f"{PRODUCTS}/elephant")
    if response.status in (502, 503):
        lab.hint(
            "Look at `response.status_code` before you call `raise_for_status()`, and return a 404 if it is 404. "
            "Catch only `httpx2.HTTPError`: `except Exception` also catches your own `HTTPException`."
        )
    assert response.status == 404, f"the shop does not sell elephants, and GET /products/elephant got {described(response)}, expected 404"


@pytest.mark.points(4)
@pytest.mark.hint(TRANSLATE)
def test_stock_has_errors(lab):
    """If the stock has errors, customers are told to come back"""
    for status in (500, 503, 429):
        with lab.fault("http_abort", httpStatus=status, from_="orders", to="stock"):
            expect_unavailable(lab, f"stock responded with {status}")
    expect_available(lab, "teapot", True, "stock has recovered, and ")


@pytest.mark.points(4)
@pytest.mark.hint(TRANSLATE)
def test_no_stock(lab):
    """If the stock is gone, customers are told to come back, and everything works once it has returned"""
    expect_available(lab, "teapot", True, "")
    lab.crash("stock")
    expect_unavailable(lab, "stock had crashed")
    lab.restart("stock")
    lab.wait_ready("stock")
    expect_available(lab, "teapot", True, "stock has started again, and ")
    with lab.fault("reset_peer", timeout=0, from_="orders", to="stock"):
        hint = "A connection can also break after it was made. `httpx2.ConnectError` is only one of the errors: catch `httpx2.HTTPError`, which covers all of them."
        expect_unavailable(lab, "the connections to stock broke", hint)
    with lab.fault("hang", to="stock"):
        hint = "Stock can also stay silent. The client then raises a timeout after 5 s. Keep this limit, and catch `httpx2.HTTPError`, which covers timeouts, too."
        expect_unavailable(lab, "stock did not respond", hint)


def expect_available(lab, item, available, when):
    response = lab.get(f"{PRODUCTS}/{item}")
    if response.status == 500 and "closed" in "".join(lab.logs("orders")):
        lab.hint("The client has been closed, so it cannot send any more. `async with` closes it at the end of its block: use that for the lifetime of the whole app, or not at all.")
    elif response.status == 404 and not available:
        lab.hint("The shop sells this item, but none is left. Return a 200, with `available` set to `False`. Return a 404 only if stock does.")
    good = response.status == 200 and response.json() == {"item": item, "available": available}
    expected = {"item": item, "available": available}
    assert good, f"{when}GET /products/{item} got {described(response)}, expected {expected}"


def expect_unavailable(lab, when, hint=None):
    response = lab.get(f"{PRODUCTS}/teapot")
    if hint:
        lab.hint(hint)
    elif response.ok:
        lab.hint("Nobody knows how many teapots are left. Do not guess: a customer who reads \"sold out\" buys somewhere else.")
    elif response.status == 404:
        lab.hint("404 means that the shop does not sell this item. It does, but nobody knows how many are left.")
    elif response.status == 500:
        lab.hint("500 means that orders itself has a bug. Here another service has failed: catch that, and return a 503.")
    good = response.status in (502, 503, 504)
    assert good, f"{when}, and GET /products/teapot got {described(response)}, expected 503"


def connections(lab):
    return lab.events("net.established", from_="orders", to="stock")


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
