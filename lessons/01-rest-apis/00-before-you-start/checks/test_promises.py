"""What must hold in every check, and the traffic that tries to break it."""

import json
from urllib.parse import quote

import pytest
from test_basics import INJECTION, PLACEHOLDER, PRICES, SHOP, TEA_ROOM, TEAS

SHELVES = {"north": {"cup": 30, "teapot": 2}, "south": {"cup": 50, "kettle": 3}}
COLUMNS = ("id", "customer", "item", "quantity")
ROWS = [(1, "Mia", "teapot", 2), (2, "Ben", "kettle", 1), (3, "Mia", "cup", 4), (4, TEA_ROOM, "cup", 20)]
CUSTOMERS = ["Mia", "Mia", "mia", "M%", 'Zoë "?" O\'Neil', INJECTION]


@pytest.mark.promise
@pytest.mark.hint("Return 404 for a name that is not in `TEAS`, 405 for any method but GET, and otherwise the tea.")
def serves_teas(history):
    """Every request for a tea gets the right status, and JSON"""
    for request in history.requests("/teas/{name}"):
        name, what = request.segments[1], f"{request} got {request.summary}"
        errors = [status for status, applies in ((404, name not in TEAS), (405, request.method != "GET")) if applies]
        if errors:
            assert request.status in errors and '"detail"' in request.text, (
                f"{what}, expected {errors[0]} with a `detail`"
            )
        else:
            expect_body(request, TEAS[name])
        assert request.status != 405 or request.headers.get("allow") == "GET", f"{what}, expected Allow: GET"
        kind = request.headers.get("content-type", "no Content-Type")
        assert kind.startswith("application/json"), f"{what} with {kind}, expected application/json"


@pytest.mark.promise
@pytest.mark.hint("Await `count` once for each warehouse, and keep the results in local variables.")
def counts_the_stock(history):
    """Both stock functions give the right result within 3 s"""
    for get in history.requests("GET /stock/{item}"):
        expect_body(get, {"total": sum(shelf.get(get.segments[1], 0) for shelf in SHELVES.values())})
    for get in history.requests("GET /warehouse"):
        item, quantity = get.query["item"], int(get.query["quantity"])
        enough = (name for name, shelf in SHELVES.items() if shelf.get(item, 0) >= quantity)
        expect_body(get, {"warehouse": next(enough, None)})
    history.assert_within(3, "GET /stock/{item}", "GET /warehouse")


# The bill can be written before `add_order`.
@pytest.mark.promise(except_in=["test_bill"])
@pytest.mark.hint(f"Compare names with `=`, and keep one row for each order or item. {PLACEHOLDER}")
def queries_match_the_tables(history):
    """The gifts, orders and bills have exactly the rows described"""
    requests = history.requests("/items/{name}", "/gifts", "/orders", "/bill")
    for request in requests:
        assert not request.is_uncertain, f"{request} got {request.summary}, expected a success"
    history.assert_consistent(shop, (PRICES, [dict(zip(COLUMNS, row)) for row in ROWS]), requests)


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    @traffic.route
    def place(turn):
        new = {"customer": turn.choice(CUSTOMERS), "item": turn.choice(["cup", "tray"])}
        return "POST", f"{SHOP}/orders", new | {"quantity": turn.choice([1, 4, 1000])}

    @traffic.route
    def set_price(turn):
        return "PUT", f"{SHOP}/items/{turn.choice([*PRICES, turn.word()])}", {"price": turn.near(2, 20)}

    traffic.route("GET", f"{SHOP}/gifts")
    traffic.route(lambda turn: ("GET", f"{SHOP}/orders?customer={quote(turn.choice(CUSTOMERS))}"))
    traffic.route(lambda turn: ("GET", f"{SHOP}/bill?customer={quote(turn.choice(CUSTOMERS))}"))
    traffic.route(lambda turn: ("GET", f"{SHOP}/stock/{turn.choice(PRICES)}"))
    traffic.route(lambda turn: ("GET", f"{SHOP}/warehouse?item={turn.choice(PRICES)}&quantity={turn.near(2, 3)}"))
    teas = [*TEAS, "sen", quote('"chai"')]
    traffic.route(lambda turn: (turn.choice(["GET", "GET", "PUT"]), f"{SHOP}/teas/{turn.choice(teas)}"))
    traffic.edges(place, "customer", kinds=["empty"])
    if limit := traffic.find_limit("orders/queries.py", above=2, most=200):
        traffic.crowd(1, routes=[fill_the_tables(limit + 1)])
    traffic.run(rounds=4)


def fill_the_tables(count):
    def route(turn):
        """a long series of gifts and orders"""
        for number in range(count):
            turn.lab.put(f"{SHOP}/items/gift{number}", json={"price": 5})
            turn.lab.post(f"{SHOP}/orders", json={"customer": "Ben", "item": "cup", "quantity": 1})
        for path in ("orders", "bill"):
            turn.lab.get(f"{SHOP}/{path}?customer=Ben")

    return route


def shop(tables, request):
    prices, orders = tables
    own = [order for order in orders if order["customer"] == request.query.get("customer")]
    match request.method, request.segments:
        case "PUT", ["items", name] if request.ok:
            prices[name] = request.request_json["price"]
        case "POST", ["orders"]:
            orders.append({"id": len(orders) + 1, **request.request_json})
            expect_body(request, {"id": len(orders)})
        case "GET", ["orders"]:
            expect_body(request, {"orders": own})
        case "GET", ["bill"]:
            lines = [{"item": one["item"], "total": prices[one["item"]] * one["quantity"]} for one in own]
            expect_body(request, {"lines": lines})
        case "GET", ["gifts"]:
            expect_gifts(request, prices)


def expect_gifts(get, prices):
    """Items with the same price may come in any order."""
    places = {gift.get("name"): place for place, gift in enumerate(get.json()["gifts"])}
    names = sorted(prices, key=lambda name: (prices[name], places.get(name, 0)))
    expect_body(get, {"gifts": [{"name": name, "price": prices[name]} for name in names if prices[name] <= 20]})


def expect_body(request, body):
    assert request.ok and request.json() == body, f"{request} got {request.summary}, expected {json.dumps(body)}"
