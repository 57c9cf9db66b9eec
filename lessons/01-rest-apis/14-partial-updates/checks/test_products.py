"""The product catalogue as its callers see it. Each check starts with three products."""

import json
from urllib.parse import quote, urljoin

import pytest

SHOP = "http://orders:8001"
PUBLIC = ("id", "name", "category", "price", "description")
REQUIRED = ("name", "category", "price", "purchase_price")
TEAPOT = {"id": "p-1", "name": "teapot", "category": "teaware", "price": 45, "description": "Cast iron, one litre"}
SENCHA = {"id": "p-2", "name": "sencha", "category": "tea", "price": 9, "description": "Green tea, 100 g"}
CUP = {"id": "p-3", "name": "cup", "category": "teaware", "price": 12, "description": None}
GIVEN = [TEAPOT, SENCHA, CUP]
ASSAM = {"name": "assam", "category": "tea", "price": 8, "description": "Black tea, 100 g", "purchase_price": 3}
# A product that is sold at a loss may count as invalid, or as a conflict.
LOSS = (422, 409)

FORBID = (
    "Only the service chooses IDs, and unknown fields are rejected. "
    'The models for POST and PATCH both need `extra="forbid"`, and neither may declare `id`.'
)
STORE = "Store the changed product in PRODUCTS under its old ID, without moving it to the end."
NO_LOSS = "The price may equal the purchase price, but must not be below it."
VALID = f"This product follows the brief. The description is optional, and 1 is a valid price. {NO_LOSS}"
ONE_STEP = (
    "Another request ran between reading PRODUCTS and changing it. Use `async def` for the endpoint and its "
    "dependency, with no `await` between the two steps."
)
COPY_FIRST = (
    "A rejected PATCH must change nothing. `update` and `|=` change the stored dict at once. "
    "Merge into a copy with `|`, and store the copy only after every test has passed."
)


@pytest.mark.points(1)
@pytest.mark.hint("Store the new product in PRODUCTS under a new ID, and return it. Set `status_code=201` in the decorator.")
def test_create(lab, draw):
    """POST still creates a product, and says where it is"""
    products = list(GIVEN)
    cheapest = {"name": "x", "category": f"{draw.word()} & more", "price": 1, "purchase_price": 1}
    dearest = {"name": "Gyokuro Nº 1", "category": "Rare tea", "price": 120_000, "purchase_price": 99_000}
    locations = []
    cost = draw.integer(2, 500)
    at_cost = {"name": draw.word(), "category": draw.word(), "price": cost, "purchase_price": cost, "description": None}
    at_a_profit = at_cost | {"price": cost + draw.integer(1, 500), "description": draw.name()}
    for new in (ASSAM, ASSAM, cheapest, dearest, at_cost, at_cost, at_a_profit):
        product, response = create(lab, new, taken=products)
        products.append(product)
        locations.append((product["id"], response))
    expect_catalogue(lab, products, "seven products had been added")
    expect_list(lab, [products[5]], "a product had been added in a new category", category=cheapest["category"])
    lab.hint('Set `response.headers["Location"]` to the whole path of the new product, starting with `/products/`.')
    for product_id, response in locations:
        path, location = f"/products/{product_id}", response.headers.get("location")
        seen = "no Location header" if location is None else f"Location: {location}"
        assert urljoin(f"{SHOP}/products", location or "") == SHOP + path, (
            f"POST /products got 201 with {seen}, expected Location: {path}"
        )
    lab.hint("Take each ID from `next(NUMBERS)`, once, and keep it in a local variable.")
    rush = lab.burst(f"{SHOP}/products", times=2, method="POST", json=ASSAM)
    assert len({response.json().get("id") for response in rush if response.status == 201}) == 2, (
        f"two POSTs at once got {rush[0].summary} and {rush[1].summary}, expected 201 with a different ID for each"
    )


