"""What callers get when orders refuses a request. Each check starts with a fresh service that has two orders."""

import pytest

ORDERS = "http://orders:8001/orders"

WHERE = "The message says what is wrong, but not where. In your handler, put the last part of `loc` into it, too."


@pytest.mark.points(2)
@pytest.mark.hint("Refuse only what cannot be done.")
def test_good_orders(lab):
    """Good orders still work, up to the last piece in stock"""
    lab.hint("Customers who do not say how many they want get one. Keep the default: `Field(default=1, ge=1)`.")
    place(lab, {"item": "cup"}, quantity=1, total=12)
    lab.hint("One cup is a good order. `ge=1` allows 1, `gt=1` does not.")
    place(lab, {"item": "cup", "quantity": 1}, quantity=1, total=12)
    lab.hint("Refuse only what cannot be done. If five teapots are left, a customer can buy all five.")
    place(lab, {"item": "kettle", "quantity": 2}, quantity=2, total=120)
    place(lab, {"item": "teapot", "quantity": 5}, quantity=5, total=225)
    shown = lab.get(f"{ORDERS}/o-6")
    assert shown.status == 200, f"o-6 had just been placed, and GET /orders/o-6 got {described(shown)}, expected 200"
    listed = lab.get(ORDERS)
    assert listed.status == 200, f"GET /orders got {described(listed)}, expected 200"


@pytest.mark.points(3)
@pytest.mark.hint("Only whole numbers from 1 on make sense: `Field(default=1, ge=1)`. ge means \"greater than or equal to\".")
def test_quantities(lab):
    """A quantity of 0 or less is refused with a 422"""
    for quantity in (-3, 0):
        refused = place(lab, {"item": "cup", "quantity": quantity}, status=422)
        says(lab, refused, "quantity", what="name the wrong field", hint=WHERE)
    expect_no_new_orders(lab, "only 0 and -3 cups had been ordered")


@pytest.mark.points(2)
@pytest.mark.hint('Pydantic ignores fields that the model does not have, unless you write `class NewOrder(BaseModel, extra="forbid")`.')
def test_misspelled_fields(lab):
    """A misspelled field is refused with a 422"""
    refused = place(lab, {"item": "cup", "quantitty": 3}, status=422)
    says(lab, refused, "quantitty", what="name the misspelled field", hint=WHERE)


@pytest.mark.points(2)
@pytest.mark.hint("Raise `HTTPException(404, ...)` if the order is not in ORDERS, and name the order in the detail.")
def test_unknown_order(lab):
    """An order that does not exist gets a 404"""
    for order in ("o-99", "teapot"):
        refused = lab.get(f"{ORDERS}/{order}")
        explain_mistakes(lab, refused)
        assert refused.status == 404, f"there is no order {order}, and GET /orders/{order} got {described(refused)}, expected 404"
        says(lab, refused, order, what="name the order")


@pytest.mark.points(2)
@pytest.mark.hint("Raise `HTTPException(422, ...)` if the item is not in PRICES, and name the item in the detail.")
def test_unknown_item(lab):
    """An item that the shop does not sell is refused with a 422"""
    refused = place(lab, {"item": "elephant"}, status=422)
    says(lab, refused, "elephant", "item", what="name the item")
    expect_no_new_orders(lab, "only an elephant had been ordered")


@pytest.mark.points(4)
@pytest.mark.hint("Compare the quantity with the STOCK of the item, and raise `HTTPException(409, ...)` if it is larger. Say how many are left.")
def test_not_enough_in_stock(lab):
    """More than there is in stock gets a 409, and changes nothing"""
    refused = place(lab, {"item": "teapot", "quantity": 6}, status=409)
    says(lab, refused, "5", what="say how many are left")
    expect_no_new_orders(lab, "five teapots were in stock, and only six had been ordered")
    lab.hint("The refused order took its teapots out of the stock. Check everything first, and change STOCK and ORDERS only after that.")
    place(lab, {"item": "teapot", "quantity": 1}, status=201, when="five teapots were in stock, and an order for six had been refused")
    lab.hint("Refuse an order only if it wants more than there is. If four teapots are left, a customer can buy all four.")
    place(lab, {"item": "teapot", "quantity": 4}, status=201, when="four teapots were left")
    lab.hint("Each order takes its pieces out of the stock. Keep the line with `STOCK[new.item] -= new.quantity`.")
    place(lab, {"item": "teapot", "quantity": 1}, status=409, when="all five teapots had been sold")
    lab.hint("A large order is not bad data. Set no upper limit in the model: only the stock says how many are too many.")
    place(lab, {"item": "cup", "quantity": 1000}, status=409, when="40 cups were in stock")
    place(lab, {"item": "kettle", "quantity": 3}, status=201, when="ten kettles were in stock")
    refused = place(lab, {"item": "kettle", "quantity": 8}, status=409, when="seven kettles were left")
    hint = "The number in the message changes with each item and each order. Take it from `STOCK[new.item]`."
    says(lab, refused, "7", what="say that 7 kettles are left", hint=hint)


