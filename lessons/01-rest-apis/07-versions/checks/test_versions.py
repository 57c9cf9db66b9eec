"""What customers see in both apps, and what other callers get. Each check starts with the order o-1 for a teapot."""

import json

import pytest

OLD, NEW, ORDERS = "http://old-app:8002", "http://new-app:8003", "http://orders:8001"
V1, V2 = "/orders", "/v2/orders"
CENTS = {"teapot": 4500, "cup": 1250, "kettle": 5990}
PHONE = {"phone": "555-0100"}
AS_JSON = {"content-type": "application/json"}

OLD_FORMAT = (
    'The old app expects {"id": "o-1", "item": "teapot", "price": 45.0} at /orders/o-1. '
    "Give that endpoint its own response model, and convert the cents to euros."
)
UNCHANGED = "Both versions share the stored order, so do not modify it. Calculate the euros only for the response."
NO_PHONE = "The old app sends only the item, and you cannot change that. Give its request a model without `phone`."


@pytest.mark.points(4)
@pytest.mark.hint(OLD_FORMAT)
def test_old_app(lab, draw):
    """The old app and the old endpoints work as before"""
    for item, cents in draw.shuffled(CENTS.items()):
        order = place(lab, OLD, item)
        screen = lab.get(f"{OLD}/screens/{order}")
        if not screen.ok:
            explain(lab, lab.get(f"{ORDERS}{V1}/{order}"), OLD)
        elif cents % 100 and screen.json() == shown(order, item, cents - cents % 100):
            lab.hint("The price has lost its cents. `1250 // 100` is 12, but `1250 / 100` is 12.5.")
        expect_screen(screen, OLD, order, item)

    lab.hint(UNCHANGED)
    expect_screen(lab.get(f"{OLD}/screens/{order}"), OLD, order, item, f"{order} was opened a second time, and ")
    before = lab.get(f"{NEW}/screens/o-1")
    lab.get(f"{OLD}/screens/o-1")
    after = lab.get(f"{NEW}/screens/o-1")
    assert after.text == before.text, (
        f"o-1 was opened in the old app, and now the new app shows {after.summary}, expected {before.summary}"
    )

    lab.hint(
        "Other teams may use the old version too. So `POST /orders` keeps its `status_code=201`, "
        "and returns the order in the old format."
    )
    for item, cents in CENTS.items():
        expect_round_trip(lab, V1, {"item": item}, cents / 100, OLD_FORMAT)
    lab.hint(f"Convert every order, whichever version it was placed in. {OLD_FORMAT}")
    expect_screen(lab.get(f"{OLD}/screens/o-1"), OLD, "o-1", "teapot")
    # A missing version 2 is reported by test_new_app.
    if (placed := lab.post(ORDERS + V2, json={"item": "kettle", **PHONE})).ok and (order := placed.json().get("id")):
        screen = lab.get(f"{OLD}/screens/{order}")
        # An order that the old version cannot find is reported by test_one_shop.
        if screen.ok and "kettle" in screen.text:
            expect_screen(screen, OLD, order, "kettle", f"{order} was placed in version 2, and ")
    expect_errors(lab, draw, V1, {"item": "cup"})


@pytest.mark.points(3)
@pytest.mark.hint(NO_PHONE)
def test_orders_without_a_phone(lab, draw):
    """The old app can order without a phone number, but the new app cannot"""
    item = draw.choice(CENTS)
    place(lab, OLD, item)
    lab.hint("The courier needs the number. Only the old app may leave it out: in version 2, `phone` stays required.")
    for body in ({"item": item}, {"item": item, "phone": None}, {"item": item, "phone": ["555-0100"]}):
        rejected = lab.post(ORDERS + V2, json=body)
        assert rejected.status == 422, f"POST {V2} with {json.dumps(body)} got {rejected.summary}, expected 422"


@pytest.mark.points(4)
@pytest.mark.hint(
    'The new app calls /v2/orders, and expects the new format: "price": {"amount": 4500, "currency": "EUR"}.'
)
def test_new_app(lab, draw):
    """The new app gets the new format"""
    for item in draw.shuffled(CENTS):
        order = place(lab, NEW, item)
        expect_screen(lab.get(f"{NEW}/screens/{order}"), NEW, order, item)
    for _ in range(2):
        expect_screen(lab.get(f"{NEW}/screens/o-1"), NEW, "o-1", "teapot")

    moved = (
        "Change only the path when you move an endpoint. `POST /v2/orders` keeps its `status_code=201`, "
        "and both endpoints return the order in the new format."
    )
    lab.hint(moved)
    for item, cents in CENTS.items():
        body = {"item": item, "phone": f"555-0{draw.integer(100, 199)}"}
        expect_round_trip(lab, V2, body, {"amount": cents, "currency": "EUR"}, moved)
    expect_errors(lab, draw, V2, {"item": "cup", **PHONE})