@pytest.mark.points(1)
def test_invalid_products(lab, draw):
    """POST still rejects an invalid product, and stores nothing"""

    def reject(body, hint, statuses=422):
        lab.hint(hint)
        send(lab, "POST", "/products", body, expect=statuses)
        lab.hint("A rejected product must leave no trace. Store it only after every test has passed.")
        expect_list(lab, GIVEN, f"a POST with {json.dumps(body)} had been rejected")

    for wrong in undeclared(draw):
        reject(ASSAM | wrong, FORBID)
    for field in REQUIRED:
        reject({key: value for key, value in ASSAM.items() if key != field}, f"`{field}` is required, so it must not have a default.")
    for wrong in invalid(draw):
        reject(ASSAM | wrong, f"Compare `{next(iter(wrong))}` in your input model with its rule in the brief.")
    cost = draw.integer(4, 500)
    for price in draw.integers(1, cost - 1, count=3):
        at_a_loss = ASSAM | {"price": price, "purchase_price": cost}
        reject(at_a_loss, f"{NO_LOSS} Compare them before you store the product.", LOSS)
    lab.hint("Let a Pydantic model validate the body. The traceback is in the logs.")
    lab.assert_no_500("POST", f"{SHOP}/products", ASSAM)


@pytest.mark.points(2)
@pytest.mark.hint("Remove the product from PRODUCTS, and return nothing. Set `status_code=204` in the decorator.")
def test_delete(lab, draw):
    """DELETE removes a product, and its ID is never reused"""
    deleted, kept = draw.shuffled([TEAPOT, CUP])
    rest = [product for product in GIVEN if product != deleted]
    send(lab, "DELETE", f"/products/{deleted['id']}", expect=204)
    when = f"{deleted['id']} had been deleted"
    send(lab, "GET", f"/products/{deleted['id']}", expect=404, when=when)
    expect_catalogue(lab, rest, when)
    expect_list(lab, [kept], when, category="teaware")
    lab.hint("The product may be gone already. Return 404 or 204 in that case.")
    for gone in (deleted["id"], draw.id("p-")):
        send(lab, "DELETE", f"/products/{gone}", expect=(404, 204), when=f"there was no product {gone}")
    lab.hint(None)
    taken = list(GIVEN)
    for _ in range(2):
        product, _ = create(lab, ASSAM, taken, when="a product had been deleted")
        taken.append(product)
        send(lab, "DELETE", f"/products/{product['id']}", expect=204)
    send(lab, "DELETE", f"/products/{kept['id']}", expect=204)
    lab.hint(ONE_STEP)
    rush = lab.burst(f"{SHOP}/products/p-2", times=2, method="DELETE")
    assert sorted(response.status for response in rush) in ([204, 204], [204, 404]), (
        f"DELETE /products/p-2 was sent twice at once, and got {rush[0].summary} and {rush[1].summary}, "
        "expected 204 for one, and 404 or 204 for the other"
    )
    lab.hint("An empty collection still exists. Return 200 and an empty list.")
    expect_list(lab, [], "every product had been deleted")


