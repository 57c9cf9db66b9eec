"""What must hold in every check, and the traffic that tries to break it."""

from collections import defaultdict
from urllib.parse import quote

import pytest
from test_orders import COPY, ERRORS, HIDDEN, ORDERS, SHAPE, read

IDS = ["7", "007", "a+b", "thé", "orders", " b-1"]
ITEMS = ["", " ", "0", "1.50", "null", 'a"\\\n', "🫖", "cup " * 3000]


@pytest.mark.promise
@pytest.mark.hint(f"{SHAPE} {COPY}")
def returns_the_latest_version(history):
    """Every environment returns the latest version of an order"""

    def model(order, request):
        if request.method == "PUT":
            order.update(id=request.segments[1], item=request.request_json["item"])
        if not request.is_uncertain:
            is_right = request.status == 200 and read(request) == order if order else request.status == 404
            assert is_right, f"{request} got {request.summary}, expected {str(order or 404)[:200]}"

    by_id = defaultdict(list)
    for request in history.requests("GET|PUT /orders/{id}"):
        if request.method == "GET" or is_valid(request.request_json):
            by_id[request.segments[1]].append(request)
    for requests in by_id.values():
        history.assert_consistent(model, {}, requests)


@pytest.mark.promise
@pytest.mark.hint(ERRORS)
def rejects_invalid_bodies(history):
    """An invalid body gets a 422"""
    for put in history.requests("PUT /orders/{id}"):
        if not is_valid(put.request_json) and not put.faults():
            assert put.status == 422, f"{put} with `{put.request_text}` got {put.summary}, expected 422"


@pytest.mark.promise
@pytest.mark.hint(f"Any string is a valid ID or item. {HIDDEN}")
def fails_only_with_the_table(history):
    """A request gets a 5xx only while DynamoDB is failing, and it reveals nothing"""
    for request in history.requests(to="orders"):
        assert request.status < 500 or request.faults(), (
            f"DynamoDB was healthy, and {request} got {request.summary}, expected no 5xx"
        )
    history.assert_no_leak("when calling the", "endpoint URL")


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def store(turn):
        url = f"{ORDERS}/{quote(IDS[turn.number % len(IDS)], safe='+')}"
        return "PUT", url, {"item": ITEMS[turn.number % len(ITEMS)]}

    def known(turn):
        return turn.choice([put.url for put in turn.history.requests("PUT /orders/{id}")][-3:] or [f"{ORDERS}/7"])

    traffic.route(store)
    traffic.route(lambda turn: ("PUT", known(turn), turn.choice([{"item": True}, {"item": {}}, {"Item": "cup"}])))
    traffic.route(lambda turn: ("GET", f"{known(turn)}?id=b-2"))
    traffic.run(rounds=7)


def is_valid(body):
    return isinstance(body, dict) and isinstance(body.get("item"), str)
