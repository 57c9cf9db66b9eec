"""What customers see on a product page. Each department takes 0.3 s to respond."""

import json

import pytest

PRODUCTS = "http://orders:8001/products"
PAGE = f"{PRODUCTS}/teapot"
WHOLE = {"item": "teapot", "price": 45, "pieces": 3, "reviews": ["Does not drip."]}
OTHERS = [
    {"item": "cup", "price": 12, "pieces": 40, "reviews": []},
    {"item": "kettle", "price": 60, "pieces": 0, "reviews": ["Loud."]},
]
THEIR_ERROR = "price list 7 is locked"
DEPARTMENTS = ("prices", "stock", "reviews")
WAYS = ["refused", "reset", 404, 429, 500, 503, "silent"]
RARE_STATUSES = (400, 401, 402, 403, 405, 409, 410, 422, 501, 507)

OPTIONAL = (
    "A page without reviews is better than no page. Catch `httpx2.HTTPError` and `ValueError` inside the task that "
    "asks for the reviews, return an empty list, and keep the client's default timeout."
)
REQUIRED = "A page without a price or a stock level is useless. Return a 503 if either call fails."
GROUP = (
    "A task group raises an `ExceptionGroup`, because several tasks may fail. Catch it with `except*` around the "
    "whole block, and raise your `HTTPException` there. If a task raises it, the group wraps that too, and FastAPI "
    "returns a 500."
)
EVERY_WAY = (
    "A call can fail in many ways: an error status, a broken connection, a timeout. Catch `httpx2.HTTPError`, which "
    "covers them all, and keep the client's default timeout."
)


@pytest.mark.points(2)
@pytest.mark.hint("Ask each department once per request, and build the page from all three results after the block.")
def test_page(lab, draw):
    """The page is complete, and each department is asked once"""
    for page in (WHOLE, *OTHERS, WHOLE):
        since, path = lab.now, f"/products/{page['item']}"
        response = lab.get(f"{PRODUCTS}/{page['item']}")
        if "InvalidStateError" in lab.logs("orders"):
            lab.hint("`result()` fails until the task has finished. Call it after the block, not inside it.")
        assert is_page(response, page), f"GET {path} got {response.summary}, expected {page}"
        for department in DEPARTMENTS:
            asked = len(lab.events("http.request", from_="orders", to=department, since=since))
            assert asked == 1, f"for one GET {path}, orders asked {department} {asked} times, expected once"

    page = {**new_product(draw), "reviews": [f"{draw.name()} likes it." for _ in range(draw.integer(1, 3))]}
    with returns(lab, "prices", page, "price"), returns(lab, "stock", page, "pieces"):
        with returns(lab, "reviews", page, "reviews"):
            response = lab.get(f"{PRODUCTS}/{page['item']}")
    assert is_page(response, page), (
        f"the departments had a new product, and GET /products/{page['item']} got {response.summary}, expected {page}"
    )


@pytest.mark.points(4)
@pytest.mark.hint("Create all three tasks before you wait for any. The end of the block waits for all of them.")
def test_at_once(lab):
    """The page takes only as long as the slowest department"""
    response = lab.get(PAGE)
    if response.ok and response.elapsed > 0.5:
        lab.hint("`await` waits. If it comes before the next `create_task`, that call cannot start until it is over.")
    if not response.ok:
        lab.hint("First make the check of the complete page pass.")
    assert response.ok and response.elapsed < 0.5, (
        f"each department takes 0.3 s, and the page took {response.elapsed:.1f} s ({response.status}), expected 0.3 s"
    )
    since = lab.now
    slowest = max(lab.burst(PAGE, times=10), key=lambda one: (not is_page(one, WHOLE), one.elapsed))
    lab.hint(
        "Customers had to wait for each other. Await the shared AsyncClient, with no lock or limit around it.",
        when=slowest.elapsed >= 0.5,
    )
    assert is_page(slowest, WHOLE) and slowest.elapsed < 0.5, (
        f"ten customers came at once, and one got {slowest.status} after {slowest.elapsed:.1f} s, "
        "expected the complete page within 0.5 s"
    )
    lab.hint("Every page needs its own calls. Do not share tasks or results between requests.")
    asked = len(lab.events("http.request", from_="orders", since=since))
    assert asked == 30, f"ten customers came at once, and orders made {asked} calls, expected 30"
    lab.hint("Wait for all three tasks, and keep their results in local variables, because requests overlap.")
    for slow, other in zip(DEPARTMENTS, ("stock", "reviews", "prices")):
        # Part of the kettle's page arrives while the teapot's page is half complete.
        with delayed(lab, slow, "teapot", 600), delayed(lab, other, "kettle", 200):
            lab.get(f"{PRODUCTS}/kettle", timeout=0.05)
            response = lab.get(PAGE)
        assert is_page(response, WHOLE), (
            f"{slow} took 0.9 s while another customer was viewing a kettle, and GET /products/teapot got "
            f"{response.summary}, expected {WHOLE}"
        )