@pytest.mark.points(4)
@pytest.mark.hint("Write a handler for RequestValidationError. It returns a 422 whose `detail` is a string, as in all other errors.")
def test_one_shape(lab):
    """Each error has a `detail` that the app can show"""
    refused = lab.post(ORDERS, json={"item": "cup", "quantity": -3, "color": "red"})
    text = detail_of(lab, refused, "minus three cups with a `color` were ordered")
    lab.hint(WHERE)
    if "quantity" in text or "color" in text:
        lab.hint("The request had two mistakes. `error.errors()` has an entry for each, so go through all of them.")
    for field in ("quantity", "color"):
        assert field in text, f"`quantity` and `color` were wrong, and the `detail` was {short(text)}, expected both fields in it"
    lab.hint("Customers cannot read the raw list. Take only `msg` and the last part of `loc` from each entry.")
    assert "'loc'" not in text and '"loc"' not in text, f"the `detail` was {short(text)}, expected a message for people"
    too_few = detail_of(lab, lab.post(ORDERS, json={"item": "cup", "quantity": -3}), "minus three cups were ordered")
    unknown = detail_of(lab, lab.post(ORDERS, json={"item": "cup", "color": "red"}), "a cup with a `color` was ordered")
    lab.hint("The message says where the mistake is, but not what it is. Put the `msg` of each entry into it, too.")
    differ = too_few.replace("quantity", "color") != unknown.replace("quantity", "color")
    assert differ, f"minus three cups got {short(too_few)!r}, and an unknown field got {short(unknown)!r}, expected each to say what is wrong"
    lab.hint(
        "A mistake is not always in a field. If there is no body at all, `loc` is only ('body',), so do not expect a second part. "
        "The traceback is in the logs of orders."
    )
    detail_of(lab, lab.post(ORDERS), "POST /orders was sent without a body")
    detail_of(lab, lab.request("POST", ORDERS, body='{"item": "cup"', headers={"content-type": "application/json"}), "the body of POST /orders was broken JSON")
    lab.hint("All errors need the same `detail`, also those that you raise yourself.")
    detail_of(lab, lab.get(f"{ORDERS}/o-99"), "there is no order o-99")
    detail_of(lab, lab.post(ORDERS, json={"item": "elephant"}), "an elephant was ordered")
    detail_of(lab, lab.post(ORDERS, json={"item": "teapot", "quantity": 6}), "five teapots were in stock, and six were ordered")
    detail_of(lab, lab.get("http://orders:8001/invoices"), "there is no path /invoices")


def place(lab, new, status=201, when="", **expected):
    """POST /orders, which must get this status and, in the order that it returns, these fields."""
    response = lab.post(ORDERS, json=new)
    if response.status != status:
        explain_mistakes(lab, response)
    assert response.status == status, f"{when + ', and ' if when else ''}POST /orders with {new} got {described(response)}, expected {status}"
    if expected:
        order = response.json()
        assert isinstance(order, dict) and expected.items() <= order.items(), f"POST /orders with {new} returned {short(response.text)}, expected {expected} in it"
    return response


def explain_mistakes(lab, response):
    """Give a hint if the response shows a common mistake."""
    if response.status == 500:
        lab.hint(
            "500 means that the function raised an exception, or returned something that is not a dict. `raise` the HTTPException, do not return it. "
            "The traceback is in the logs of orders."
        )
    elif response.status == 200:
        lab.hint("200 means success, whatever the body says. `raise HTTPException(...)` returns an error response, and a JSONResponse needs its `status_code`.")
    elif response.status == 400:
        lab.hint("400 says that something is wrong, but not what. Use the status that the app expects.")


def says(lab, response, *words, what, hint=None):
    said = any(word in response.text for word in words)
    if hint and not said:
        lab.hint(hint)
    assert said, f"the {response.status} said {short(response.text)}, expected it to {what}"


def detail_of(lab, response, when):
    """The `detail` of an error response, which must be a string for people."""
    assert 400 <= response.status < 500, f"{when}, and orders returned {described(response)}, expected a 4xx"
    kind = response.headers.get("content-type") or "no content type"
    assert "json" in kind, f"{when}, and the body of the {response.status} had {kind}, expected JSON"
    body = response.json()
    text = body.get("detail") if isinstance(body, dict) else None
    assert isinstance(text, str) and text.strip(), f"{when}, and the {response.status} said {short(response.text)}, expected a `detail` that is a string"
    if "main.py" in text:
        lab.hint("`str(error)` also contains file names and lines of your code, which are nobody else's business. Build the message from `error.errors()`.")
    assert "main.py" not in text, f"{when}, and the detail tells callers about your code: {short(text)}"
    return text


def expect_no_new_orders(lab, when):
    listed = lab.get(ORDERS).json()["orders"]
    lab.hint("A refused order must not appear in the list. Check everything first, and change STOCK and ORDERS only after that.")
    assert len(listed) == 2, f"{when}, and GET /orders lists {len(listed)} orders, expected the first two"


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {short(response.text)}"


def short(text):
    return text if len(text) <= 200 else f"{text[:200]}..."
