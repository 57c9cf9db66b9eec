"""What customers of the three shops see. Each check starts with fresh shops, each with an order o-1 for a teapot."""

import json

import pytest

SHOPS = {
    "berlin": {"currency": "EUR", "delivery": 5, "closed": False},
    "zurich": {"currency": "CHF", "delivery": 0, "closed": False},
    "basel": {"currency": "CHF", "delivery": 9, "closed": True},
}
OPEN = ("berlin", "zurich")
# Paths to PUT, each with its body and the status that an open shop returns.
CHANGES = (
    ("/orders/b-1", {"item": "cup"}, 201),
    ("/orders/o-1", {"item": "cup", "quantity": 2}, 200),
    ("/orders/o-1/gift", None, 200),
)
READS = ("/health", "/shop", "/orders/o-1", "/orders/o-1/bill")
# The text recommends 409, and tolerates 503.
CLOSED = (409, 503)

ONLY_CHANGES = (
    "Reject only new orders and changes, and only in a closed shop. "
    "Add the dependency to the two `@app.put` endpoints, not to the whole app."
)


@pytest.mark.points(2)
@pytest.mark.hint(
    "Write a class Settings(BaseSettings) with the fields `currency`, `delivery` and `closed`, and use its values "
    "instead of the constants. Berlin sets no variables, so each field needs a default."
)
def test_settings(lab):
    """GET /shop shows each shop's settings"""
    for city, expected in SHOPS.items():
        body = get(lab, city, "/shop").json()
        for name, value in expected.items():
            found = body.get(name) if isinstance(body, dict) else None
            if found == value and isinstance(found, bool) == isinstance(value, bool):
                continue
            if name == "closed" and found is True:
                lab.hint('Every non-empty string is true, even "false". Declare `closed: bool` to have it parsed.')
            elif isinstance(found, str) and not isinstance(value, str):
                lab.hint("An environment variable is a string. Declare `int` or `bool`, and Pydantic will convert it.")
            elif found == SHOPS["berlin"][name]:
                lab.hint(
                    "This is the default, so the variable was not read. Does Settings inherit from BaseSettings, "
                    "and are its fields named after the variables?"
                )
            raise AssertionError(f"GET /shop in {city} says {name}: {found!r}, expected {value!r}")


@pytest.mark.points(2)
@pytest.mark.hint("The bill needs the settings too. Use `settings.currency`, and add `settings.delivery` once.")
def test_bills(lab, draw):
    """Each shop adds its own delivery charge, and bills in its own currency"""
    for city in SHOPS:
        expect_bill(lab, city, "o-1", 45, "a teapot costs 45")
    for city in OPEN:
        order, kettles, cups = draw.id("b-"), draw.integer(2, 20), draw.integer(2, 40)
        url = f"http://{city}:8001/orders/{order}"
        # A rejected order is reported by test_the_rest_still_works.
        if lab.put(url, json={"item": "kettle", "quantity": kettles}).ok:
            expect_bill(lab, city, order, 60 * kettles, f"{kettles} kettles cost {60 * kettles}")
            if lab.put(url, json={"item": "cup", "quantity": cups}).ok:
                when = f"{order} had been changed to {cups} cups, which cost {12 * cups}"
                expect_bill(lab, city, order, 12 * cups, when)


@pytest.mark.points(2)
@pytest.mark.hint("Take every value from the settings. Nothing in the code should depend on which shop it is.")
def test_other_settings(lab):
    """Any valid settings work, and an invalid one stops the service from starting"""
    run = lab.run_tests("orders", on="other-settings")
    assert not run.problem, f"the service could not be tried with other settings: {run.problem}"
    expect_passed(run, "test_valid_settings")
    lab.hint(
        "Create `Settings()` at start-up, give each field its type, and do not catch the error: "
        "falling back to a default would hide the mistake."
    )
    expect_passed(run, "test_invalid_settings")


@pytest.mark.points(3)
@pytest.mark.hint("All three endpoints need the same check. Write it once, in a dependency, and use it in each.")
def test_unknown_orders(lab, draw):
    """An order that does not exist gets a 404 from every endpoint"""
    never, later = f"/orders/{draw.id('o-')}", f"/orders/{draw.id('b-')}"
    for city, method, path in (
        ("berlin", "GET", f"{never}/bill"),
        ("berlin", "PUT", f"{never}/gift"),
        ("berlin", "GET", never),
        ("zurich", "PUT", f"{later}/gift"),
        ("zurich", "GET", f"{later}/bill"),
        ("basel", "GET", "/orders/o-2"),
        ("basel", "GET", "/orders/o-2/bill"),
    ):
        rejected = lab.request(method, f"http://{city}:8001{path}")
        explain(lab, rejected)
        assert rejected.status == 404, (
            f"{city} has no such order, and {method} {path} got {rejected.summary}, expected 404"
        )
    lab.hint("Look the order up in ORDERS on every request. It may have been placed since the last one.")
    # A rejected order is reported by test_the_rest_still_works.
    if lab.put(f"http://zurich:8001{later}", json={"item": "cup"}).ok:
        for method, path in (("GET", later), ("GET", f"{later}/bill"), ("PUT", f"{later}/gift")):
            found = lab.request(method, f"http://zurich:8001{path}")
            assert found.status != 404, f"the order now existed, and {method} {path} still got 404, expected 200"


