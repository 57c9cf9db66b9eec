"""What must hold in every check, and the traffic that tries to break it."""

import base64
import json
import re
from email.utils import parsedate_to_datetime
from urllib.parse import parse_qsl, urlencode

import pytest
from test_sign_in import (
    ACCOUNTS,
    BACKUP_KEY,
    CUP,
    FORM,
    LIFETIME,
    PASSWORDS,
    READ,
    READ_ALL,
    SERVICE,
    SHOP,
    TOKEN,
    WRITE,
    account,
    listed,
    may_read,
    signature_of,
    signed,
)

ORDERS = f"{SERVICE}/orders"
AT_START = {"o-1": {"id": "o-1", "customer": "mia", "item": "teapot", "address": "12 Mill Lane"}}
GIVEN = {name: PASSWORDS[name] for name in ("mia", "sam")}
# The limits count characters, not bytes.
NEWCOMERS = {"007": "é" * 128, "sam2": "314159265358979", "admin": "a&b=c+d%20e\n\"f\" g"}
INVALID = [account("zoë"), account("ben٣"), account("Mia"), account("\nben"), account("ben", "é" * 14)]
SCOPES = [READ, WRITE, READ_ALL, READ.upper(), "orders:*"]


@pytest.mark.promise
@pytest.mark.hint("A 500 means that your code raised an exception. The traceback is in the logs.")
def never_fails(history):
    """No request causes a server error"""
    for request in history.requests():
        assert not request.is_uncertain, f"{outcome(request)}, expected a success or a 4xx"


# This check restarts the service, and can pass before there is a token endpoint.
@pytest.mark.promise(except_in=["test_hashes"])
@pytest.mark.hint("Follow the table for sign-up, and never alter a name or a password. Claim a name with `setdefault`.")
def passwords_open_their_accounts(history):
    """Each valid name can be taken once, and only its password gets a token"""
    history.assert_consistent(accounts, GIVEN, history.requests("POST /accounts", "POST /token"))


@pytest.mark.promise(except_in=["test_hashes"])
@pytest.mark.hint("Verify the password before you look at the scopes, and raise one and the same error if that fails.")
def fails_in_one_way(history):
    """Every failed sign-in gets the same error"""
    failed = [post for post in history.requests("POST /token") if not post.ok and is_plain(form_of(post))]
    for post in failed:
        expect_challenge(post)
        assert post.summary == failed[0].summary, f"{outcome(post)}, expected {failed[0].summary}, as for the others"


@pytest.mark.promise(except_in=["test_hashes", "test_sign_in", "test_failed_sign_in"])
@pytest.mark.hint("Build each token afresh, with the scopes of the account, or those of them that were requested.")
def tokens_fit_the_request(history):
    """Every token names its owner, lasts 15 minutes and has exactly the granted scopes"""
    for post in history.requests("POST /token"):
        if post.ok:
            expect_token(post, form_of(post))


@pytest.mark.promise(except_in=["test_sign_in", "test_cors"])
@pytest.mark.hint("Require exactly the scope in the table, and let `find_order` compare the owner with `sub`.")
def scopes_decide(history):
    """Every caller can do exactly what their token's scopes allow"""
    history.assert_consistent(shop, AT_START, history.requests("GET|POST|DELETE /orders*"))


@pytest.mark.promise
@pytest.mark.hint("Add `CORSMiddleware` to the whole app, with `allow_origins=[settings.SHOP_ORIGIN]`.")
def only_the_shop_may_read(history):
    """The shop's page can read every response, and no other page can read any"""
    for request in history.requests():
        if origin := request.request_headers.get("origin"):
            allowed = request.headers.get("access-control-allow-origin", "(none)")
            assert may_read(request, origin) == (origin == SHOP), (
                f"{request} from a page at {origin} got {request.status} with Access-Control-Allow-Origin: {allowed}, "
                f"expected {SHOP if origin == SHOP else 'no such header'}"
            )


@pytest.mark.promise(except_in=["test_sign_up"])
@pytest.mark.hint("Store only the hash, and keep passwords and hashes out of responses and logs, even for errors.")
def keeps_passwords_secret(history):
    """No response or log contains a password, and only the backup contains hashes"""
    texts = [(f"the response to {one}", one.text, one.path == "/backup") for one in history.requests()]
    for where, text, is_backup in [*texts, ("the log", history.logs("orders"), False)]:
        assert is_backup or "$argon2" not in text, f"{where} contains a hash, expected hashes only in the backup"
        for password in (PASSWORDS | NEWCOMERS).values():
            assert password not in text, f"{where} contains the password {password!r}, expected it to stay secret"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    passwords = GIVEN | NEWCOMERS

    def page(turn):
        return {"Origin": turn.choice([SHOP, SHOP, SHOP, f"{SHOP}:8443", "https://my.shop.example"])}

    def sign_in(turn, name, password):
        scope = " ".join(turn.choice(SCOPES) for _ in range(turn.integer(0, 3)))
        form = {"grant_type": "password", "username": name, "password": password, "scope": scope}
        return "POST", TOKEN, urlencode(form).encode(), FORM | page(turn)

    def caller(turn):
        token = signed(turn.choice(GIVEN), scope=" ".join(turn.sample(SCOPES, turn.integer(2, 4))))
        return {"Authorization": f"Bearer {token}", **page(turn)}

    traffic.route(lambda turn: ("POST", ACCOUNTS, account(*turn.choice(NEWCOMERS.items())), page(turn)))
    traffic.route(lambda turn: ("POST", ACCOUNTS, turn.choice([*INVALID, account("mia")]), page(turn)))
    traffic.route(lambda turn: sign_in(turn, *turn.choice(passwords.items())))
    traffic.route(lambda turn: sign_in(turn, turn.choice([*passwords, "x"]), turn.choice(passwords.values())))
    traffic.route(lambda turn: ("POST", ORDERS, CUP, caller(turn)))
    traffic.route(lambda turn: (turn.choice(["GET", "DELETE"]), f"{ORDERS}/o-{turn.near(2)}", None, caller(turn)))
    traffic.route(lambda turn: ("GET", ORDERS, None, caller(turn)))
    traffic.route("GET", f"{SERVICE}/backup", headers={"X-Backup-Key": BACKUP_KEY})
    send_in_turn(traffic, *life_of("zoe", f" Café {'x' * 80} "))
    traffic.run(rounds=3, vary=False)