@pytest.mark.points(3)
def test_patch(lab, draw):
    """PATCH changes exactly the fields that are sent"""
    teapot, category, unknown = TEAPOT, draw.word(), draw.id("p-")
    for changes in (
        {"price": draw.integer(46, 99)},
        {},
        {"name": draw.word()},
        {"category": category},
        {"purchase_price": draw.integer(24, 45)},
        {"description": None},
        {"description": draw.name(), "price": draw.integer(100, 500)},
        {"description": ""},
    ):
        if changes.get("description", "unchanged") in (None, ""):
            lab.hint(
                "A field that is sent counts, even if it is null or empty. "
                "Use `exclude_unset=True`, not `exclude_none` or a test of the value."
            )
        else:
            lab.hint(
                "Every field of a PATCH is optional, and an absent one keeps its value. "
                "Apply `changes.model_dump(exclude_unset=True)`, and return the whole product."
            )
        teapot = public(teapot | changes)
        what = f"PATCH /products/p-1 with {json.dumps(changes)}"
        expect_product(send(lab, "PATCH", "/products/p-1", changes).json(), teapot, what)
        lab.hint(STORE)
        expect_catalogue(lab, [teapot, SENCHA, CUP], f"{what} had succeeded")
    expect_list(lab, [teapot], "p-1 had moved to another category", category=category)
    lab.hint("Only an existing product can be changed. Use the same dependency as for GET.")
    send(lab, "PATCH", f"/products/{unknown}", {"price": 49}, expect=404, when=f"there is no product {unknown}")
    expect_list(lab, [teapot, SENCHA, CUP], f"a PATCH for {unknown} had been rejected")
    lab.hint(ONE_STEP)
    url, changes = f"{SHOP}/products/p-1", {"name": draw.word(), "price": draw.integer(501, 999)}
    lab.at_once(*(("PATCH", url, {field: value}) for field, value in changes.items()))
    when = f"two PATCHes at once had set the name of p-1 to {changes['name']} and its price to {changes['price']}"
    expect_list(lab, [teapot | changes, SENCHA, CUP], when)
    patch = ("PATCH", url, {"name": draw.word()})
    before, deleted, after = lab.at_once(patch, ("DELETE", url), patch)
    # A DELETE that fails is reported by test_delete.
    if deleted.ok:
        when = "p-1 had been deleted just as two PATCHes arrived"
        for response in (before, after):
            assert response.status in (200, 404), f"{when}, and one got {response.summary}, expected 200 or 404"
        expect_list(lab, [SENCHA, CUP], when)


@pytest.mark.points(3)
def test_invalid_patches(lab, draw):
    """An invalid PATCH is rejected, and changes nothing"""
    teapot = TEAPOT

    def reject(changes, hint, statuses=422, when=""):
        lab.hint(hint)
        send(lab, "PATCH", "/products/p-1", changes, expect=statuses, when=when, on_500=hint)
        lab.hint(COPY_FIRST)
        expect_list(lab, [teapot, SENCHA, CUP], f"a PATCH with {json.dumps(changes)} had been rejected", on_500=COPY_FIRST)

    def accept(changes, hint, when):
        lab.hint(hint)
        send(lab, "PATCH", "/products/p-1", changes, when=when)
        changed = public(teapot | changes)
        lab.hint(STORE)
        expect_list(lab, [changed, SENCHA, CUP], f"a PATCH with {json.dumps(changes)} had succeeded")
        return changed

    # Each invalid change comes with a valid one, which must not be applied either.
    for wrong in undeclared(draw):
        reject({"name": "tetsubin"} | wrong, FORBID)
    for wrong in invalid(draw):
        valid = {"name": "tetsubin"} if "description" in wrong else {"description": "On offer"}
        reject(
            valid | wrong,
            "The result of a PATCH must be as valid as a new product. Validate the merged fields before you store them, "
            "and turn a `ValidationError` into a `RequestValidationError`.",
        )
    compare = f"{NO_LOSS} Compare the two in the merged product, because a PATCH may contain either or both."
    when = "p-1 had a price of 45 and a purchase price of 23"
    for wrong in ({"price": 22}, {"purchase_price": 46}, {"price": 30, "purchase_price": 31}):
        reject({"description": "On offer"} | wrong, compare, LOSS, when)
    teapot = accept({"price": 23}, f"{NO_LOSS} A rejected PATCH must not change the purchase price either.", when)
    teapot = accept({"price": 10, "purchase_price": 6}, compare, "p-1 had a price and a purchase price of 23")
    stored = "Callers cannot see the purchase price, but it must be stored, and a PATCH can change it."
    when = "the purchase price of p-1 had been changed to 6"
    reject({"price": 5}, stored, LOSS, when)
    teapot = accept({"price": 6}, stored, when)
    cost = draw.integer(10, 500)
    added, _ = create(lab, ASSAM | {"price": cost + draw.integer(1, 50), "purchase_price": cost})
    path = f"/products/{added['id']}"
    lab.hint(stored)
    when = f"a product had been added with a purchase price of {cost}"
    send(lab, "PATCH", path, {"price": cost - 1}, expect=LOSS, when=when, on_500=stored)
    send(lab, "PATCH", path, {"price": cost}, when=when, on_500=stored)
    lab.hint(compare)
    prices = {"price": cost, "purchase_price": cost}
    patches = [("PATCH", SHOP + path, {field: n}) for field in prices for n in draw.integers(1, 2 * cost, count=3)]
    lab.compare(reprice, prices, draw.sequence(patches))
    prices = {"price": cost + 1, "purchase_price": 1}
    send(lab, "PATCH", path, prices)
    lab.hint(ONE_STEP)
    # Either change is valid by itself, but together they would make a loss.
    rivals = [("PATCH", SHOP + path, {"price": cost - 1}), ("PATCH", SHOP + path, {"purchase_price": cost})]
    lab.compare(reprice, prices, [rivals])
    lab.hint("Let a Pydantic model validate the body. The traceback is in the logs.")
    lab.assert_no_500("PATCH", SHOP + path, ASSAM)


