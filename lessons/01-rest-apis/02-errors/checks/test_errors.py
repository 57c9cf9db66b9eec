"""What callers see when orders rejects a request. Each check starts with a fresh service that has two orders."""

import json
import re

import pytest

ORDERS = "http://orders:8001/orders"
PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
STOCK = {"teapot": 5, "cup": 40, "kettle": 10}
AS_JSON = {"content-type": "application/json"}
MANY_FIELDS = ("item", "quantity", "colour", "gift", "note", "voucher", "address")

WHERE = "The message says what is wrong, but not where. In your handler, include the last element of `loc`."
CHECK_FIRST = "Check everything first, and only then change STOCK and ORDERS."


@pytest.mark.points(2)
@pytest.mark.hint("Reject only what cannot be done.")
def test_good_orders(lab):
    """Valid orders still work, down to the last item in stock"""
    lab.hint("A customer who gives no quantity gets one item. Keep the default: `Field(default=1, ge=1)`.")
    placed = [accept(lab, {"item": "cup"})]
    lab.hint("One cup is a valid order. `ge=1` allows 1, but `gt=1` does not.")
    placed.append(accept(lab, {"item": "cup", "quantity": 1}))
    lab.hint("Reject only what cannot be done. A customer may buy everything that is left.")
    for item, quantity in (("kettle", 2), ("teapot", 5), ("cup", 38), ("kettle", 8)):
        placed.append(accept(lab, {"item": item, "quantity": quantity}))
    lab.hint("Keep storing each accepted order in ORDERS, and return it from `show_order`.")
    for order in [{"id": "o-1", "item": "teapot", "quantity": 1, "total": 45}, *placed]:
        shown = lab.get(f"{ORDERS}/{order.get('id')}")
        good = shown.status == 200 and shown.json() == order
        assert good, f"GET /orders/{order.get('id')} got {shown.summary}, expected 200 and {json.dumps(order)}"
    expect_orders(lab, 8, "six orders had been placed after the first two")


@pytest.mark.points(3)
@pytest.mark.hint(
    'The quantity must be a whole number of at least 1: `quantity: int = Field(default=1, ge=1)`. "ge" means '
    '"greater than or equal to".'
)
def test_quantities(lab, draw):
    """A quantity that is not a positive whole number is rejected with a 422"""
    for quantity in (draw.integer(-99, -2), 0, -1, draw.integer(1, 4) + 0.5, "many", None):
        rejected = place(lab, {"item": draw.choice(PRICES), "quantity": quantity}, status=422)
        says(lab, rejected, "quantity" in message_of(rejected).lower(), "name the invalid field", hint=WHERE)
    expect_nothing_changed(lab, "only orders with invalid quantities had been sent")


@pytest.mark.points(2)
@pytest.mark.hint(
    'Pydantic ignores fields that the model does not declare, unless you write `class NewOrder(BaseModel, '
    'extra="forbid")`.'
)
def test_misspelled_fields(lab, draw):
    """A misspelled or unknown field is rejected with a 422"""
    for field, rest in (("quantitty", {"item": "cup"}), ("total", {"item": "teapot", "quantity": 2})):
        rejected = place(lab, {**rest, field: 3}, status=422)
        says(lab, rejected, field in message_of(rejected).lower(), f"name the field `{field}`", hint=WHERE)
    for unknown in ({"id": "o-1"}, {draw.word(): None}):
        place(lab, {"item": "kettle", "quantity": 1, **unknown}, status=422)
    expect_nothing_changed(lab, "only orders with unknown fields had been sent")


@pytest.mark.points(2)
@pytest.mark.hint("Raise `HTTPException(404, ...)` if the order is not in ORDERS, and put its ID in the message.")
def test_unknown_order(lab, draw):
    """An order that does not exist gets a 404"""
    for order in (draw.id("o-"), "teapot", "o-3", "o-0", "o--1", "9b1deb4d-3b7d-4bad-9bdd-2b0d7b3dcb6d"):
        rejected = lab.get(f"{ORDERS}/{order}")
        if rejected.status != 404:
            explain_mistakes(lab, rejected)
        assert rejected.status == 404, (
            f"there is no order {order}, and GET /orders/{order} got {rejected.summary}, expected 404"
        )
        says(lab, rejected, order in message_of(rejected), "name the order")
    expect_orders(lab, 2, "only orders that do not exist had been requested")