@pytest.mark.points(4)
@pytest.mark.hint(OPTIONAL)
def test_no_reviews(lab, draw):
    """If reviews fails, the rest of the page is still shown"""
    for failure in lab.every_failure("orders", to="reviews", ways=[draw.choice(RARE_STATUSES), *WAYS, "garbage"]):
        since = lab.now
        with failure:
            response = lab.get(PAGE)
        expected = {**WHOLE, "reviews": []} if failure.to else WHOLE
        assert is_page(response, expected), f"GET /products/teapot got {response.summary}, expected {expected}"
        expect_in_time(response)
        expect_clean_end(lab, failure, since)
        lab.hint(OPTIONAL)
    expected = {**new_product(draw), "reviews": []}
    item = expected["item"]
    with returns(lab, "prices", expected, "price"), returns(lab, "stock", expected, "pieces"), cut_short(lab, "reviews"):
        response = lab.get(f"{PRODUCTS}/{item}")
    lab.hint(EVERY_WAY)
    assert is_page(response, expected), (
        f"reviews closed the connection early, and GET /products/{item} got {response.summary}, expected {expected}"
    )


@pytest.mark.points(3)
@pytest.mark.hint(REQUIRED)
def test_no_price(lab, draw):
    """If prices or stock fails, the customer gets a 503"""
    for failure in lab.every_failure("orders", to=["prices", "stock"], ways=WAYS):
        since = lab.now
        with failure:
            response = lab.get(PAGE)
        if failure.to:
            lab.hint(REQUIRED if response.ok else GROUP if failure.way == "refused" else EVERY_WAY)
            good = response.status in ((502, 503, 504) if failure.way == "silent" else (502, 503))
            assert good, f"GET /products/teapot got {response.summary}, expected 503"
            expect_in_time(response)
            expect_clean_end(lab, failure, since)
    lab.hint(GROUP)
    for other in ("stock", "reviews"):
        with lab.fault("down", from_="orders", to="prices"), lab.fault("down", from_="orders", to=other):
            expect_unavailable(lab, f"prices and {other} were both down")
    lab.hint(EVERY_WAY)
    with cut_short(lab, "stock"):
        expect_unavailable(lab, "stock closed the connection early")
    status = draw.choice(RARE_STATUSES)
    with lab.fault("http_abort", httpStatus=status, json=f'{{"detail": "{THEIR_ERROR}"}}', from_="orders", to="prices"):
        expect_unavailable(lab, f"prices returned {status}")
    lab.hint("Write your own error message. The exception's text belongs in the log, if anywhere.")
    exceptions = ("All connection attempts failed", "unhandled errors in a TaskGroup", "Server disconnected")
    lab.assert_no_leak("fault filter abort", THEIR_ERROR, ":8002", *exceptions)
    expect_recovery(lab)