@pytest.mark.points(2)
def test_writing_hides_the_purchase_price(lab, draw):
    """No response to a POST or PATCH contains the purchase price, not even an error"""
    secret = draw.integer(100_001, 799_999)
    new = ASSAM | {"price": 900_000, "purchase_price": secret}
    product, response = create(lab, new)
    path = f"/products/{product['id']}"
    model = "POST and PATCH return a product too, so they need the same `response_model` as GET."
    lab.hint(model)
    expect_only_public(response.json(), "POST /products")
    for method, target, body in (
        ("PATCH", path, {"price": 800_000}),
        ("PATCH", path, {"purchase_price": secret}),
        ("PATCH", path, {}),
        ("PATCH", path, {"price": 5}),
        ("PATCH", path, {"name": None}),
        ("PATCH", path, {"price": 0}),
        ("POST", "/products", new | {"price": 5}),
    ):
        response = lab.request(method, SHOP + target, json=body)
        what = f"{method} {target} with {json.dumps(body)}"
        # Other checks judge these statuses, except that the first request must work.
        if body == {"price": 800_000}:
            lab.hint("This check needs a working PATCH endpoint.")
            assert response.ok, f"{what} got {response.summary}, expected 200"
        if response.ok:
            lab.hint(model)
            expect_only_public(response.json(), what)
        lab.hint("An error message is a response too. Say which rule was broken, without the stored values.")
        assert str(secret) not in response.text, (
            f"{what} got {response.summary}, expected a response without the purchase price ({secret})"
        )


