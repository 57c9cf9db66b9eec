"""What must hold in every check, and the traffic that tries to break it."""

import pytest
import test_tokens as tokens
from test_tokens import ADD, FIRST_KEY, JWT, LIFETIME, ORDERS, PAYMENTS, REVOKE, SWITCH

EARLY_CHECKS = ["test_refund", "test_leaked_key", "test_logs"]
PRICES = {"o-1": 45, "o-2": 12, "o-3": 60}
# A Date header is rounded, and can be a second old.
SLACK = 3
DEFECTS = [
    *({"aud": audience} for audience in ("Payments", "pay", "", [], ["orders"], None)),
    *({"exp": expiry} for expiry in (0, -1, "never", None)),
    {"iss": None},
]


@pytest.mark.promise(except_in=["test_leaked_key", "test_logs"])
@pytest.mark.hint("Read the keys for every request, in both services, and try each one that `read_keys()` returns.")
def refunds_succeed(history):
    """Every legitimate refund is paid once, and recorded as coming from orders"""
    for request in history.requests("POST /orders/{id}/refund"):
        order = request.segments[1]
        if order in PRICES and not request.faults():
            assert request.ok, f"{request} got {request.summary}, expected 200"
            paid = [call.json() for call in request.calls if call.to == "payments" and call.ok]
            expected = [{"order_id": order, "amount": PRICES[order], "asked_by": "orders"}]
            assert paid == expected, f"for {request}, payments recorded {paid}, expected {expected}"


@pytest.mark.promise(except_in=[*EARLY_CHECKS, "test_stolen_token"])
@pytest.mark.hint("Create a new token for each call, with its receiver as `aud`, and work out `exp` at that moment.")
def issues_narrow_tokens(history):
    """Every token from orders is for its receiver alone, and expires on time"""
    for call in history.requests(from_="orders"):
        claims = claims_of(call)
        audience, expiry = claims.get("aud"), claims.get("exp")
        assert audience in (call.to, [call.to]), f'a token had the audience {audience!r}, expected "{call.to}"'
        assert isinstance(expiry, int | float), f"the token for {call.to} had `exp` {expiry!r}, expected a number"
        if "date" in call.headers:
            left = expiry - tokens.time_of(call)
            assert abs(left - LIFETIME) <= SLACK, f"a token was valid for {left:.0f} s, expected {LIFETIME} s"


@pytest.mark.promise(except_in=EARLY_CHECKS)
@pytest.mark.hint(
    "Let `jwt.decode` verify every token afresh, with the current keys and the same `audience` and `require` for each. "
    "Catch `jwt.InvalidTokenError`, which covers every defect."
)
def rejects_invalid_tokens(history):
    """payments returns 401 for every token that breaks a rule"""
    revoked = min((step.ended for step in history.requests(f"POST /{REVOKE}")), default=history.now)
    for request in history.requests("POST /refunds", to="payments"):
        if request.status and (defect := defect_of(request, revoked)):
            assert request.status == 401, f"{request} had {defect}, and got {request.summary}, expected 401"


@pytest.mark.promise
@pytest.mark.hint("Log what happened, but never a key or a token, not even an invalid one.")
def keeps_secrets(history):
    """No key or token appears in a log, and no key in a response"""
    for service in ("orders", "payments"):
        log = history.logs(service)
        assert FIRST_KEY not in log and not JWT.search(log), f"{service} logged a key or a token, expected neither"
    for request in history.requests():
        assert FIRST_KEY not in request.text, f"the response to {request} contains a key, expected none"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.setup(steal_a_token)
    traffic.route(lambda turn: ("POST", f"{ORDERS}/o-{turn.number % 3 + 1}/refund"))
    traffic.route(lambda turn: forged_request(turn, {}))
    forgery = traffic.route(lambda turn: forged_request(turn, DEFECTS[turn.number % len(DEFECTS)]))
    traffic.route("GET", PAYMENTS)
    traffic.crowd(len(DEFECTS), routes=[forgery])
    traffic.trouble("the key was being rotated", rotate_twice)
    if limit := traffic.find_limit("payments", above=2, most=20):
        traffic.trouble(f"payments got {limit} more keys", lambda lab: add_keys(lab, limit))
    traffic.run(rounds=1, vary=False)


def steal_a_token(lab):
    tokens.expect_refund(lab, "o-1", "")
    return tokens.real_token(lab)


def forged_request(turn, changes):
    header, claims = turn.given
    token = tokens.forge(header, claims | changes)
    return "POST", PAYMENTS, {"order_id": "o-666", "amount": 9999}, tokens.bearer(token)


def rotate_twice(lab):
    for step in (ADD, SWITCH, ADD):
        tokens.rotate(lab, step)
    yield
    for step in (SWITCH, REVOKE):
        tokens.rotate(lab, step)


def add_keys(lab, count):
    for _ in range(count):
        tokens.rotate(lab, ADD)
    yield


def token_of(request):
    found = JWT.search(request.request_headers.get("authorization", ""))
    return found[0] if found else ""


def claims_of(request):
    return tokens.decoded(token.split(".")[1]) if (token := token_of(request)) else {}


def defect_of(request, revoked):
    claims = claims_of(request)
    if claims.get("aud") not in ("payments", ["payments"]) or claims.get("iss") is None:
        return f"a token with the claims {claims}"
    if not isinstance(claims.get("exp"), int | float) or claims["exp"] < tokens.time_of(request):
        return f"a token whose `exp`, {claims.get('exp')!r}, was not in the future"
    signed, _, signature = token_of(request).rpartition(".")
    if request.sent >= revoked and signature == tokens.sign(signed, FIRST_KEY):
        return "a token signed with a revoked key"
    return None