@pytest.mark.points(4)
def test_nothing_goes_on(lab):
    """If prices or stock fails, orders cancels the other calls"""
    for broken, slow in (("prices", "stock"), ("stock", "prices"), ("prices", "reviews"), ("stock", "reviews")):
        start = lab.now
        lab.hint(REQUIRED)
        with (
            lab.fault("latency", latency=2000, from_="orders", to=slow),
            lab.fault("http_abort", httpStatus=500, from_="orders", to=broken),
        ):
            response = lab.get(PAGE)
            assert response.status in (502, 503, 504), (
                f"{broken} returned 500, and GET /products/teapot got {response.summary}, expected 503"
            )
            lab.hint(
                "Do not wait for the other calls once one has failed. A `TaskGroup` notices a failure in any of its "
                "tasks immediately, and cancels the rest."
            )
            assert response.elapsed < 1, (
                f"{broken} failed immediately, but the customer waited {response.elapsed:.1f} s for {slow}, "
                "expected a 503 within 1 s"
            )
            lab.sleep(10)
        lab.hint(
            "`asyncio.gather` raises the first exception, but leaves the other calls running. "
            "A `TaskGroup` cancels them, and waits until they have stopped."
        )
        if slow == "reviews":
            lab.hint("A group cancels only its own tasks, so create the task for reviews with `group.create_task` too.")
        expect_cancelled(lab, broken, [slow], start)

    # These calls would succeed within 1 s, so a short timeout cannot pass for cancellation.
    for broken, other in (("prices", "stock"), ("stock", "prices")):
        start = lab.now
        lab.hint(REQUIRED)
        with delayed(lab, other, "teapot", 600), delayed(lab, "reviews", "teapot", 600):
            with lab.fault("down", from_="orders", to=broken):
                expect_unavailable(lab, f"{broken} was down")
            lab.sleep(2)
        lab.hint("Cancel all the remaining calls, whichever way the call has failed. A `TaskGroup` does that for you.")
        expect_cancelled(lab, broken, [other, "reviews"], start)

    lab.hint("Cancel only the calls of the page that has failed. Give each request its own task group.")
    with (
        delayed(lab, "prices", "kettle", 200),
        lab.fault("http_abort", httpStatus=500, path="/items/kettle", from_="orders", to="prices"),
    ):
        lab.get(f"{PRODUCTS}/kettle", timeout=0.05)
        response = lab.get(PAGE)
    assert is_page(response, WHOLE), (
        f"another customer's page failed, and GET /products/teapot got {response.summary}, expected {WHOLE}"
    )


def expect_cancelled(lab, broken, others, since):
    for other in others:
        asked = {event.exchange for event in lab.events("http.request", from_="orders", to=other, since=since)}
        answered = {event.exchange for event in lab.events("http.response", since=since)} & asked
        assert not answered, (
            f"{broken} failed and the customer got a 503, but orders kept waiting for {other}, "
            "expected it to cancel that call"
        )


def expect_clean_end(lab, failure, since):
    """After a round of failures, nothing has been retried, and the next page is complete."""
    if not failure.to:
        return
    lab.hint("Do not retry a failed call: each page asks each department once.")
    asked = len(lab.events("http.request", from_="orders", to=failure.to, since=since))
    assert asked <= 1, f"for one GET /products/teapot, orders asked {failure.to} {asked} times, expected once"
    if failure.way in ("refused", 503, "silent"):
        expect_recovery(lab)


def expect_unavailable(lab, when):
    response = lab.get(PAGE)
    assert response.status in (502, 503), f"{when}, and GET /products/teapot got {response.summary}, expected 503"


def new_product(draw):
    return {"item": draw.word(), "price": draw.integer(1, 999), "pieces": draw.integer(0, 999)}


def returns(lab, department, page, field):
    """Makes a department return one field of this page."""
    body = json.dumps({field: page[field]})
    return lab.fault("http_abort", httpStatus=200, json=body, path=f"/items/{page['item']}", from_="orders", to=department)


def cut_short(lab, department):
    return lab.fault("limit_data", bytes=20, direction="downstream", from_="orders", to=department)


def delayed(lab, department, item, milliseconds):
    return lab.fault("http_delay", fixedDelay=milliseconds, path=f"/items/{item}", from_="orders", to=department)


def expect_in_time(response):
    assert response.elapsed <= 6, f"GET /products/teapot took {response.elapsed:.1f} s, expected at most 6 s"


def expect_recovery(lab):
    lab.hint("One failure must not affect later pages. Keep the client open, and ask every department every time.")
    response = lab.get(PAGE)
    assert is_page(response, WHOLE), (
        f"every department had recovered, and GET /products/teapot got {response.summary}, expected {WHOLE}"
    )


def is_page(response, page):
    return response.status == 200 and response.json() == page