@pytest.mark.points(2)
def test_openapi(lab):
    """The OpenAPI document describes what the endpoints really do"""
    document = send(lab, "GET", "/openapi.json").json()
    operations = {}
    for path, methods in document["paths"].items():
        parent, _, last = path.rpartition("/")
        shape = "/products/{id}" if parent == "/products" and last.startswith("{") else path
        operations |= {f"{method.upper()} {shape}": operation for method, operation in methods.items()}

    def fields(schema):
        """Returns the properties of a schema, following references."""
        if "$ref" in schema:
            return fields(document["components"]["schemas"][schema["$ref"].rpartition("/")[2]])
        return schema.get("properties", {})

    def body(part):
        return fields(part.get("content", {}).get("application/json", {}).get("schema", {}))

    def expect_fields(found, expected, what):
        assert set(found) == set(expected), (
            f"/openapi.json gives {what} the fields {sorted(found)}, expected {sorted(expected)}"
        )

    may_be_gone = lab.delete(f"{SHOP}/products/p-99").status == 404
    for name, success, errors in (
        ("GET /products", "200", ()),
        ("POST /products", "201", ("422",)),
        ("GET /products/{id}", "200", ("404",)),
        ("PATCH /products/{id}", "200", ("404", "422")),
        ("DELETE /products/{id}", "204", ("404",) if may_be_gone else ()),
    ):
        lab.hint("Write all five endpoints, with the paths in the table and no slash at the end. Include the router in main.py.")
        assert name in operations, f"/openapi.json lists {', '.join(operations)}, expected {name} too"
        operation = operations[name]
        responses, tags = operation["responses"], operation.get("tags", [])
        lab.hint('Give the router `tags=["products"]`.')
        assert "products" in tags, f"/openapi.json gives {name} the tags {tags}, expected 'products' among them"
        lab.hint("Set `status_code` in the decorator. FastAPI cannot document a status that is set inside the function.")
        assert success in responses, f"/openapi.json gives {name} the statuses {', '.join(responses)}, expected {success}"
        if "422" in errors:
            lab.hint("Declare the body as a Pydantic model with the fields that a client may send.")
            expect_fields(body(operation.get("requestBody", {})), ASSAM, f"the request body of {name}")
        if success != "204":
            lab.hint("FastAPI takes the fields from the endpoint's `response_model`. A plain `dict` tells it nothing.")
            product = body(responses[success])
            if name == "GET /products":
                product = fields(product.get("products", {}).get("items", {}))
            expect_fields(product, PUBLIC, f"a product in the response to {name}")
        for status in errors:
            lab.hint(f'FastAPI cannot see what your code raises. Declare it: `responses={{{status}: {{"model": Error}}}}`.')
            assert status in responses, (
                f"/openapi.json gives {name} the statuses {', '.join(responses)}, expected {status} too"
            )
            kind = body(responses[status]).get("detail", {}).get("type", "missing")
            assert kind == "string", f"in /openapi.json, the `detail` of a {status} from {name} is {kind}, expected string"
        if "{id}" not in name:
            lab.hint("The router's `responses` apply to all its endpoints. Declare the 404 only on those that look up an ID.")
            assert "404" not in responses, (
                f"/openapi.json gives {name} the statuses {', '.join(responses)}, expected no 404, because the collection always exists"
            )


def invalid(draw):
    """Returns fields that each break a rule of the brief."""
    return (
        *({field: None} for field in REQUIRED),
        {"name": ""},
        {"name": draw.integer(1, 99)},
        {"category": ""},
        {"category": [draw.word()]},
        {"price": 0},
        {"price": draw.integer(46, 99) + 0.5},
        {"price": draw.word()},
        {"purchase_price": 0},
        {"purchase_price": draw.integer(-99, -1)},
        {"purchase_price": 1.5},
        {"description": draw.integer(1, 99)},
    )


def undeclared(draw):
    return {"id": "p-2"}, {"id": draw.id("p-")}, {"prize": 50}, {draw.word(): 50}


def reprice(prices, request):
    """A model of a PATCH that changes a product's price or purchase price."""
    reason = f"a product had a price of {prices['price']} and a purchase price of {prices['purchase_price']}"
    merged = prices | request.json
    if merged["price"] < merged["purchase_price"]:
        return set(LOSS), reason
    prices.update(merged)
    return 200, {"price": merged["price"]}, reason


def send(lab, method, path, body=None, expect=200, when="", on_500=None, on_422=None):
    """Sends a request, which must get the expected status, or one of several."""
    statuses = expect if isinstance(expect, tuple) else (expect,)
    response = lab.request(method, SHOP + path, json=body)
    what = f"{lead(when)}{method} {path}" + ("" if body is None else f" with {json.dumps(body)}")
    if response.status not in statuses:
        if on_422 and response.status in LOSS:
            lab.hint(on_422)
        diagnose(lab, method, response, on_500)
    assert response.status in statuses, f"{what} got {response.summary}, expected {' or '.join(map(str, statuses))}"
    if response.status >= 400:
        has_detail = '"detail"' in response.text and isinstance(response.json().get("detail"), str)
        if not has_detail:
            lab.hint("Raise an `HTTPException` with a string, or a `RequestValidationError` for the handler in main.py.")
        assert has_detail, f"{what} got {response.summary}, expected a string in `detail`"
    return response


