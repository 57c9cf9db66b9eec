"""What must hold in every check, and the traffic that tries to break it."""

import json

import pytest
from test_product_page import DEPARTMENTS, PRODUCTS, THEIR_ERROR, is_page

ITEMS = ("teapot", "cup", "kettle")
PAGES = "GET /products/{item}"
# The body of an injected response that has no `json`.
NOT_JSON = "fault filter abort"
UNUSUAL = [
    ("prices", 200, '{"price": 0}'),
    ("stock", 500, '{"pieces": 9}'),
    ("reviews", 500, '{"reviews": ["Out of date."]}'),
    ("reviews", 200, json.dumps({"reviews": ["Très bien.", "", "Fine."] * 200})),
]


@pytest.mark.promise
@pytest.mark.hint("Give every page its own three calls. Do not retry them, or share them between requests.")
def asks_each_department_once(history):
    """A page asks each department once, about its own item"""
    for page in history.requests(PAGES):
        for department in DEPARTMENTS:
            asked = [call.segments[-1] for call in page.calls if call.to == department]
            is_excused = not asked and page.faults(before=6)
            assert asked == page.segments[1:] or is_excused, (
                f"for {page}, orders asked {department} about {asked}, expected one call about {page.segments[1]}"
            )


@pytest.mark.promise
@pytest.mark.hint(
    "Build each page from its own results, in local variables. A call has failed if it raises an `httpx2.HTTPError`: "
    "a price of 0 is not a failure, and the body of an error is not data."
)
def shows_what_the_departments_said(history):
    """A page shows the results of its own calls, or is a 503 if prices or stock has failed"""
    for page in history.requests(PAGES):
        if not page.status:
            continue
        said = {call.to: call.json() for call in page.calls if call.ok and call.text != NOT_JSON}
        if "prices" in said and "stock" in said:
            expected = {"item": page.segments[1], **said["prices"], **said["stock"], "reviews": []}
            expected |= said.get("reviews", {})
            assert is_page(page, expected), f"{page} got {page.summary}, expected {expected}"
        else:
            assert page.faults(before=6), f"nothing was failing, and {page} got {page.summary}, expected the whole page"
            assert page.status in (502, 503, 504), (
                f"prices or stock had failed, and {page} got {page.summary}, expected 503"
            )


@pytest.mark.promise(except_in=["test_page"])
@pytest.mark.hint("Create all three tasks in one `TaskGroup`, with no lock around it, and keep the default timeout.")
def responds_in_time(history):
    """A page takes at most 0.5 s, or 6 s if a department is failing"""
    for page in history.requests(PAGES):
        limit = 6 if page.faults() else 0.5
        assert page.elapsed <= limit, f"{page} took {page.elapsed:.2f} s, expected at most {limit} s"


@pytest.mark.promise
@pytest.mark.hint("Write your own error message. The exception's text belongs in the log, if anywhere.")
def reveals_nothing(history):
    """No response reveals internal details"""
    history.assert_no_leak(THEIR_ERROR, NOT_JSON, ":8002")


@pytest.mark.promise
@pytest.mark.hint("Let the error of a required call leave its task, so that the group cancels the others.")
def gives_up_promptly(history):
    """Once prices or stock has returned an error, orders responds within 1 s"""
    for page in history.requests(PAGES):
        for call in page.calls:
            if call.to != "reviews" and call.status and not call.ok:
                delay = page.ended - call.ended
                assert delay <= 1, f"{page} ended {delay:.2f} s after {call.to} had failed, expected at most 1 s"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    show = traffic.route(lambda turn: ("GET", f"{PRODUCTS}/{ITEMS[turn.number % 3]}"))
    health = traffic.route("GET", "http://orders:8001/health")
    traffic.crowd(10, routes=[show])
    traffic.trouble("each department sent an unusual response", respond_unusually, routes=[health])
    traffic.run(rounds=1)


def respond_unusually(lab):
    for department, status, body in UNUSUAL:
        with lab.fault("http_abort", httpStatus=status, json=body, from_="orders", to=department):
            lab.get(f"{PRODUCTS}/kettle")
    yield