@pytest.mark.points(3)
@pytest.mark.hint("Both versions need the same orders, so make all four endpoints use `add_order` and `find_order`.")
def test_one_shop(lab, draw):
    """An order placed in one app appears in the other"""
    placed = []
    for one, other in draw.shuffled(((OLD, NEW), (NEW, OLD)) * 2):
        item = draw.choice(CENTS)
        order = place(lab, one, item)
        placed.append(order)
        screen = lab.get(f"{other}/screens/{order}")
        when = f"{order} was placed in the {name(one)}, and "
        # The old app's price is reported by test_old_app.
        assert screen.ok, f"{when}the {name(other)} shows {screen.summary}, expected the order"
        assert f"{order}: {item}" in screen.text, f"{when}the {name(other)} shows {screen.text}, expected a {item}"
        if other == NEW:
            expect_screen(screen, other, order, item, when)
    assert len({"o-1", *placed}) == 5, f"four orders after o-1 got the IDs {', '.join(placed)}, expected four new IDs"

    lab.hint(
        "Other requests run during every `await`. Return the order that `add_order` or `find_order` gave you, and keep "
        "it in a local variable."
    )
    crowd = [(path, item) for path in (V1, V2) for item in draw.sample(CENTS, 2)]
    posts = [("POST", ORDERS + path, {"item": item, **(PHONE if path == V2 else {})}) for path, item in crowd]
    reads = []
    for (path, item), response in zip(crowd, lab.at_once(*posts)):
        order = response.json().get("id") if response.ok else None
        assert order not in (None, "o-1", *placed) and has_fields(response, {"item": item}), (
            f"four orders arrived at once, and POST {path} for a {item} got {response.summary}, "
            f"expected a {item} with an ID of its own"
        )
        placed.append(order)
        reads.append(("GET", f"{ORDERS}{path}/{order}"))
    for (path, item), order, response in zip(crowd, placed[4:], lab.at_once(*reads)):
        assert response.ok and has_fields(response, {"id": order, "item": item}), (
            f"four orders were read at once, and GET {path}/{order} got {response.summary}, expected its {item}"
        )

    lab.hint("Each call to `add_order` places an order. Call it once, after all validation, and keep its result.")
    for path, body in (
        (V1, {"item": draw.word()}),
        (V2, {"item": draw.word(), **PHONE}),
        (V2, {"item": "cup"}),
        (V2, {"item": "cup", "phone": None}),
        (V2, {"item": "cup", "phone": ""}),
        (V1, {"item": "cup", **PHONE}),
    ):
        # The last two may be accepted. If another one is, the other checks report it.
        if (response := lab.post(ORDERS + path, json=body)).ok:
            placed.append(response.json().get("id"))
    for order in (f"o-{number}" for number in range(2, 17)):
        assert order in placed or not lab.get(f"{ORDERS}{V2}/{order}").ok, (
            f"the shop accepted {', '.join(map(str, placed))}, but it also has an order {order}"
        )


@pytest.mark.points(2)
@pytest.mark.hint("Add `deprecated=True` to the decorators of the two old endpoints, and only those.")
def test_description(lab):
    """The OpenAPI document marks the old version as deprecated"""
    paths = lab.get(f"{ORDERS}/openapi.json").json().get("paths", {})
    for version in (V1, V2):
        for method, path in (("post", version), ("get", version + "/{order_id}")):
            matches = [operations.get(method) for known, operations in paths.items() if shape(known) == shape(path)]
            found = next(filter(None, matches), None)
            assert found, f"/openapi.json does not list {method.upper()} {path}, expected all four endpoints"
            deprecated, expected = found.get("deprecated", False), version == V1
            assert deprecated == expected, (
                f"/openapi.json lists {method.upper()} {path} with deprecated: {json.dumps(deprecated)}, "
                f"expected {json.dumps(expected)}"
            )
    health = paths.get("/health", {}).get("get", {})
    assert not health.get("deprecated"), "/openapi.json marks GET /health as deprecated, expected only the old version"


