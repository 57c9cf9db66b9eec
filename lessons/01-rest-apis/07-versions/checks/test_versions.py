"""What customers see in both apps. Each check starts with the order o-1 for a teapot."""

import pytest

OLD, NEW, ORDERS = "http://old-app:8002", "http://new-app:8003", "http://orders:8001"
PRICES = {"teapot": "45.00", "cup": "12.50", "kettle": "59.90"}
OLD_FORM = 'The old app expects {"id": "o-1", "item": "teapot", "price": 45.0} at /orders/o-1. Give it a model of its own, and convert the cents to euros there.'


@pytest.mark.points(4)
@pytest.mark.hint(OLD_FORM)
def test_old_app(lab):
    """The old app shows orders as before"""
    for item, price in PRICES.items():
        order = place(lab, OLD, item)
        screen = lab.get(f"{OLD}/screens/{order}")
        expected = f"Order {order}: {item}, {price} EUR"
        explain(lab, lab.get(f"{ORDERS}/orders/{order}"))
        if screen.ok and screen.json() == f"Order {order}: {item}, {price[:-2]}00 EUR" != expected:
            lab.hint("The price has lost its cents. `1250 // 100` is 12, and `1250 / 100` is 12.5.")
        assert screen.status == 200 and screen.json() == expected, f"the old app shows {described(screen)}, expected {expected!r}"

    lab.hint("Both versions share the stored order, so do not change it. Calculate the euros only for the response.")
    again = lab.get(f"{OLD}/screens/{order}")
    assert again.text == screen.text, f"somebody opened {order} a second time, and the old app shows {described(again)}, expected {expected!r}"
    before = lab.get(f"{NEW}/screens/o-1")
    lab.get(f"{OLD}/screens/o-1")
    after = lab.get(f"{NEW}/screens/o-1")
    assert after.text == before.text, f"somebody opened o-1 in the old app, and now the new app shows {described(after)}, expected {described(before)}"

    lab.hint("Other teams may use the old version, too. So `POST /orders` keeps its `status_code=201`, and returns the order in the old form.")
    placed = lab.post(f"{ORDERS}/orders", json={"item": "cup"})
    good = placed.status == 201 and placed.json().get("price") == 12.5
    assert good, f"POST /orders for a cup got {described(placed)}, expected 201 and an order with the price 12.5"

    lab.hint("Use `find_order` in the old version, too. It returns a 404 if there is no such order.")
    unknown = lab.get(f"{ORDERS}/orders/o-999")
    assert unknown.status == 404, f"there is no order o-999, and GET /orders/o-999 got {described(unknown)}, expected 404"

    lab.hint("Call `add_order` first in the old version, too. It returns a 422 if the shop does not sell the item.")
    refused = lab.post(f"{ORDERS}/orders", json={"item": "elephant"})
    assert refused.status == 422, f"the shop does not sell elephants, and POST /orders for one got {described(refused)}, expected 422"

    lab.hint("Give the old request a model in which `item` is required. FastAPI then returns a 422 if it is missing.")
    empty = lab.post(f"{ORDERS}/orders", json={})
    assert empty.status == 422, f"POST /orders without an item got {described(empty)}, expected 422"


@pytest.mark.points(3)
@pytest.mark.hint("The old app sends only the item. So its version of the request needs a model without `phone`.")
def test_orders_without_a_phone(lab):
    """The old app orders without a phone number, the new app cannot"""
    place(lab, OLD, "cup")
    lab.hint("The courier needs the number. Only the old app may leave it out: in version 2, `phone` stays required.")
    refused = lab.post(f"{ORDERS}/v2/orders", json={"item": "cup"})
    assert refused.status == 422, f"POST /v2/orders without a phone number got {described(refused)}, expected 422"