@pytest.mark.points(2)
@pytest.mark.hint("Raise `HTTPException(422, ...)` if the item is not in PRICES, and put its name in the message.")
def test_unknown_item(lab, draw):
    """An item that the shop does not sell is rejected with a 422"""
    too_many = {"item": draw.word(), "quantity": draw.integer(41, 999)}
    for new in ({"item": "elephant"}, too_many, {"item": "tea"}, {"item": "cupboard"}):
        rejected = place(lab, new, status=422)
        text = message_of(rejected).lower()
        named = new["item"] in text or all(item in text for item in PRICES)
        says(lab, rejected, named, f"name the {new['item']}, or the items that the shop does sell")
    place(lab, {"item": ""}, status=422)
    expect_nothing_changed(lab, "only items that the shop does not sell had been ordered")


@pytest.mark.points(4)
@pytest.mark.hint(
    "Compare the quantity with the item's STOCK, and raise `HTTPException(409, ...)` if it is larger. "
    "Say how many are left."
)
def test_not_enough_in_stock(lab, draw):
    """An order for more than is in stock gets a 409 and changes nothing"""
    rejected = place(lab, {"item": "teapot", "quantity": 6}, status=409)
    says(lab, rejected, has_number(rejected, 5), "say how many are left")
    lab.hint(f"A rejected order must not appear in the list. {CHECK_FIRST}")
    expect_orders(lab, 2, "five teapots were in stock, and the only order had been for six")
    lab.hint(f"The rejected order reduced the stock. {CHECK_FIRST}")
    place(lab, {"item": "teapot", "quantity": 1}, when="five teapots were in stock after a rejected order for six")
    lab.hint("Reject an order only if it asks for more than is left. With four teapots left, a customer can buy four.")
    place(lab, {"item": "teapot", "quantity": 4}, when="four teapots were left")
    lab.hint(
        "Each order reduces the stock, so keep `STOCK[new.item] -= new.quantity`. "
        "An item that is sold out is still an item that the shop sells, so it gets a 409."
    )
    for new in ({"item": "teapot", "quantity": 1}, {"item": "teapot"}):
        rejected = place(lab, new, status=409, when="all five teapots had been sold")
    hint = "The number in the message changes with each item and each order. Read it from `STOCK[new.item]`."
    in_words = re.search(r"\b(no|none|nothing|zero|out)\b", message_of(rejected).lower())
    says(lab, rejected, has_number(rejected, 0) or in_words, "say that 0 teapots are left", hint=hint)
    lab.hint("A large order is not invalid. Set no upper limit in the model: only the stock decides what is too many.")
    for quantity in (41, 1000, 10**9):
        rejected = place(lab, {"item": "cup", "quantity": quantity}, status=409, when="40 cups were in stock")
    says(lab, rejected, has_number(rejected, 40), "say that 40 cups are left", hint=hint)
    lab.hint("Each item has its own stock. Compare the quantity with it, and then reduce it by that quantity.")
    place(lab, {"item": "kettle", "quantity": 3}, when="ten kettles were in stock")
    rejected = place(lab, {"item": "kettle", "quantity": 8}, status=409, when="seven kettles were left")
    says(lab, rejected, has_number(rejected, 7), "say that 7 kettles are left", hint=hint)
    lab.hint("Check the stock and reduce it in one go, without an `await` in between.")
    rush = lab.burst(ORDERS, times=3, method="POST", json={"item": "kettle", "quantity": 3})
    statuses = sorted(response.status for response in rush)
    assert statuses == [201, 201, 409], (
        f"seven kettles were left, and three simultaneous orders for three each got {statuses}, "
        "expected [201, 201, 409]"
    )
    lab.hint(f"A rejected order must not appear in the list. {CHECK_FIRST}")
    expect_orders(lab, 7, "five orders had been accepted after the first two, and the others rejected")
    lab.hint("Accept an order if its quantity is at most what is left, and reduce the stock by that quantity.")
    orders = [("POST", ORDERS, {"item": "cup", "quantity": quantity}) for quantity in draw.integers(1, 20, count=6)]
    lab.compare(sell, {"cup": 40}, draw.sequence(orders))


