"""What customers see on the page of a product. Each department takes 0.3 s."""

import pytest

PAGE = "http://orders:8001/products/teapot"
WHOLE = {"item": "teapot", "price": 45, "pieces": 3, "reviews": ["Does not drip."]}
DEPARTMENTS = ("prices", "stock", "reviews")


@pytest.mark.points(2)
@pytest.mark.hint("Put the results of all three tasks into the response, after the block of the group has ended.")
def test_page(lab):
    """The page shows everything, and asks each department once"""
    response = lab.get(PAGE)
    if "InvalidStateError" in "".join(lab.logs("orders")):
        lab.hint("`result()` fails if the task has not ended. Within the block, the tasks are still running. After it, all of them have ended.")
    assert response.status == 200 and response.json() == WHOLE, f"GET /products/teapot got {described(response)}, expected {WHOLE}"
    for department in DEPARTMENTS:
        asked = len(lab.events("http.request", from_="orders", to=department))
        assert asked == 1, f"somebody looked at one teapot, and orders asked {department} {asked} times, expected once"


@pytest.mark.points(4)
@pytest.mark.hint("Create all three tasks first, and only then wait. The end of the group's block waits for all of them.")
def test_at_once(lab):
    """The page takes as long as the slowest department, not as all together"""
    response = lab.get(PAGE)
    took = response.elapsed
    if response.ok and took > 0.5:
        lab.hint("`await` waits. If it stands before the next `create_task`, the next department is asked only then.")
    assert response.ok and took < 0.5, f"each department takes 0.3 s, and the page took {took:.1f} s ({response.status}), expected 0.3 s"


@pytest.mark.points(4)
@pytest.mark.hint("A page without reviews is better than no page. Catch `httpx2.HTTPError` in the task that asks for the reviews, and return an empty list.")
def test_no_reviews(lab):
    """Without the reviews, the rest of the page is shown"""
    expected = {**WHOLE, "reviews": []}
    for what, fault, parameters in (
        ("had errors", "http_abort", {"httpStatus": 500}),
        ("did not respond", "down", {}),
        ("broke the connection", "reset_peer", {"timeout": 0}),
        ("did not respond in time", "timeout", {"timeout": 0}),
    ):
        with lab.fault(fault, **parameters, from_="orders", to="reviews"):
            response = lab.get(PAGE)
        good = response.status == 200 and response.json() == expected
        assert good, f"reviews {what}, and GET /products/teapot got {described(response)}, expected {expected}"
    back = lab.get(PAGE)
    assert back.ok and back.json() == WHOLE, f"reviews had recovered, and GET /products/teapot got {described(back)}, expected {WHOLE}"


@pytest.mark.points(3)
@pytest.mark.hint("Nobody can buy anything without its price. If prices or stock fail, return a 503.")
def test_no_price(lab):
    """Without the price or the stock, there is no page"""
    for department in ("prices", "stock"):
        with lab.fault("down", from_="orders", to=department):
            response = lab.get(PAGE)
        if response.status == 500:
            lab.hint(
                "The group raises an `ExceptionGroup`, because several tasks may fail. `except*`, with a star, looks into it. "
                "Raise your `HTTPException` there. If a task raises it, the group wraps it, too, and FastAPI returns a 500."
            )
        assert response.status in (502, 503, 504), f"{department} did not respond, and GET /products/teapot got {described(response)}, expected 503"
    with lab.fault("http_abort", httpStatus=500, from_="orders", to="prices"):
        response = lab.get(PAGE)
    lab.hint("For an error response, `ask` raises an `httpx2.HTTPStatusError`. Catch `httpx2.HTTPError`, which covers that, too.")
    assert response.status in (502, 503, 504), f"prices had errors, and GET /products/teapot got {described(response)}, expected 503"
    with lab.fault("timeout", timeout=0, from_="orders", to="prices"):
        response = lab.get(PAGE)
    lab.hint("A call can fail in many ways, and a timeout is one of them. Keep the timeout of the client, and catch `httpx2.HTTPError`, which covers them all.")
    assert response.status in (502, 503, 504), f"prices did not respond in time, and GET /products/teapot got {described(response)}, expected 503"


@pytest.mark.points(4)
@pytest.mark.hint("Without a price, there is no page: first return a 503 if prices fails.")
def test_nothing_goes_on(lab):
    """If one department fails, orders stops asking the others"""
    for broken, slow in (("prices", "stock"), ("stock", "prices"), ("prices", "reviews")):
        start = lab.now
        with lab.fault("latency", latency=2000, from_="orders", to=slow), lab.fault("http_abort", httpStatus=500, from_="orders", to=broken):
            response = lab.get(PAGE)
            assert response.status in (502, 503, 504), f"{broken} had errors, and GET /products/teapot got {described(response)}, expected 503"
            lab.hint("Do not wait for the other calls once one has failed. A `TaskGroup` notices a failure at once, whichever task it is in, and cancels the others.")
            assert response.elapsed < 1, f"{broken} had errors at once, and the customer waited {response.elapsed:.1f} s for {slow}, whose response no longer matters"
            lab.sleep(10)
        lab.hint(
            "`asyncio.gather` raises the first exception, but lets the other calls run to their end. "
            "A `TaskGroup` cancels them, and waits until they have stopped."
        )
        if slow == "reviews":
            lab.hint("Without a page, nobody needs the reviews. A group only cancels its own tasks, so create this one with `group.create_task`, too.")
        asked = {event.exchange for event in lab.events("http.request", from_="orders", to=slow, since=start)}
        answered = {event.exchange for event in lab.events("http.response")} & asked
        assert not answered, f"{broken} had errors, and the customer had long got a 503. But orders went on waiting for {slow}"
        lab.hint("Without the stock, there is no page either: return a 503 if it fails.")


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