def life_of(name, password):
    """Signs in too early, with nearly the right password, and with all scopes a while after asking for only one."""

    def sign_in(guess, scope=""):
        form = {"grant_type": "password", "username": name, "password": guess, "scope": scope}
        return "POST", TOKEN, urlencode(form).encode(), FORM

    def later(turn):
        turn.lab.sleep(10)
        return sign_in(password)

    sign_up = "POST", ACCOUNTS, account(name, password)
    return sign_in(password), sign_up, sign_in(password, READ), sign_in(password[:-1]), sign_in(password.lower()), later


def send_in_turn(traffic, *requests):
    """Adds a scenario with exactly this sequence, which a random order would seldom produce."""
    traffic.crowd(1, routes=[one if callable(one) else lambda _turn, one=one: one for one in requests])


def accounts(passwords, post):
    if post.path == "/token":
        return expect_sign_in(post, form_of(post), passwords)
    new = post.request_json
    if not is_valid(new):
        return expect_status(post, "the account was invalid", 422)
    name, others = new["username"], [422] if new.keys() - {"username", "password"} else []
    reason, status = ("the name was taken", 409) if name in passwords else ("the name was free", 201)
    expect_status(post, reason, status, *others)
    if post.ok:
        expect_fields(post, {"username": name})
        passwords[name] = new["password"]


def is_valid(new):
    match new:
        case {"username": str(name), "password": str(password)}:
            return re.fullmatch("[a-z0-9]{3,20}", name) and 15 <= len(password) <= 128
    return False


def expect_sign_in(post, form, passwords):
    if not is_complete(form):
        expect_status(post, "the form was incomplete", 422, *range(400, 500))
    elif passwords.get(form["username"]) != form["password"]:
        expect_status(post, "the name or the password was wrong", 401, 400)
    else:
        others = [400] if scopes_in(form) - scopes_of(form["username"]) else []
        expect_status(post, "the password was right", 200, *others)


def expect_token(post, form):
    name, asked, claims = form["username"], scopes_in(form), claims_of(str(post.json().get("access_token")))
    what = f"{name} signed in and asked for {listed(asked)}"
    assert claims.get("sub") == name, f"{what}, and got {post.summary}, expected a signed token for {name}"
    left = claims.get("exp", 0) - time_of(post)
    assert abs(left - LIFETIME) <= 5, f"{what}, and the token expires in {left:.0f} s, expected {LIFETIME} s"
    expected = scopes_of(name) & asked if asked else scopes_of(name)
    for where, found in (("token", scopes_in(claims)), ("response", scopes_in(post.json()))):
        assert found == expected, f"{what}, and the {where} has {listed(found)}, expected {listed(expected)}"


def shop(orders, request):
    expect_challenge(request)
    claims = claims_of(request.request_headers.get("authorization", "").removeprefix("Bearer "))
    if claims.get("exp", 0) < time_of(request):
        return expect_status(request, "there was no valid token", 401)
    is_collection = request.path == "/orders"
    needed = WRITE if request.method != "GET" else READ_ALL if is_collection else READ
    if needed in scopes_in(claims):
        return serve(orders, request, claims["sub"])
    # The service may look for the order before it looks at the scopes.
    is_visible = is_collection or orders.get(request.segments[1], {}).get("customer") == claims["sub"]
    expect_status(request, f"the token had {listed(scopes_in(claims))}", *([403] if is_visible else [403, 404]))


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


def form_of(post):
    return dict(parse_qsl(post.request_text))


def is_complete(form):
    return form.keys() >= {"username", "password"}


def is_plain(form):
    """Whether only the name or the password can be wrong."""
    return is_complete(form) and scopes_in(form) <= scopes_of(form["username"])


def scopes_of(name):
    return {READ, WRITE, READ_ALL} if name == "sam" else {READ, WRITE}


def scopes_in(fields):
    return set(str(fields.get("scope", "")).split())


def claims_of(token):
    """A token without the right signature has no claims."""
    content, _, signature = token.rpartition(".")
    return decode(content.partition(".")[2]) if signature == signature_of(content) else {}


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