@pytest.mark.points(4)
@pytest.mark.hint(
    "Write a handler for RequestValidationError. It returns a 422 whose `detail` is a string, like all other errors."
)
def test_one_shape(lab):
    """Every error has a `detail` that the app can show"""

    def detail_for(new):
        return detail_of(lab, lab.post(ORDERS, json=new), f"POST /orders was sent with {json.dumps(new)}")

    for new, fields in (
        ({"item": "cup", "quantity": -3, "colour": "red"}, ("quantity", "colour")),
        ({"quantity": 0, "gift": True, "note": "Hi"}, ("item", "quantity", "gift", "note")),
        (dict.fromkeys(MANY_FIELDS), MANY_FIELDS),
    ):
        text = detail_for(new)
        missing = [field for field in fields if field not in text.lower()]
        several = "The request had several mistakes. `error.errors()` has an entry for each, so include them all."
        lab.hint(WHERE if len(missing) == len(fields) else several)
        assert not missing, (
            f"the fields {', '.join(fields)} were wrong, and the `detail` was {short(text)!r}, expected it to name each"
        )
    lab.hint("The message says where the mistake is, but not what it is. Include each entry's `msg`.")
    too_few, unknown = detail_for({"item": "cup", "quantity": -3}), detail_for({"item": "cup", "colour": "red"})
    assert too_few.lower().replace("quantity", "colour") != unknown.lower().replace("quantity", "colour"), (
        f"minus three cups got {short(too_few)!r}, and an unknown field got {short(unknown)!r}, "
        "expected each to say what is wrong"
    )
    lab.hint(
        "A mistake is not always in a field. Without a body, `loc` is just ('body',), and for broken JSON it ends "
        "with a number. The traceback is in the logs."
    )
    detail_of(lab, lab.post(ORDERS), "POST /orders was sent without a body")
    as_text = lab.post(ORDERS, body="one cup, please", headers={"content-type": "text/plain"})
    detail_of(lab, as_text, "POST /orders was sent with plain text")
    broken = lab.post(ORDERS, body='{"item": "cup"', headers=AS_JSON)
    detail_of(lab, broken, "POST /orders was sent with broken JSON")
    lab.hint("Every error needs a `detail` that is a string, including the errors that you raise yourself.")
    detail_of(lab, lab.get(f"{ORDERS}/o-99"), "there is no order o-99")
    detail_for({"item": "elephant"})
    detail_for({"item": "teapot", "quantity": 6})
    detail_of(lab, lab.get("http://orders:8001/invoices"), "there is no path /invoices")
    detail_of(lab, lab.delete(ORDERS), "/orders does not support DELETE")
    lab.hint("Your handler must cope with any invalid body. If it raised an exception, the traceback is in the logs.")
    for bad in lab.bad_inputs({"item": "cup", "quantity": 2}, huge=True):
        # The quantity is optional.
        if bad.body != json.dumps({"item": "cup"}):
            detail_of(lab, lab.post(ORDERS, body=bad.body, headers=AS_JSON), f"POST /orders was sent with {bad}")
    lab.hint("Look an item up in PRICES and STOCK under exactly the name that you checked.")
    for item in ("Cup", " cup "):
        # A shop may forgive the spelling, or reject it.
        if (response := lab.post(ORDERS, json={"item": item})).status != 201:
            detail_of(lab, response, f"POST /orders was sent with the item {item!r}")
    lab.hint("A body that does not fit the model gets a 422, whichever field is wrong.")
    for new in ({"quantity": 2}, {"item": ["cup"]}):
        place(lab, new, status=422)
    lab.hint("Keep exceptions and tracebacks in the log. Build the response only from `msg` and `loc`.")
    lab.assert_no_leak("main.py")


def sell(stock, request):
    """A model of POST /orders."""
    item, quantity = request.json["item"], request.json["quantity"]
    reason = f"the stock of {item}s was {stock[item]}"
    if quantity > stock[item]:
        return 409, reason
    stock[item] -= quantity
    return 201, {"total": PRICES[item] * quantity}, reason