def place(lab, app, item):
    """Places an order in an app, and returns its ID."""
    placed = lab.post(f"{app}/orders?item={item}{'&phone=555-0100' if app == NEW else ''}")
    if not placed.ok:
        path, body = (V2, {"item": item, **PHONE}) if app == NEW else (V1, {"item": item})
        response = lab.post(ORDERS + path, json=body)
        explain(lab, response, app)
        problem = "which it did not understand" if response.ok else "expected 201"
        raise AssertionError(
            f"a customer ordered a {item} in the {name(app)}, which sent POST {path} with {json.dumps(body)} "
            f"and got {response.summary}, {problem}"
        )
    return placed.json().rsplit(" ", 1)[-1].rstrip(".")


def shown(order, item, cents):
    return f"Order {order}: {item}, {cents / 100:.2f} EUR"


def expect_screen(screen, app, order, item, when=""):
    expected = shown(order, item, CENTS[item])
    good = screen.status == 200 and screen.json() == expected
    assert good, f"{when}the {name(app)} shows {screen.summary}, expected {expected!r}"


def expect_round_trip(lab, path, body, price, hint_for_get):
    """Places an order without an app, and reads it back."""
    expected = {"item": body["item"], "price": price}
    placed = lab.post(ORDERS + path, json=body)
    assert placed.status == 201 and has_fields(placed, expected), (
        f"POST {path} with {json.dumps(body)} got {placed.summary}, expected 201 and {json.dumps(expected)} in it"
    )
    expected["id"] = placed.json().get("id")
    read = lab.get(f"{ORDERS}{path}/{expected['id']}")
    if not (read.status == 200 and has_fields(read, expected)):
        lab.hint(hint_for_get)
        raise AssertionError(
            f"GET {path}/{expected['id']} got {read.summary}, expected 200 and {json.dumps(expected)} in it"
        )


def has_fields(response, expected):
    # Rounding forgives the last digits of a float. Extra fields are backward compatible.
    body = json.loads(response.text, parse_float=lambda number: round(float(number), 6))
    return contains(body, expected)


def contains(found, expected):
    if not isinstance(expected, dict):
        # An amount in cents is an integer. A price in euros may be written either way.
        return found == expected and (isinstance(found, int) or not isinstance(expected, int))
    return isinstance(found, dict) and all(contains(found.get(key), value) for key, value in expected.items())


def expect_errors(lab, draw, path, valid):
    lab.hint("Use `find_order` in both versions. It raises a 404 if there is no such order.")
    for order in (draw.id("o-"), "o-0", "teapot"):
        unknown = lab.get(f"{ORDERS}{path}/{order}")
        assert unknown.status == 404, (
            f"there is no order {order}, and GET {path}/{order} got {unknown.summary}, expected 404"
        )
    lab.hint("Call `add_order` first in both versions. It raises a 422 if the shop does not sell the item.")
    item = draw.word()
    rejected = lab.post(ORDERS + path, json=valid | {"item": item})
    assert rejected.status == 422, (
        f"the shop does not sell {item!r}, and POST {path} for it got {rejected.summary}, expected 422"
    )
    lab.hint("Give the request a model with a required `item: str`. FastAPI then returns 422 for an invalid body.")
    for bad in lab.bad_inputs(valid):
        # The phone number has a check of its own.
        if "`phone`" not in str(bad):
            rejected = lab.post(ORDERS + path, body=bad.body, headers=AS_JSON)
            assert rejected.status == 422, f"POST {path} with {bad} got {rejected.summary}, expected 422"


def explain(lab, response, app):
    """Sets a hint if the response points to a common mistake."""
    if response.status in (307, 308) and app == OLD:
        lab.hint("A redirect sends the old app to the new format, which it does not understand.")
    elif response.status == 404:
        lab.hint(
            "The apps' paths are hard-coded: /orders in the old one, and /v2/orders in the new one. "
            "The old version stays where it is, and the new one gets a new path."
        )
    elif response.status == 422 and app == OLD:
        lab.hint(NO_PHONE)
    elif response.status == 500:
        lab.hint("500 means that the function raised an exception. The traceback in the logs names the line.")


def shape(path):
    """Returns the path's segments, without the names of its parameters."""
    return ["{}" if part.startswith("{") else part for part in path.split("/")]


def name(app):
    return "old app" if app == OLD else "new app"