@pytest.mark.points(4)
@pytest.mark.hint('The new app asks at /v2/orders, and expects the new form: "price": {"amount": 4500, "currency": "EUR"}.')
def test_new_app(lab):
    """The new app gets the new form"""
    for item, price in PRICES.items():
        order = place(lab, NEW, item, phone="555-0100")
        screen = lab.get(f"{NEW}/screens/{order}")
        expected = f"Order {order}: {item}, {price} EUR"
        assert screen.status == 200 and screen.json() == expected, f"the new app shows {described(screen)}, expected {expected!r}"

    lab.hint("Change only the path when you move the endpoint. `POST /v2/orders` keeps its `status_code=201`, and returns the order in the new form.")
    placed = lab.post(f"{ORDERS}/v2/orders", json={"item": "cup", "phone": "555-0100"})
    price = placed.json().get("price") if placed.status == 201 else None
    good = isinstance(price, dict) and price.get("amount") == 1250
    assert good, f"POST /v2/orders for a cup got {described(placed)}, expected 201 and a price with the amount 1250"


@pytest.mark.points(3)
@pytest.mark.hint("Both versions need the same orders: let all endpoints use `add_order` and `find_order`.")
def test_one_shop(lab):
    """An order from one app can be seen in the other"""
    placed = set()
    for one, other in ((OLD, NEW), (NEW, OLD)):
        order = place(lab, one, "kettle", phone="555-0100")
        placed.add(order)
        screen = lab.get(f"{other}/screens/{order}")
        explain(lab, lab.get(f"{ORDERS}/orders/{order}"))
        assert screen.status == 200, f"{order} was placed in the {name(one)}, and the {name(other)} shows {described(screen)}, expected the order"

    lab.hint("Each call of `add_order` places an order. Call it once, and keep its result in a variable.")
    for order in sorted({"o-2", "o-3", "o-4"} - placed):
        assert not lab.get(f"{ORDERS}/v2/orders/{order}").ok, f"customers placed {' and '.join(sorted(placed))}, but the shop also has an order {order}"


@pytest.mark.points(2)
@pytest.mark.hint("Add `deprecated=True` to the decorators of the old endpoints, and only there.")
def test_description(lab):
    """The description of the API says which version will go"""
    paths = lab.get(f"{ORDERS}/openapi.json").json()["paths"]
    for path, method, old in (("/orders", "post", True), ("/orders/{order_id}", "get", True), ("/v2/orders", "post", False), ("/v2/orders/{order_id}", "get", False)):
        found = next((operations.get(method) for known, operations in paths.items() if shape(known) == shape(path)), None)
        assert found, f"/openapi.json describes no {method.upper()} {path}"
        deprecated = found.get("deprecated", False)
        assert deprecated == old, f"/openapi.json says of {method.upper()} {path} deprecated: {str(deprecated).lower()}, expected {str(old).lower()}"


def place(lab, app, item, phone=None):
    """Order in an app, and return the ID of the order."""
    placed = lab.post(f"{app}/orders?item={item}{f'&phone={phone}' if phone and app == NEW else ''}")
    if not placed.ok:
        version, body = ("/v2/orders", {"item": item, "phone": "555-0100"}) if app == NEW else ("/orders", {"item": item})
        answer = lab.post(ORDERS + version, json=body)
        explain(lab, answer)
        problem = "and did not understand the response" if answer.ok else "expected 201"
        raise AssertionError(f"somebody ordered a {item} in the {name(app)}, which sent POST {version} with {body}, got {described(answer)}, {problem}")
    return placed.json().rsplit(" ", 1)[-1].rstrip(".")


def explain(lab, response):
    """Give a hint if the response shows a common mistake."""
    if response.status in (307, 308):
        lab.hint("A redirect leads the old app to the new form, which it does not understand.")
    elif response.status == 404:
        lab.hint("The apps know their paths by heart: the old one /orders, the new one /v2/orders. An old version stays where it is, and the new one gets a new path.")
    elif response.status == 422:
        lab.hint("The old app sends only the item, and nobody can change that. So its version of the request needs a model without `phone`.")
    elif response.status == 500:
        lab.hint("500 means that the function raised an exception. The logs of orders name the line.")


def shape(path):
    """The path without the names of its parameters."""
    return ["{}" if part.startswith("{") else part for part in path.split("/")]


def name(app):
    return "old app" if app == OLD else "new app"


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
