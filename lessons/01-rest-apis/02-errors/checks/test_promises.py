"""What must hold in every check."""

import json

import pytest
from test_errors import CHECK_FIRST, PRICES, STOCK, has_number, message_of

AT_START = {
    "o-1": {"id": "o-1", "item": "teapot", "quantity": 1, "total": 45},
    "o-2": {"id": "o-2", "item": "cup", "quantity": 4, "total": 48},
}


@pytest.mark.promise
@pytest.mark.hint("A 500 means that your code raised an exception. The traceback is in the logs.")
def never_fails(history):
    """No request causes a server error"""
    for request in history.requests():
        assert not request.is_uncertain, f"{outcome(request)}, expected a success or a 4xx"


# These checks can pass before the service compares an order with the stock.
@pytest.mark.promise(except_in=["test_quantities", "test_misspelled_fields", "test_unknown_item"])
@pytest.mark.hint(f"Use the statuses and messages that you agreed with Ben. {CHECK_FIRST}")
def follows_the_table(history):
    """Every request gets the agreed response, and only an accepted order changes anything"""
    history.assert_consistent(shop, (STOCK, AT_START), history.requests("GET|POST /orders", "GET /orders/{id}"))


def shop(state, request):
    stock, orders = state
    match request.method, request.segments[1:]:
        case "POST", []:
            place(stock, orders, request)
        case "GET", []:
            found = request.json().get("orders", [])
            assert len(found) == len(orders) and all(map(contains, found, orders.values())), (
                f"{outcome(request)}, expected {', '.join(orders)}, as they were placed"
            )
        case "GET", [order] if order in orders:
            expect_fields(request, orders[order])
        case "GET", [order]:
            expect_status(request, f"there was no order {order}", 404)
            assert order in message_of(request), f"{outcome(request)}, expected it to name the order"


def place(stock, orders, post):
    new = post.request_json
    if not isinstance(new, dict):
        return expect_status(post, "the body was not a JSON object", 422, *range(400, 500))
    if post.ok:
        # A shop may forgive the spelling.
        new = new | {"item": str(new.get("item")).strip().lower()}
    if not is_valid(new):
        return expect_status(post, "the order was invalid", 422)
    item, quantity = new["item"], new.get("quantity", 1)
    left = stock[item]
    expect_status(post, f"the stock of {item}s was {left}", 409 if quantity > left else 201)
    if post.ok:
        stock[item] -= quantity
        order = new_id(post, orders)
        orders[order] = {"id": order, "item": item, "quantity": quantity, "total": PRICES[item] * quantity}
        expect_fields(post, orders[order])
    # "Sold out" needs no number.
    elif left:
        assert has_number(post, left), f"{outcome(post)}, expected it to say that the stock is {left}"


def is_valid(new):
    if not isinstance(new, dict) or not new.keys() <= {"item", "quantity"}:
        return False
    quantity = new.get("quantity", 1)
    return str(new.get("item")) in PRICES and isinstance(quantity, int) and quantity >= 1


def new_id(post, taken):
    found = post.json().get("id")
    assert isinstance(found, str) and found not in taken, f"{outcome(post)}, expected a new ID"
    return found


def expect_status(request, reason, *statuses):
    assert request.status in statuses, f"{reason}, and {outcome(request)}, expected {statuses[0]}"


def expect_fields(request, expected):
    assert contains(request.json(), expected), f"{outcome(request)}, expected {json.dumps(expected)} in it"


def contains(found, expected):
    return isinstance(found, dict) and expected.items() <= found.items()


def outcome(request):
    body = f" with {request.request_text[:200]}" if request.request_text else ""
    return f"{request}{body} got {request.summary}"
