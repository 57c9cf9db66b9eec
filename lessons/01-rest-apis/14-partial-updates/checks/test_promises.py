"""What must hold in every check, and the traffic that tries to break it."""

import re
from urllib.parse import quote, urljoin

import pytest
from test_products import GIVEN, LOSS, REQUIRED, SHOP, expect_only_public, expect_product, public

AT_START = {product["id"]: product | {"purchase_price": cost} for product, cost in zip(GIVEN, (23, 4, 5))}
PRODUCTS = f"{SHOP}/products"
ROUTES = "/products", "/products/{id}"
# A number of this size does not appear in a message by chance.
LARGE = 100_000
CATEGORIES = ["tea", "Tea", "t", "thé & 100%", "null"]
VALID = {
    "name": ["x", "teapot", "0", "Gyokuro Nº 1", "-".join(["long"] * 52)],
    "category": CATEGORIES,
    "description": [None, "", "x", 'Two\n"lines"'],
}
INVALID = [
    *({field: value} for field in REQUIRED for value in (None, "", 0)),
    *({"id": value} for value in (None, "p-1")),
    {"colour": None},
    {"description": []},
]
# The purchase price is private, so only the next edit shows whether it has been stored.
EDITS = [
    {"purchase_price": 30},
    {"price": 29},
    {"purchase_price": 2**63, "name": "lost"},
    {"price": 30},
    {"price": 2**63, "purchase_price": 2**63},
    {"price": 1, "purchase_price": 1},
    {"purchase_price": 0},
    {"description": ""},
    {"category": "tea"},
    {"description": "x" * 1100},
    {},
]


# This check can pass before PATCH validates its result.
@pytest.mark.promise(except_in=["test_writing_hides_the_purchase_price"])
@pytest.mark.hint("A 500 means that your code raised an exception. The traceback is in the logs.")
def never_fails(history):
    """No request causes a server error"""
    for request in history.requests():
        assert not request.is_uncertain, f"{outcome(request)}, expected a success or a 4xx"


# These checks can pass before PATCH validates its result, and without DELETE.
@pytest.mark.promise(except_in=["test_patch", "test_writing_hides_the_purchase_price"])
@pytest.mark.hint(
    "Merge exactly the fields that were sent into a copy, and apply the rules of POST to it. Only then store it, in "
    "the product's old place."
)
def changes_all_or_nothing(history):
    """Exactly the valid changes are applied, and every response shows their result"""
    history.assert_consistent(catalogue, (AT_START, set()), history.requests(*ROUTES))


# These checks can pass before PATCH has a response model.
@pytest.mark.promise(except_in=["test_patch", "test_invalid_patches"])
@pytest.mark.hint("Give every endpoint that returns products a response model, and keep values out of error messages.")
def hides_the_purchase_price(history):
    """A product has only its public fields, and no error contains a purchase price"""
    requests = history.requests(*ROUTES)
    secrets = large_values(requests, "purchase_price") - large_values(requests, "price")
    for request in requests:
        if request.status in (200, 201) and not request.is_cut:
            for product in request.json().get("products", [request.json()]):
                expect_only_public(product, str(request))
        elif request.status in LOSS:
            shown = secrets.intersection(re.findall(r"\d+", request.text))
            assert not shown, f"{outcome(request)}, expected a response without the purchase price"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def changes(turn):
        return dict(turn.sample(new_product(turn).items(), turn.integer(0, 5)))

    traffic.route(lambda turn: ("POST", PRODUCTS, new_product(turn)))
    traffic.route("POST", PRODUCTS, {"name": "x", "category": "t", "price": 1, "purchase_price": 1})
    traffic.route(lambda turn: ("PATCH", some_product(turn), changes(turn)))
    traffic.route(lambda turn: ("PATCH", some_product(turn), changes(turn) | turn.choice(INVALID)))
    traffic.route(lambda turn: ("PATCH", some_product(turn), {turn.choice(["price", "purchase_price"]): turn.near(2)}))
    traffic.route(lambda turn: ("DELETE", some_product(turn)))
    traffic.route(lambda turn: ("GET", some_product(turn)))
    traffic.route(lambda turn: ("GET", f"{PRODUCTS}?category={quote(turn.choice(CATEGORIES))}"))
    traffic.route("GET", PRODUCTS)
    teapot, teas = f"{PRODUCTS}/p-1", ("GET", f"{PRODUCTS}?category=tea")
    edits = [("PATCH", teapot, edit) for edit in EDITS]
    send_in_turn(traffic, teas, *edits, teas, change_and_delete, ("PATCH", teapot, {}), ("GET", teapot))
    traffic.run(rounds=10, vary=False)


def change_and_delete(turn):
    """a DELETE among simultaneous changes"""
    url = f"{PRODUCTS}/p-1"
    turn.lab.at_once(("PATCH", url, {"name": "pot"}), ("DELETE", url), ("PATCH", url, {"description": "Gone"}))


