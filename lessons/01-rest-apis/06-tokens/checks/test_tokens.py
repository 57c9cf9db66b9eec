"""What customers and strangers get. Each check starts with o-1 of Mia's and o-2 of Ben's."""

import base64
import hashlib
import hmac
import json

import pytest

ORDERS = "http://orders:8001/orders"
KEY = "dev-key-0a1b2c3d4e5f60718293a4b5c6d7"
OTHER_KEY = "guessed-by-somebody-0a1b2c3d4e5f6071"
LATER, EARLIER = 2_208_988_800, 1_764_547_200  # 2040, and a month before this lab's first day


@pytest.mark.points(3)
@pytest.mark.hint(
    "Take the customer from the token, and only from there: `jwt.decode(..., KEY, algorithms=[\"HS256\"])` returns a dict, "
    "in which `sub` is the customer. The key is in the environment variable TOKEN_KEY."
)
def test_own_orders(lab):
    """With a token, customers order, and see what they have ordered"""
    for customer, own in (("mia", "o-1"), ("ben", "o-2")):
        expect(lab, "GET", f"/{own}", customer, 200, f"{own} is theirs")
        placed = expect(lab, "POST", "", customer, 201, "they order a kettle", json={"item": "kettle", "address": "1 Long Road"})
        found = placed.json()
        assert found.get("customer") == customer, f"{customer} ordered a kettle, and the order belongs to {found.get('customer')!r}"
        expect(lab, "GET", f"/{found['id']}", customer, 200, "they have just placed it")
        expect(lab, "DELETE", f"/{found['id']}", customer, 204, "they cancel it")


@pytest.mark.points(4)
@pytest.mark.hint("Compare the `customer` of the order with the one who is asking. Do it in `find_order`, because both endpoints use that.")
def test_other_orders(lab):
    """Nobody sees or cancels the order of somebody else"""
    for method in ("GET", "DELETE"):
        response = ask(lab, method, "/o-1", signed("ben"))
        if response.status == 401:
            lab.hint("401 means: I do not know who you are. But the service knows that this is Ben. Return 404, as if there were no such order.")
        assert response.status in (403, 404), f"o-1 is Mia's, and {method} /orders/o-1 with Ben's token got {described(response)}, expected 404"
    lab.hint("The order is gone, although the response was an error. Look whose it is before you change anything.")
    expect(lab, "GET", "/o-1", "mia", 200, "Ben could not cancel it")
    lab.hint("Everybody can write the header X-Customer. Take the name only from the token.")
    lie = lab.get(f"{ORDERS}/o-1", headers={"Authorization": f"Bearer {signed('ben')}", "X-Customer": "mia"})
    assert lie.status in (403, 404), f"o-1 is Mia's, and Ben asked for it with his token and `X-Customer: mia`, and got {described(lie)}, expected 404"
    lie = lab.post(ORDERS, json={"item": "cup", "address": "1 Long Road"}, headers={"Authorization": f"Bearer {signed('ben')}", "X-Customer": "mia"})
    good = not lie.ok or lie.json().get("customer") != "mia"
    assert good, f"Ben ordered a cup with his token and `X-Customer: mia`, and got {described(lie)}: he can order in Mia's name"
    lab.hint("Compare the two names with `!=`. With `in`, a part of the name is enough.")
    similar = ask(lab, "GET", "/o-1", signed("mi"))
    assert similar.status in (403, 404), f"o-1 is Mia's, and a customer called mi asked for it and got {described(similar)}, expected 404"
    lab.hint("Raise the same 404, with the same message, for an order that does not exist and for the order of somebody else.")
    hidden = ask(lab, "GET", "/o-1", signed("ben"))
    expect(lab, "DELETE", "/o-1", "mia", 204, "o-1 is theirs")
    gone = expect(lab, "GET", "/o-1", "ben", 404, "Mia has cancelled it")
    same = hidden.status == 403 or hidden.text == gone.text
    assert same, f"Ben got {described(hidden)} while o-1 existed, and {described(gone)} after Mia had cancelled it: he can tell which orders exist"


@pytest.mark.points(3)
@pytest.mark.hint("Without a token, the service does not know who is asking: 401. `HTTPBearer()` takes care of that, and the header X-Customer must not count any more.")
def test_no_token(lab):
    """Nobody gets in without a token, whatever the other headers say"""
    for method, path, body in (("GET", "/o-1", None), ("DELETE", "/o-1", None), ("POST", "", {"item": "cup", "address": "1 Long Road"})):
        response = lab.request(method, ORDERS + path, json=body, headers={"X-Customer": "mia"})
        if response.status == 403:
            lab.hint("403 means: I know you, and you may not do this. Here nobody has said who they are, so return 401.")
        elif response.status == 422:
            lab.hint("An endpoint still expects the header X-Customer.")
        assert response.status == 401, f"{method} /orders{path} without a token got {described(response)}, expected 401"