@pytest.mark.points(3)
@pytest.mark.hint(
    "Write a dependency that raises a 409 if the shop is closed, and add it to both `@app.put` endpoints. "
    "Raise the exception rather than returning it: FastAPI ignores this dependency's return value."
)
def test_closed(lab, draw):
    """While a shop is closed, nobody can place or change an order"""
    paths = ("/orders/o-1", "/orders/b-1", f"/orders/{draw.id('b-')}")
    drawn = [(path, {"item": "teapot", "quantity": draw.integer(2, 40)}, None) for path in paths]
    before = [lab.get(f"http://basel:8001{path}").summary for path in paths]
    for path, body, _ in (*CHANGES, *CHANGES, *drawn):
        rejected = lab.put(f"http://basel:8001{path}", json=body)
        assert rejected.status in CLOSED, f"basel is closed, and PUT {path} got {rejected.summary}, expected 409"
    lab.hint("Reject the request in a dependency. If it raises, the endpoint never runs, so nothing changes.")
    for path, expected in zip(paths, before):
        after = lab.get(f"http://basel:8001{path}").summary
        assert after == expected, f"after the rejected requests, GET {path} in basel got {after}, expected {expected}"


@pytest.mark.points(3)
@pytest.mark.hint(ONLY_CHANGES)
def test_the_rest_still_works(lab):
    """Everything else still works, in all three shops"""
    for city in SHOPS:
        for path in READS:
            get(lab, city, path)
    for city in OPEN:
        for path, body, status in CHANGES:
            changed = lab.put(f"http://{city}:8001{path}", json=body)
            lab.hint("Leave the body of `put_order` as it was: it returns 201 for a new order, and 200 for a change.")
            explain(lab, changed)
            if changed.status == 404:
                lab.hint("A PUT may create an order, so `put_order` must not require it to exist.")
            assert changed.status == status, (
                f"{city} is open, and PUT {path} got {changed.summary}, expected {status}"
            )
        lab.hint("`wrap_as_gift` must change the stored order. Return `ORDERS[order_id]` itself, not a copy.")
        wrapped = {"id": "o-1", "item": "cup", "quantity": 2, "gift": True}
        expect_fields(get(lab, city, "/orders/o-1"), wrapped, f"o-1 had been changed and gift-wrapped in {city}")
        lab.hint("`wrap_as_gift` must still return the order.")
        expect_fields(changed, wrapped, f"o-1 was gift-wrapped in {city}")
        lab.hint("The dependency must return the order whose ID is in the path.")
        other = {"id": "b-1", "item": "cup", "quantity": 1, "gift": False}
        expect_fields(get(lab, city, "/orders/b-1"), other, f"b-1 had been placed in {city}")
    lab.hint("Keep the starter's behaviour: wrapping twice is the same as once, and a PUT replaces the whole order.")
    for path, body, expected in (
        ("/orders/b-1/gift", None, {"id": "b-1", "gift": True}),
        ("/orders/b-1/gift", None, {"id": "b-1", "gift": True}),
        ("/orders/b-1", {"item": "kettle"}, {"id": "b-1", "item": "kettle", "quantity": 1, "gift": False}),
    ):
        expect_fields(lab.put(f"http://berlin:8001{path}", json=body), expected, f"PUT {path} was sent to berlin")
    lab.hint(ONLY_CHANGES)
    first = {"id": "o-1", "item": "teapot", "quantity": 1, "gift": False}
    expect_fields(get(lab, "basel", "/orders/o-1"), first, "o-1 was read in basel")
    lab.hint("Keep the starter's validation in `put_order` and `NewOrder`.")
    for body in ({"item": "elephant"}, {"item": "cup", "quantity": 0}, {"item": "cup", "gift": True}):
        rejected = lab.put("http://berlin:8001/orders/b-2", json=body)
        assert rejected.status == 422, (
            f"PUT /orders/b-2 with {json.dumps(body)} got {rejected.summary}, expected 422"
        )
    missing = lab.get("http://berlin:8001/orders/b-2")
    assert not missing.ok, f"every PUT for b-2 had been rejected, and GET got {missing.summary}, expected 404"


def get(lab, city, path):
    response = lab.get(f"http://{city}:8001{path}")
    explain(lab, response)
    assert response.status == 200, f"GET {path} in {city} got {response.summary}, expected 200"
    return response


def expect_bill(lab, city, order, price, when):
    expected = {"total": price + SHOPS[city]["delivery"], "currency": SHOPS[city]["currency"]}
    expect_fields(get(lab, city, f"/orders/{order}/bill"), expected, f"{when} before delivery in {city}")


def expect_fields(response, expected, when):
    body = response.json()
    good = isinstance(body, dict) and expected.items() <= body.items()
    assert good, f"{when}, and the body was {response.text[:200]}, expected {json.dumps(expected)} in it"


def explain(lab, response):
    """Sets a hint if the response points to a common mistake."""
    if response.status == 422:
        lab.hint("The dependency receives the ID from the path, so its parameter must also be called `order_id`.")
    elif response.status == 500:
        lab.hint("500 means that the function raised an exception. The traceback below names the line.")
    elif response.status in CLOSED:
        lab.hint(ONLY_CHANGES)


def expect_passed(run, name):
    test = f"TestEnvironment::{name}"
    if test not in run.passed:
        raise AssertionError(run.failed.get(test, f"{name} did not run").removeprefix("Failed: "))