def send_in_turn(traffic, *requests):
    """Adds a scenario with exactly this sequence, which a random order would seldom produce."""
    traffic.crowd(1, routes=[one if callable(one) else lambda _turn, one=one: one for one in requests])


def new_product(turn):
    cost = turn.choice([1, 2, turn.integer(LARGE, 9 * LARGE)])
    fields = {field: turn.choice(values) for field, values in VALID.items()}
    return fields | {"price": cost + turn.choice([-1, 0, 1, 10**6]), "purchase_price": cost}


def some_product(turn):
    added = [post.json().get("id") for post in turn.history.requests("POST /products") if post.ok]
    return f"{PRODUCTS}/{turn.choice([*added[-2:] * 3, *AT_START, 'p-0'])}"


def catalogue(state, request):
    products, deleted = state
    match request.method, request.segments[1:]:
        case "POST", []:
            add(products, request, taken=products.keys() | deleted)
        case "PATCH", [key] if key in products:
            change(products[key], request)
        case "DELETE", [key] if key in products:
            expect_status(request, f"{key} existed", 204)
            del products[key]
            deleted.add(key)
        case "GET", [] if not request.is_cut:
            expect_list(request, products)
        case "GET", [key] if key in products:
            expect_status(request, f"{key} existed", 200)
            expect_product(request.json(), public(products[key]), str(request))
        case method, [key]:
            # A PATCH may have its body judged first.
            others = {"DELETE": [204], "PATCH": [] if is_harmless(request.request_json) else LOSS}.get(method, [])
            expect_status(request, f"there was no product {key}", 404, *others)


def change(product, patch):
    changes = patch.request_json
    stored = {field: value for field, value in product.items() if field != "id"}
    if isinstance(changes, dict) and expect_judged(patch, stored | changes, 200):
        product.update(changes)
        expect_product(patch.json(), public(product), f"{patch} with {patch.request_text[:200]}")


def add(products, post, taken):
    if expect_judged(post, post.request_json, 201):
        product_id = new_id(post, taken)
        products[product_id] = post.request_json | {"id": product_id}
        expect_product(post.json(), public(products[product_id]), f"{post} with {post.request_text[:200]}")
        location = post.headers.get("location", "")
        assert urljoin(PRODUCTS, location) == f"{PRODUCTS}/{product_id}", (
            f"{post} got 201 with the Location {location!r}, expected /products/{product_id}"
        )


def expect_judged(request, product, success):
    """Compares the status with the rules, and returns whether the product was accepted."""
    if not is_valid(product):
        expect_status(request, "the product would be invalid", *(LOSS if is_loss(product) else [422]))
    else:
        reason = f"the price would be {product['price']}, the purchase price {product['purchase_price']}"
        expect_status(request, reason, *(LOSS if is_loss(product) else [success]))
    return request.ok


def is_valid(product):
    return (
        isinstance(product, dict)
        and product.keys() - {"description"} == set(REQUIRED)
        and all(isinstance(product[field], str) and product[field] for field in ("name", "category"))
        and all(isinstance(product[field], int) and product[field] >= 1 for field in ("price", "purchase_price"))
        and isinstance(product.get("description"), str | None)
    )


def is_harmless(changes):
    """Whether some product would accept these changes."""
    if not isinstance(changes, dict):
        return False
    product = {"name": "x", "category": "x", "price": 2**63, "purchase_price": 1} | changes
    return is_valid(product) and not is_loss(product)


def is_loss(product):
    match product:
        case {"price": int(price), "purchase_price": int(cost)}:
            return price < cost
    return False


def expect_list(get, products):
    assert get.status == 200, f"{outcome(get)}, expected 200"
    listed = get.json().get("products", [])
    ids = [product.get("id") for product in listed]
    expected = [key for key, product in products.items() if get.query.get("category") in (None, product["category"])]
    assert ids == expected, f"{get} lists the IDs {ids}, expected {expected}"
    for found in listed:
        expect_product(found, public(products[found["id"]]), str(get))


def large_values(requests, field):
    values = [request.request_json.get(field) for request in requests if isinstance(request.request_json, dict)]
    return {str(value) for value in values if isinstance(value, int) and value >= LARGE}


def new_id(post, taken):
    found = post.json().get("id")
    assert isinstance(found, str) and found not in taken, f"{outcome(post)}, expected a new ID"
    return found


def expect_status(request, reason, *statuses):
    assert request.status in statuses, f"{reason}, and {outcome(request)}, expected {statuses[0]}"
    if not request.ok:
        assert isinstance(request.json().get("detail"), str), f"{outcome(request)}, expected a string in `detail`"


def outcome(request):
    body = f" with {request.request_text[:200]}" if request.request_text else ""
    return f"{request}{body} got {request.summary}"