@pytest.mark.points(4)
@pytest.mark.hint("Let `jwt.decode` check the signature and the date, and turn each `jwt.InvalidTokenError` into a 401. Raise it, do not return it.")
def test_wrong_tokens(lab):
    """A token that is forged, changed or expired is worth nothing"""
    head, _, signature = signed("ben").split(".")
    wrong = {
        "Ben's token, in which somebody has changed the name to mia,": f"{head}.{signed('mia').split('.')[1]}.{signature}",
        "a token that somebody has signed with a key of their own": signed("mia", key=OTHER_KEY),
        "a token without a signature": signed("mia", algorithm="none"),
        "a token that has expired": signed("mia", expires=EARLIER),
        "something that is no token": "mia",
    }
    for what, token in wrong.items():
        response = ask(lab, "GET", "/o-1", token)
        if response.status == 500:
            lab.hint("Catch `jwt.InvalidTokenError`, which covers everything that can be wrong with a token, and raise the 401 instead of returning it.")
        elif what.endswith("expired"):
            lab.hint("`jwt.decode` refuses expired tokens, unless an option tells it not to.")
        assert response.status == 401, f"GET /orders/o-1 with {what} got {described(response)}, expected 401"
    lab.hint("`GET /orders` must check the token before it believes the role. Let the dependency for the staff get the token from `read_token`, too.")
    wrong = {
        "a staff token that somebody has signed with a key of their own": signed("sam", role="staff", key=OTHER_KEY),
        "a staff token that has expired": signed("sam", role="staff", expires=EARLIER),
    }
    for what, token in wrong.items():
        response = ask(lab, "GET", "", token)
        assert response.status == 401, f"GET /orders with {what} got {described(response)}, expected 401"


@pytest.mark.points(4)
@pytest.mark.hint("Write a dependency that raises a 403 unless the token says `role: staff`, and add it to the endpoint with `@app.get(\"/orders\", dependencies=[...])`.")
def test_staff(lab):
    """Only the staff sees all orders"""
    listed = ask(lab, "GET", "", signed("sam", role="staff"))
    assert listed.status == 200, f"Sam packs the parcels, and GET /orders with his token got {described(listed)}, expected 200"
    found = [order["id"] for order in listed.json()["orders"]]
    assert found == ["o-1", "o-2"], f"Sam packs the parcels, and sees {', '.join(found) or 'no order'}, expected o-1 and o-2"
    response = ask(lab, "GET", "", signed("ben"))
    if response.status == 500:
        lab.hint("Customers' tokens have no `role`. Read it with `token.get(\"role\")`, which returns None then.")
    elif response.status == 401:
        lab.hint("The service knows that this is Ben. Logging in again would not help him, so return 403.")
    assert response.status == 403, f"Ben is a customer, and GET /orders with his token got {described(response)}, expected 403"
    stranger = lab.get(ORDERS)
    assert stranger.status == 401, f"GET /orders without a token got {described(stranger)}, expected 401"
    lab.hint('Only the role counts, and it must be the right one. Compare `token.get("role")` with "staff".')
    colleague = ask(lab, "GET", "", signed("anna", role="staff"))
    assert colleague.status == 200, f"Anna's token has the role staff, too, and GET /orders with it got {described(colleague)}, expected 200"
    supplier = ask(lab, "GET", "", signed("tom", role="supplier"))
    assert supplier.status == 403, f"Tom's token has the role supplier, and GET /orders with it got {described(supplier)}, expected 403"


def expect(lab, method, path, customer, status, why, json=None):
    response = ask(lab, method, path, signed(customer), json)
    if response.status == 422:
        lab.hint("An endpoint still expects the header X-Customer. Take the customer from the token everywhere.")
    good = response.status == status
    assert good, f"{customer} sent {method} /orders{path} with a token ({why}), and got {described(response)}, expected {status}"
    return response


def ask(lab, method, path, token, json=None):
    return lab.request(method, ORDERS + path, json=json, headers={"Authorization": f"Bearer {token}"})


def signed(customer, *, role=None, expires=LATER, key=KEY, algorithm="HS256"):
    """A token as the shop's login makes them."""
    claims = {"sub": customer, "exp": expires, **({"role": role} if role else {})}
    content = ".".join(packed(json.dumps(part).encode()) for part in ({"alg": algorithm, "typ": "JWT"}, claims))
    signature = hmac.digest(key.encode(), content.encode(), hashlib.sha256) if algorithm != "none" else b""
    return f"{content}.{packed(signature)}"


def packed(content):
    return base64.urlsafe_b64encode(content).rstrip(b"=").decode()


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}".rstrip()