def place(lab, new, status=201, when=""):
    """Sends POST /orders, which must return this status."""
    response = lab.post(ORDERS, json=new)
    if response.status == 200 and status == 201:
        lab.hint("An accepted order gets 201 Created. Keep `status_code=201` in the decorator.")
    elif response.status != status:
        explain_mistakes(lab, response)
    context = f"{when}, and " if when else ""
    assert response.status == status, (
        f"{context}POST /orders with {json.dumps(new)} got {response.summary}, expected {status}"
    )
    return response


def accept(lab, new):
    """Places a valid order, and returns it."""
    response = place(lab, new)
    quantity = new.get("quantity", 1)
    expected = {"item": new["item"], "quantity": quantity, "total": PRICES[new["item"]] * quantity}
    order = response.json()
    assert isinstance(order, dict) and expected.items() <= order.items(), (
        f"POST /orders with {json.dumps(new)} returned {short(response.text)}, expected {json.dumps(expected)} in it"
    )
    return order


def explain_mistakes(lab, response):
    """Sets a hint if the response points to a common mistake."""
    if response.status == 500:
        lab.hint(
            "500 means that the function raised an exception, or returned something that is not a dict. "
            "`raise` the HTTPException rather than returning it. The traceback is in the logs."
        )
    elif response.status == 200:
        lab.hint(
            "200 means success, whatever the body says. Use `raise HTTPException(...)`, "
            "or give your JSONResponse a `status_code`."
        )
    elif response.status == 400:
        lab.hint("400 says that something is wrong, but not what. Use the status that you agreed with Ben.")


def says(lab, response, said, what, hint=None):
    if hint and not said:
        lab.hint(hint)
    assert said, f"the {response.status} said {short(response.text)}, expected it to {what}"


def message_of(response):
    """Returns what the app shows: the `detail`, or the whole body if that is not a string yet."""
    body = response.json() if "json" in (response.headers.get("content-type") or "") else None
    detail = body.get("detail") if isinstance(body, dict) else None
    return detail if isinstance(detail, str) else response.text


def has_number(response, number):
    return re.search(rf"(?<!\d){number}(?!\d)", message_of(response)) is not None


def detail_of(lab, response, when):
    """Returns the `detail` of an error response, which must be a string."""
    assert 400 <= response.status < 500, f"{when}, and orders returned {response.summary}, expected a 4xx"
    kind = response.headers.get("content-type") or "no content type"
    assert "json" in kind, f"{when}, and the {response.status} had {kind}, expected JSON"
    body = response.json()
    text = body.get("detail") if isinstance(body, dict) else None
    assert isinstance(text, str) and text.strip(), (
        f"{when}, and the {response.status} said {short(response.text)}, expected a `detail` that is a string"
    )
    if "main.py" in text:
        lab.hint(
            "`str(error)` includes your code's file name and line number, which callers should never see. "
            "Build the message from `error.errors()`."
        )
    assert "main.py" not in text, f"{when}, and the `detail` reveals your code: {short(text)}"
    if "'loc'" in text or '"loc"' in text:
        lab.hint("Customers cannot read the raw list. Use only `msg` and the last element of `loc` from each entry.")
        raise AssertionError(f"{when}, and the `detail` was {short(text)}, expected a message for people")
    return text


def expect_orders(lab, number, when):
    response = lab.get(ORDERS)
    assert response.status == 200, f"{when}, and GET /orders got {response.summary}, expected 200"
    found = len(response.json()["orders"])
    assert found == number, f"{when}, and GET /orders lists {found} orders, expected {number}"


def expect_nothing_changed(lab, when):
    lab.hint(f"A rejected order must not appear in the list, or change the stock. {CHECK_FIRST}")
    expect_orders(lab, 2, when)
    # The stock is not visible, but the 409 for one item too many says how many are left.
    for item, left in STOCK.items():
        probe = lab.post(ORDERS, json={"item": item, "quantity": left + 1})
        # A missing or wrong stock check is reported by test_not_enough_in_stock.
        if probe.status == 409 and not has_number(probe, left):
            whole = lab.post(ORDERS, json={"item": item, "quantity": left})
            is_intact = whole.status == 201 or has_number(whole, left)
            assert is_intact, f"{when}, and an order for all {left} {item}s got {whole.summary}, expected 201"


def short(text):
    return text if len(text) <= 200 else f"{text[:200]}..."