def diagnose(lab, method, response, on_500):
    """Chooses the hint for mistakes that can show in any request."""
    if response.status == 307:
        lab.hint('307 redirects to the same path with a slash at the end. For the collection, use the path "", not "/".')
    elif response.status == 405:
        lab.hint(
            f"405 means that the path exists, but not for {method}. "
            f"Add a function with `@router.{method.lower()}`, and no slash at the end of its path."
        )
    elif response.status == 422 and "id: Extra inputs" in response.text:
        lab.hint("The input model has no `id`. Remove it from the merged copy before you validate that.")
    elif response.status == 404 and '"Not Found"' in response.text:
        lab.hint(
            "No endpoint has this path. Does main.py call `app.include_router`? "
            "The router adds its prefix to each path, so do not repeat it in the decorators."
        )
    elif response.status == 500 and "extra_forbidden" in str(lab.logs("orders")):
        lab.hint(
            'A model with `extra="forbid"` was given a stored product, which has more fields than it declares. '
            "A response model must not forbid them, even by inheritance, and an input model must not be given the `id`."
        )
    elif response.status == 500 and "('response', 'id')" in str(lab.logs("orders")):
        lab.hint("The product that you returned has no string in `id`. The input model has no ID, so add it to the dict that you store.")
    elif response.status == 500:
        lab.hint(on_500 or "Your code raised an exception, or its result did not fit the response model. Read the logs.")


def create(lab, new, taken=GIVEN, when=""):
    """Adds a product. Returns its public fields, and the response."""
    response = send(lab, "POST", "/products", new, expect=201, when=when, on_422=VALID)
    found = response.json()
    product_id = found.get("id") if isinstance(found, dict) else None
    assert isinstance(product_id, str), f"POST /products got {response.summary}, expected a product with a string as its `id`"
    used = [product["id"] for product in taken]
    if product_id in used:
        lab.hint("Take each ID from `next(NUMBERS)`. An ID that is calculated from PRODUCTS repeats after a DELETE.")
    assert product_id not in used, (
        f"{lead(when)}POST /products returned the ID {product_id}, expected one that no product has ever had"
    )
    product = public(new | {"id": product_id})
    expect_product(found, product, f"POST /products with {json.dumps(new)}")
    return product, response


def listed(lab, path, when="", on_500=None):
    response = send(lab, "GET", path, when=when, on_500=on_500)
    body = response.json()
    products = body.get("products") if isinstance(body, dict) else None
    is_list = isinstance(products, list) and all(isinstance(product, dict) for product in products)
    if not is_list:
        lab.hint('Wrap a list of the products in an object: `{"products": list(PRODUCTS.values())}`.')
    assert is_list, f"GET {path} got {response.summary}, expected an object with a list of products in `products`"
    return products


def expect_list(lab, expected, when="", category=None, on_500=None):
    path = "/products" if category is None else f"/products?category={quote(category)}"
    products = listed(lab, path, when, on_500)
    ids, expected_ids = ([product.get("id") for product in some] for some in (products, expected))
    assert ids == expected_ids, f"{lead(when)}GET {path} lists the IDs {ids}, expected {expected_ids}"
    for found, product in zip(products, expected):
        expect_product(found, product, f"{lead(when)}GET {path}")


def expect_catalogue(lab, expected, when):
    expect_list(lab, expected, when)
    for product in expected:
        path = f"/products/{product['id']}"
        expect_product(send(lab, "GET", path, when=when).json(), product, f"{lead(when)}GET {path}")


def expect_product(found, expected, what):
    """Other fields are left to the checks on the purchase price."""
    is_same = isinstance(found, dict) and public(found) == expected
    assert is_same, f"{what} shows {json.dumps(found)}, expected {json.dumps(expected)} in it"


def expect_only_public(found, what):
    assert isinstance(found, dict), f"{what} shows {json.dumps(found)}, expected a product"
    others = [field for field in found if field not in PUBLIC]
    assert not others, f"{what} shows a product with {', '.join(others)}, expected only {', '.join(PUBLIC)}"


def public(product):
    return {field: product.get(field) for field in PUBLIC}


def lead(when):
    return f"{when}, and " if when else ""
