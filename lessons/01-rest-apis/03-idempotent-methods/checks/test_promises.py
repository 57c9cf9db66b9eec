"""What must hold in every check, and the traffic that tries to break it."""

import json
from urllib.parse import quote

import pytest
from test_repeated_requests import GONE, ORDERS, PRICES, SHOP, STOCK

AT_START = {
    "o-1": {"id": "o-1", "item": "teapot", "quantity": 1, "total": 45},
    "o-2": {"id": "o-2", "item": "cup", "quantity": 4, "total": 48},
}
# The app never changes an order's item.
ITEMS = {"b-1": "teapot", "B-1": "teapot", "7 é": "kettle"}


@pytest.mark.promise
@pytest.mark.hint("A 500 means that your code raised an exception. The traceback is in the logs.")
def never_fails(history):
    """No request causes a server error"""
    for request in history.requests():
        assert not request.is_uncertain, f"{outcome(request)}, expected a success or a 4xx"


@pytest.mark.promise
@pytest.mark.hint(
    "Decide from ORDERS alone whether an order exists. Call `take` with the difference before you call `save`, and "
    "put a cancelled order's items back once."
)
def stock_matches_the_orders(history):
    """Every response fits the orders and the stock, however often they have changed"""
    history.assert_consistent(shop, (STOCK, AT_START), history.requests("/stock", "/orders", "/orders/{id}"))


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def put(turn, quantities):
        order = turn.choice(ITEMS)
        return "PUT", f"{ORDERS}/{quote(order)}", {"item": ITEMS[order], "quantity": turn.choice(quantities)}

    def some_order(turn):
        return f"{ORDERS}/{quote(turn.choice([*ITEMS, *ITEMS, 'o-1', 'o-3']))}"

    traffic.route(lambda turn: put(turn, [1, 2, 3]))
    traffic.route(lambda turn: put(turn, [0, 1, 4, 5, 6, 10, 10**9]))
    traffic.route(lambda turn: ("POST", ORDERS, {"item": turn.choice(["cup", "cup", "kettle", "tray"])}))
    traffic.route(lambda turn: ("DELETE", some_order(turn)))
    traffic.route(lambda turn: ("GET", some_order(turn)))
    traffic.route("GET", ORDERS)
    traffic.route("GET", f"{SHOP}/stock")
    send_in_turn(traffic, *life_of("b-2", "kettle"), ("PUT", f"{ORDERS}/o-2", {"item": "cup", "quantity": 44}))
    # A varied request would change an order's item.
    traffic.run(rounds=10, vary=False)


def life_of(order, item):
    """Cancelled too early, changed back and forth while the item is sold out, and then cancelled and placed again."""
    url = f"{ORDERS}/{order}"
    cancel, show, one = ("DELETE", url), ("GET", url), ("PUT", url, {"item": item})
    everything, too_many = (("PUT", url, {"item": item, "quantity": STOCK[item] + more}) for more in (0, 1))
    return show, cancel, everything, too_many, one, show, everything, cancel, too_many, cancel, everything, cancel


def send_in_turn(traffic, *requests):
    """Adds a scenario with exactly this sequence, which a random order would seldom produce."""
    traffic.crowd(1, routes=[one if callable(one) else lambda _turn, one=one: one for one in requests])


def shop(state, request):
    stock, orders = state
    match request.method, request.segments:
        case "POST", ["orders"]:
            place(stock, orders, request, None)
        case "PUT", ["orders", order]:
            place(stock, orders, request, order)
        case "DELETE", ["orders", order] if order in orders:
            expect_status(request, f"{order} existed", 204)
            cancelled = orders.pop(order)
            stock[cancelled["item"]] += cancelled["quantity"]
        case "DELETE", ["orders", order]:
            expect_status(request, f"there was no order {order}", 204, *GONE)
        case "GET", ["orders", order] if order in orders:
            expect_fields(request, orders[order])
        case "GET", ["orders", order] if not is_marked(request.text):
            expect_status(request, f"there was no order {order}", *GONE)
        case "GET", ["orders"]:
            expect_list(request, orders)
        case "GET", ["stock"]:
            expect_fields(request, stock)


def place(stock, orders, request, order):
    if not is_valid(new := request.request_json):
        return expect_status(request, "the order was invalid", 422)
    item, quantity = new["item"], new.get("quantity", 1)
    had = orders[order]["quantity"] if order in orders else 0
    reason = f"the stock of {item}s was {stock[item]}, the order {f'had {had}' if had else 'was new'}"
    if quantity - had > stock[item]:
        return expect_status(request, reason, 409)
    expect_status(request, reason, 200 if had else 201)
    stock[item] -= quantity - had
    order = order or new_id(request, orders)
    orders[order] = {"id": order, "item": item, "quantity": quantity, "total": PRICES[item] * quantity}
    expect_fields(request, orders[order])


def expect_list(get, orders):
    others = get.json()["orders"]
    for order in orders.values():
        same = [found for found in others if contains(found, order)]
        assert same, f"{outcome(get)}, expected {json.dumps(order)} in the list"
        others.remove(min(same, key=is_marked))
    for found in others:
        assert is_marked(found), f"{get} also lists {json.dumps(found)}, expected only the current orders"


def is_marked(order):
    """A cancelled order may be kept, if it is marked as such."""
    return "cancel" in str(order).lower()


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
