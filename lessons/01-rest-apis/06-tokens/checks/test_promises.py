"""What must hold in every check, and the traffic that tries to break it."""

import base64
import hmac
import json
from email.utils import parsedate_to_datetime

import pytest
from test_tokens import CUP, EARLIER, KEY, ORDERS, VERIFY, bearer, encode, signed, time_in

AT_START = {
    "o-1": {"id": "o-1", "customer": "mia", "item": "teapot", "address": "12 Mill Lane"},
    "o-2": {"id": "o-2", "customer": "ben", "item": "cup", "address": "3 Harbour Street"},
}
LEEWAY = 30


@pytest.mark.promise
@pytest.mark.hint("A 500 means that your code raised an exception. The traceback is in the logs.")
def never_fails(history):
    """No request causes a server error"""
    for request in history.requests():
        assert not request.is_uncertain, f"{outcome(request)}, expected a success or a 4xx"


@pytest.mark.promise
@pytest.mark.hint("Tell the caller only that the token is invalid. Keep the key and any exception out of the response.")
def keeps_the_key_secret(history):
    """No response reveals the key"""
    history.assert_no_leak(KEY)


@pytest.mark.promise
@pytest.mark.hint(f"{VERIFY} Then compare `sub` and `role` exactly, before you change anything.")
def the_token_decides(history):
    """Every caller can do exactly what their token allows"""
    history.assert_consistent(shop, AT_START, history.requests("/orders", "/orders/{id}"))


@pytest.mark.promise
@pytest.mark.hint("Raise one and the same 404 for an unknown order and for someone else's.")
def hides_in_one_way(history):
    """A 404 does not reveal whether the order exists"""
    first = {}
    for request in history.requests("/orders/{id}"):
        if request.status == 404:
            earlier = first.setdefault((str(request), request.request_headers.get("authorization")), request)
            assert request.json().get("detail") == earlier.json().get("detail"), (
                f"{outcome(request)}, expected {earlier.summary}, as for the same request before"
            )


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""

    def caller(turn):
        name = turn.choice(["mia", "mia", "ben", "ben", "Mia", "mia ", "staff"])
        role = turn.choice([None, "staff", "staff", "staf", "staff ", True])
        return bearer(signed(name, role=role)) | turn.choice([{}, {"X-Customer": "mia"}])

    def some_order(turn):
        return f"{ORDERS}/o-{turn.integer(1, 3 + turn.number // 8)}"

    def anywhere(turn, **claims):
        order = some_order(turn)
        method, url = turn.choice([("POST", ORDERS), ("GET", ORDERS), ("GET", order), ("DELETE", order)])
        headers = bearer(signed("mia", role=turn.choice([None, "staff"]), **claims)) | {"X-Customer": "mia"}
        return method, url, CUP if method == "POST" else None, headers

    flaws = [{"exp": None}, {"sub": None}, {"exp": EARLIER}, {"key": KEY[:-1]}, {"algorithm": "HS384"}]
    traffic.setup(time_in)
    traffic.route(lambda turn: ("POST", ORDERS, {"item": turn.word(), "address": f"1 {turn.name()} Way"}, caller(turn)))
    traffic.route(lambda turn: ("GET", some_order(turn), None, caller(turn)))
    traffic.route(lambda turn: ("DELETE", some_order(turn), None, caller(turn)))
    traffic.route(lambda turn: anywhere(turn, **turn.choice(flaws)))
    traffic.route(lambda turn: anywhere(turn, exp=turn.given + 45))
    traffic.route(lambda turn: ("GET", ORDERS, None, caller(turn)))
    traffic.window(45 + LEEWAY + 5)
    mia, ben = bearer(signed("mia")), bearer(signed("ben"))
    prying = [(method, f"{ORDERS}/o-3", None, ben) for method in ("GET", "DELETE")]
    own = [(method, f"{ORDERS}/o-3", None, mia) for method in ("GET", "DELETE", "GET")]
    roles = [("GET", ORDERS, None, bearer(signed("sam", role=role))) for role in ("staff", None, "", "Staff", 0)]
    send_in_turn(traffic, *prying, ("POST", ORDERS, CUP, mia), own[0], *prying, *own[1:], *prying, *roles)
    traffic.run(rounds=10, vary=False)


def send_in_turn(traffic, *requests):
    """Adds a scenario with exactly this sequence, which a random order would seldom produce."""
    traffic.crowd(1, routes=[one if callable(one) else lambda _turn, one=one: one for one in requests])


def shop(orders, request):
    expect_challenge(request)
    claims = verified_claims(request)
    is_malformed = request.query or (request.method == "POST" and request.request_json.keys() != CUP.keys())
    if is_malformed and request.status in (400, 422):
        return
    if claims is None or claims["exp"] < time_of(request) - LEEWAY:
        return expect_status(request, "there was no valid token", 401)
    is_doubtful = claims["exp"] <= time_of(request) + LEEWAY or not claims["sub"] or "nbf" in claims
    if is_doubtful and request.status == 401:
        return
    if (request.method, request.path) == ("GET", "/orders") and claims.get("role") != "staff":
        return expect_status(request, f"the token's role was {json.dumps(claims.get('role'))}", 403)
    serve(orders, request, claims["sub"])


def serve(orders, request, customer):
    """What a caller gets who may use the endpoint."""
    who = f"the token was for {customer!r}"
    match request.method, request.segments[1:]:
        case "POST", []:
            expect_status(request, who, 201)
            order = new_id(request, orders)
            orders[order] = request.request_json | {"id": order, "customer": customer}
            expect_fields(request, orders[order])
        case "GET", []:
            expect_status(request, "the token allowed listing all orders", 200)
            found = request.json().get("orders", [])
            assert len(found) == len(orders) and all(map(contains, found, orders.values())), (
                f"{outcome(request)}, expected {', '.join(orders) or 'no orders'} in full"
            )
        case _, [order] if order not in orders:
            expect_status(request, f"there was no order {order}", 404)
        case _, [order] if orders[order]["customer"] != customer:
            expect_status(request, f"{who}, {order} belonged to {orders[order]['customer']!r}", 404, 403)
            assert orders[order]["address"] not in request.text, f"{outcome(request)}, expected no details of the order"
        case "GET", [order]:
            expect_status(request, f"{who}, who owned {order}", 200)
            expect_fields(request, orders[order])
        case "DELETE", [order]:
            expect_status(request, f"{who}, who owned {order}", 204)
            del orders[order]


def verified_claims(request):
    """Returns the claims of a token that has the right signature, `sub` and `exp`, and otherwise None."""
    content, _, signature = request.request_headers.get("authorization", "").removeprefix("Bearer ").rpartition(".")
    if signature != encode(hmac.digest(KEY.encode(), content.encode(), "sha256")):
        return None
    header, claims = map(decode, content.split("."))
    return claims if header["alg"] == "HS256" and "sub" in claims and isinstance(claims.get("exp"), int) else None


def decode(part):
    return json.loads(base64.urlsafe_b64decode(part + "=="))


def time_of(request):
    return parsedate_to_datetime(request.headers["date"]).timestamp()


def expect_challenge(request):
    challenge = request.headers.get("www-authenticate", "")
    assert request.status != 401 or challenge.lower().startswith("bearer"), (
        f"{request} got 401 without the header `WWW-Authenticate: Bearer`, expected that header"
    )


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
