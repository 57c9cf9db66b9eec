"""Signing up, signing in, scopes and CORS. Each check starts with the accounts of Mia and Sam, and Mia's order o-1."""

import base64
import hashlib
import hmac
import json
import re
from email.utils import parsedate_to_datetime
from urllib.parse import urlencode

import pytest

SERVICE = "http://orders:8001"
ACCOUNTS, TOKEN = f"{SERVICE}/accounts", f"{SERVICE}/token"
KEY, BACKUP_KEY = "dev-key-0a1b2c3d4e5f60718293a4b5c6d7", "dev-backup-8f7e6d5c4b3a2910"
SHOP = "https://shop.example"
FORM = {"Content-Type": "application/x-www-form-urlencoded"}
PASSWORDS = {"mia": "milk goes in last", "sam": "brown paper and string", "ben": "two sugars and a biscuit"}
# 128 characters, with everything that a careless service trims, folds or cuts off.
ODD_PASSWORD = " Thé & crème + 100% ".ljust(126, "x") + "Z "
# The lesson's dummy password, and those that people tend to choose instead.
DUMMY_PASSWORDS = ("belongs to no account", "dummy", "dummypassword", "dummy password", "dummy-password")
READ, WRITE, READ_ALL = "orders:read", "orders:write", "orders:read-all"
CUP = {"item": "cup", "address": "1 Long Road"}
# What each endpoint needs, and what it then returns. Cancelling comes last, because the others need the order.
ENDPOINTS = (
    ("GET", "/orders/o-1", READ, 200),
    ("GET", "/orders", READ_ALL, 200),
    ("POST", "/orders", WRITE, 201),
    ("DELETE", "/orders/o-1", WRITE, 204),
)
ARGON2ID = re.compile(r"\$argon2id\$v=19\$m=(\d+),t=\d+,p=\d+\$([A-Za-z0-9+/]+)\$[A-Za-z0-9+/]+")
LIFETIME = 900


@pytest.mark.points(3)
@pytest.mark.races(schedules=1)
def test_sign_up(lab, draw):
    """Sign-up accepts valid accounts, and rejects the rest"""
    before = backup(lab)
    lengths, word = (14, 129, draw.integer(2, 13), draw.integer(130, 500)), draw.word()
    names = (word[:2], word.ljust(21, "0"), draw.name(), f"{word} ", f"{word}\n", f"{word}{draw.choice('/.-_@')}1")
    for what, body in (
        *((f"a password of {length} characters", account("ben", "x" * length)) for length in lengths),
        *((f"the username {name!r}", account(name)) for name in names),
        ("no password", {"username": "ben"}),
        ("no username", {"password": PASSWORDS["ben"]}),
    ):
        if what.startswith("the username"):
            lab.hint(
                'Match the whole name, exactly as it was sent: `Field(pattern="^[a-z0-9]{3,20}$")`. Without `^` and '
                "`$`, the pattern only has to match a part of it."
            )
        else:
            lab.hint("Describe the body with a Pydantic model that has the table's limits, and FastAPI returns a 422.")
        response = lab.post(ACCOUNTS, json=body)
        assert response.status == 422, f"POST /accounts with {what} got {response.summary}, expected 422"
    lab.assert_no_500("POST", ACCOUNTS, account("ben"))
    assert backup(lab) == before, "only invalid sign-ups were sent, and the backup has changed, expected no change"

    longest = draw.word().ljust(20, "0")
    for name, password in (("ben", "fifteen letters"), (longest, ODD_PASSWORD)):
        response = sign_up(lab, name, password)
        if fields(response).get("username") != name:
            lab.hint("Return the new account's `username`, and neither its password nor its hash.")
            raise AssertionError(f"POST /accounts got {response.summary}, expected {{'username': '{name}'}} in it")

    lab.hint("Raise a 409 if the name is in `ACCOUNTS`, and leave that account as it is.")
    before = backup(lab)
    for name in ("sam", longest):
        response = lab.post(ACCOUNTS, json=account(name, "this account is mine now"))
        assert response.status == 409, (
            f"POST /accounts for the taken name {name} got {response.summary}, expected 409"
        )
        assert backup(lab) == before, f"a second sign-up as {name} got 409 but changed the backup, expected no change"

    lab.hint("Sign-ups overlap in threads. Hash first, then claim the name in one step, with `ACCOUNTS.setdefault`.")
    name = draw.word()
    statuses = sorted(response.status for response in lab.burst(ACCOUNTS, times=2, method="POST", json=account(name)))
    assert statuses == [201, 409], f"two people signed up as {name} at once and got {statuses}, expected 201 and 409"

    lab.hint('The scopes of a new account come from `CUSTOMER_SCOPES`, never from the request. Use `extra="forbid"`.')
    for name, extra in (("anna", {"scopes": [READ_ALL]}), ("tom", {"scope": READ_ALL})):
        response = lab.post(ACCOUNTS, json=account(name) | extra)
        what = f"POST /accounts with {json.dumps(extra)} got {response.summary}"
        assert response.status in (201, 422), f"{what}, expected 422"
        assert backup(lab).count(READ_ALL) == before.count(READ_ALL), (
            f"{what}, and the backup shows that the scope was stored, expected that only Sam has it"
        )


@pytest.mark.points(3)
def test_hashes(lab):
    """Passwords are stored only as salted Argon2id hashes"""
    password = PASSWORDS["ben"]
    salts = {name: salt_of_new_account(lab, name, password) for name in ("ben", "anna")}
    lab.hint("Do not pass a salt. `hasher.hash(password)` draws a new, random one each time.")
    assert salts["ben"] != salts["anna"], (
        f"Ben and Anna signed up, and both hashes in the backup have the salt {salts['ben']}, expected different salts"
    )

    lab.hint("Keep passwords and hashes out of responses and logs, including those for errors.")
    for what, response in (
        ("a sign-up", lab.post(ACCOUNTS, json=account("tom"))),
        ("a sign-up with a taken name", lab.post(ACCOUNTS, json=account("ben"))),
        ("a sign-up without a name", lab.post(ACCOUNTS, json={"password": password})),
        ("a sign-in", sign_in(lab, "ben")),
        ("a failed sign-in", sign_in(lab, "mia", password)),
    ):
        assert not reveals(response.text, password), f"{what} got {response.summary}, expected no password or hash"
    for line in lab.logs("orders").splitlines():
        assert not reveals(line, password), f"orders logged {line[:200]!r}, expected no password or hash in the logs"

    lab.hint(None)
    lab.restart("orders")
    lab.wait_ready("orders")
    # A service that keeps its accounts across a restart cannot be asked for the same one again.
    if salts["ben"] not in backup(lab):
        again = salt_of_new_account(lab, "ben", password)
        lab.hint("A salt that follows from the username can be predicted. Let `hasher.hash(password)` draw one.")
        assert again != salts["ben"], (
            f"Ben signed up again after a restart and got the same salt {again}, expected a new one"
        )


@pytest.mark.points(3)
def test_sign_in(lab, draw):
    """The right password gets a token that works for 15 minutes"""
    token_for(lab, "mia")
    newcomer, chosen = draw.word(), ODD_PASSWORD.replace("xxxxxx", draw.word(), 1)
    sign_up(lab, newcomer, chosen)
    for name, password in (("sam", PASSWORDS["sam"]), (newcomer, chosen)):
        lab.sleep(draw.integer(30, 90))
        response, claims = token_for(lab, name, password)
        lab.hint("The `sub` claim is the username. Anyone can read a JWT, so keep the password and its hash out of it.")
        what = f"{name} signed in, and the token's claims are {json.dumps(claims)}"
        assert claims.get("sub") == name, f"{what}, expected `sub` to be {name!r}"
        assert not reveals(json.dumps(claims, ensure_ascii=False), password), f"{what}, expected no password or hash"

        lab.hint("Compute `exp` for each token, inside the endpoint: `int(time.time()) + 900`.")
        assert isinstance(claims.get("exp"), int | float), f"{what}, expected a number in `exp`"
        left = claims["exp"] - parsedate_to_datetime(response.headers["date"]).timestamp()
        assert abs(left - LIFETIME) <= 5, (
            f"{name} signed in, and the token expires in {left:.0f} s, expected {LIFETIME} s"
        )

        lab.hint('Next to `access_token`, return `"token_type": "bearer"` and `"expires_in": 900`.')
        kind, seconds = fields(response).get("token_type"), fields(response).get("expires_in")
        assert str(kind).lower() == "bearer", f"POST /token returned the `token_type` {kind!r}, expected 'bearer'"
        assert seconds == LIFETIME, f"POST /token returned the `expires_in` {seconds!r}, expected {LIFETIME}"

        lab.hint('Add the parameter `response: Response`, and set `response.headers["Cache-Control"] = "no-store"`.')
        for header, expected in (("Cache-Control", "no-store"), ("Pragma", "no-cache")):
            value = response.headers.get(header.lower()) or ""
            if header == "Pragma":
                lab.hint('OAuth 2 asks for a second header, for old caches: `response.headers["Pragma"] = "no-cache"`.')
            assert expected in value, f"POST /token returned {header}: {value or '(none)'}, expected {expected}"

        order = ask(lab, "POST", "/orders", response.json()["access_token"])
        lab.hint(
            "If the endpoints require scopes, the token needs a `scope` claim: one string, separated by spaces.",
            when=order.status in (403, 500),
        )
        assert order.status == 201, (
            f"{name} signed in, and POST /orders with the token got {order.summary}, expected 201"
        )


@pytest.mark.points(3)
def test_failed_sign_in(lab, draw):
    """A wrong password and an unknown name get the same error"""
    sign_up(lab, "ben", ODD_PASSWORD)
    # A service that remembers a successful sign-in would accept the attempts below.
    token_for(lab, "mia")
    stranger, guess = draw.word(), f"{draw.word()} goes in last"
    wrong = rejected(lab, f"as mia with the wrong password {guess!r}", "mia", guess)
    unknown = rejected(lab, f"with the unknown name {stranger}", stranger, guess)
    lab.hint("Raise one and the same error in both cases, and leave the name out of its message.")
    assert (wrong.status, wrong.text) == (unknown.status, unknown.text), (
        f"a wrong password got {wrong.summary}, but an unknown name got {unknown.summary}, expected the same"
    )
    seen = [(sorted(one.headers), one.headers.get("www-authenticate")) for one in (wrong, unknown)]
    assert seen[0] == seen[1], (
        f"a wrong password got the headers {dict(wrong.headers)}, but an unknown name got {dict(unknown.headers)}, "
        "expected the same"
    )
    if wrong.status == 401:
        expect_challenge(lab, wrong, "POST /token with a wrong password")
    lab.hint("Apply the rules for new passwords only at sign-up. At sign-in, a wrong password is just wrong.")
    short = sign_in(lab, "mia", "tea")
    assert short.text == wrong.text, f"a short, wrong password got {short.summary}, expected {wrong.summary}"

    rejected(lab, "as sam with Mia's password", "sam", PASSWORDS["mia"])
    rejected(lab, f"as {stranger} with Mia's password", stranger, PASSWORDS["mia"])
    lab.hint("The dummy hash is only there to take time. If there is no account, raise the 401 even after a match.")
    for password in DUMMY_PASSWORDS:
        response = sign_in(lab, stranger, password)
        assert (response.status, response.text) == (wrong.status, wrong.text), (
            f"POST /token with the unknown name {stranger} and the password {password!r} got {response.summary}, "
            f"expected {wrong.summary}"
        )
    if stored := ARGON2ID.search(backup(lab)):
        rejected(lab, "as mia with her hash from the backup", "mia", stored[0])
    for what, password in (
        ("in lower case", ODD_PASSWORD.lower()),
        ("without its outer spaces", ODD_PASSWORD.strip()),
        ("with its last letter changed", ODD_PASSWORD.replace("Z", "Y")),
    ):
        rejected(lab, f"as ben with his password {what}", "ben", password)

    lab.hint("Let `OAuth2PasswordRequestForm` read the form. It rejects one that is incomplete.")
    for body in ("", "grant_type=password&username=mia", "grant_type=password&username=mia&password=", "password=tea"):
        response = lab.post(TOKEN, body=body, headers=FORM)
        assert 400 <= response.status < 500, (
            f"POST /token with the form {body!r} got {response.summary}, expected 4xx"
        )


@pytest.mark.points(3)
def test_granted_scopes(lab, draw):
    """A token has only scopes that were requested and that the account has"""
    newcomer = draw.word()
    passwords = PASSWORDS | {newcomer: PASSWORDS["ben"]}
    sign_up(lab, newcomer, passwords[newcomer])
    customer = {READ, WRITE}
    for name, allowed, wanted in (
        ("mia", customer, ""),
        ("mia", customer, READ),
        ("mia", customer, f"{READ} {READ_ALL}"),
        (newcomer, customer, READ_ALL),
        (newcomer, customer, " ".join(draw.shuffled(["orders", draw.choice(customer), f"{draw.word()}:free"]))),
        ("sam", customer | {READ_ALL}, READ_ALL),
        ("sam", customer | {READ_ALL}, f"{WRITE} {READ}"),
        # The requests above must not have changed the accounts.
        ("sam", customer | {READ_ALL}, ""),
        ("mia", customer, ""),
        (newcomer, customer, ""),
    ):
        asked = set(wanted.split())
        response = sign_in(lab, name, passwords[name], scope=wanted)
        if response.status == 400 and asked - allowed and "access_token" not in response.text:
            continue
        what = f"{name} signed in and asked for {listed(asked)}"
        claim = claims_in(lab, response, what).get("scope", "")
        lab.hint('The `scope` claim is one string, not a list: `" ".join(scopes)`.')
        assert isinstance(claim, str), f"{what}, and the `scope` claim is {claim!r}, expected a string"
        granted, expected = set(claim.split()), allowed & asked if asked else allowed
        if granted - allowed:
            lab.hint("What the client asks for is only a wish. Keep just the scopes that the account has.")
        elif granted - expected:
            lab.hint("Grant all of the account's scopes only if the client has asked for none.")
        else:
            lab.hint(
                "Put the requested scopes that the account has into the `scope` claim, or all of the account's if "
                "`form.scopes` is empty. Leave the account itself unchanged."
            )
        assert granted == expected, f"{what}, and the token has {listed(granted)}, expected {listed(expected)}"
        lab.hint("Tell the client what it got: return the same string as `scope`, next to `access_token`.")
        told = fields(response).get("scope")
        assert isinstance(told, str) and set(told.split()) == granted, (
            f"{what}, and the `scope` in the response is {told!r}, expected {claim!r}"
        )


@pytest.mark.points(3)
def test_required_scopes(lab, draw):
    """Each endpoint requires its scope: 403 without it, and 401 without a valid token"""
    before = backup(lab)
    for method, path, needed, _ in ENDPOINTS:
        for scope in ("", *sorted({READ, WRITE, READ_ALL} - {needed}), f"{needed}-{draw.word()}", None):
            response = ask(lab, method, path, signed("mia", scope=scope))
            if response.status == 401:
                lab.hint("The token is valid, so return 403. A 401 would make the client sign in again, in vain.")
            elif response.status == 500 and scope is None:
                lab.hint('A token may have no `scope` claim. Read it with `claims.get("scope", "")`.')
            elif scope and needed in scope:
                lab.hint("Split the claim into a list first. On a string, `in` also finds part of a longer scope.")
            else:
                lab.hint(f'Give the endpoint `Security(read_token, scopes=["{needed}"])`, and enforce that scope.')
            has = "no `scope` claim" if scope is None else f"the scope {scope!r}"
            assert response.status == 403, (
                f"{method} {path} with Mia's token, which has {has}, got {response.summary}, expected 403"
            )
        lab.hint("Verify the token before you look at its scopes. Without a valid token, the status is 401.")
        for what, token in (("no token", None), ("an expired token", signed("mia", scope="", exp=1))):
            response = ask(lab, method, path, token)
            assert response.status == 401, f"{method} {path} with {what} got {response.summary}, expected 401"
            expect_challenge(lab, response, f"{method} {path} with {what}")
    lab.hint("Enforce the scope in a dependency, so that the endpoint never runs without it.")
    assert backup(lab) == before, "every request was rejected, and yet the backup has changed, expected no change"

    lab.hint("The scope replaces the role. Remove `require_staff`, and look at the `scope` claim alone.")
    response = ask(lab, "GET", "/orders", signed("sam", scope=READ, role="staff"))
    assert response.status == 403, (
        f"GET /orders with the role staff and only {READ} got {response.summary}, expected 403"
    )
    lab.hint("Require only the scope in the table, whatever else the token has. Remove `require_staff` as well.")
    several = " ".join(draw.shuffled([f"{draw.word()}:read", READ, WRITE]))
    for method, path, scope, status in (("GET", "/orders/o-1", several, 200), *ENDPOINTS):
        response = ask(lab, method, path, signed("mia", scope=scope))
        assert response.status == status, (
            f"{method} {path} with the scope {scope!r} got {response.summary}, expected {status}"
        )


@pytest.mark.points(2)
def test_cors(lab, draw):
    """A browser lets the shop's page call the API, and no other page"""
    for method, path, _, _ in (*ENDPOINTS, ("POST", "/accounts", None, None)):
        needed = ["authorization", "content-type"] if method == "POST" else ["authorization"]
        response = preflight(lab, SHOP, method, path, needed)
        what = f"the shop's preflight for {method} {path} got {response.summary}"
        if response.status == 400 and "method" in response.text:
            lab.hint("`allow_methods` must list GET, POST and DELETE. By default, only GET is allowed.")
        elif response.status == 400 and "headers" in response.text:
            lab.hint('The page sends its token in a header, so you need `allow_headers=["Authorization"]`.')
        else:
            lab.hint("Add `CORSMiddleware` to the app, with `allow_origins=[settings.SHOP_ORIGIN]`.")
        assert response.ok and may_read(response, SHOP), (
            f"{what}, expected 200 with Access-Control-Allow-Origin: {SHOP}"
        )
        assert method != "DELETE" or {"delete", "*"} & values(response, "access-control-allow-methods"), (
            f"{what}, expected DELETE in Access-Control-Allow-Methods"
        )
        # A browser never takes `*` to include Authorization.
        headers = values(response, "access-control-allow-headers")
        assert "authorization" in headers and ("*" in headers or set(needed) <= headers), (
            f"{what}, expected {' and '.join(needed)} in Access-Control-Allow-Headers"
        )
    lab.hint(
        "Every response needs the header, or the page cannot even see its status. `CORSMiddleware` adds it to all."
    )
    token = signed("mia", scope=READ)
    for path, sent in (("/orders/o-1", token), ("/orders/o-1", None), ("/orders", token)):
        response = ask(lab, "GET", path, sent, {"Origin": SHOP})
        assert may_read(response, SHOP), (
            f"GET {path} from the shop's page got {response.summary}, expected Access-Control-Allow-Origin: {SHOP}"
        )
    lab.hint("Allow exactly one origin, in a list: `allow_origins=[settings.SHOP_ORIGIN]`.")
    other = f"{draw.word()}.example"
    for origin in (f"https://{other}", f"{SHOP}.{other}", "http://shop.example", SHOP[:-1], "null"):
        for what, response in (
            ("a preflight", preflight(lab, origin, "GET", "/orders/o-1", ["authorization"])),
            ("GET /orders/o-1", ask(lab, "GET", "/orders/o-1", token, {"Origin": origin})),
        ):
            assert not may_read(response, origin), (
                f"{what} from a page at {origin} got Access-Control-Allow-Origin: "
                f"{response.headers['access-control-allow-origin']}, expected no such header"
            )


@pytest.mark.points(1)
def test_the_rest_still_works(lab):
    """Orders stay private, the backup needs its key, and /health needs nothing"""
    everything = f"{READ} {WRITE} {READ_ALL}"
    lab.hint("A scope does not say whose order it is. `find_order` must still compare the owner with `sub`.")
    for method in ("GET", "DELETE"):
        response = ask(lab, method, "/orders/o-1", signed("sam", scope=everything))
        assert response.status in (403, 404), (
            f"Sam sent {method} /orders/o-1 for Mia's order, and got {response.summary}, expected 404"
        )
    lab.hint("Leave `export_backup` and `health` as they were.")
    for what, token in (("no token", None), ("Sam's token", signed("sam", scope=everything))):
        response = ask(lab, "GET", "/backup", token)
        assert response.status in (401, 403), (
            f"GET /backup with {what} and no key got {response.summary}, expected 403"
        )
    response = lab.get(f"{SERVICE}/health")
    assert response.status == 200, f"GET /health without a token got {response.summary}, expected 200"


def account(name, password=PASSWORDS["ben"]):
    return {"username": name, "password": password}


def sign_up(lab, name, password):
    response = lab.post(ACCOUNTS, json=account(name, password))
    if response.status != 201:
        lab.hint("Accept 3 to 20 lower-case letters or digits, and any password of 15 to 128 characters. Return 201.")
    assert response.status == 201, (
        f"POST /accounts for {name} with a password of {len(password)} characters got {response.summary}, "
        "expected 201"
    )
    return response


def salt_of_new_account(lab, name, password):
    before = backup(lab)
    sign_up(lab, name, password)
    after = backup(lab)
    lab.hint("Store only the hash from `hasher.hash(...)`, and nothing else that is made from the password.")
    raw = password.encode()
    for what, text in (
        ("the password itself", password),
        ("the password in Base64", base64.b64encode(raw).decode()),
        ("the password in hexadecimal", raw.hex()),
        *(
            (f"its fast {kind} hash", hashlib.new(kind, raw).hexdigest())
            for kind in ("md5", "sha1", "sha256", "sha512")
        ),
    ):
        assert text not in after, f"{name} signed up, and GET /backup shows {what}, expected only an Argon2id hash"
    lab.hint("Keep the account in `ACCOUNTS`, with a hash from `Argon2Hasher(memory_cost=settings.HASH_MEMORY)`.")
    new = list(ARGON2ID.finditer(after))
    for old in ARGON2ID.finditer(before):
        if same := [one for one in new if one[0] == old[0]]:
            new.remove(same[0])
    assert len(new) == 1, f"{name} signed up, and GET /backup shows {len(new)} new Argon2id hashes, expected 1"
    memory, salt = new[0].groups()
    assert int(memory) >= 1024, f"{name}'s hash in the backup has m={memory}, expected at least 1024 KiB of memory"
    return salt


def backup(lab):
    response = lab.get(f"{SERVICE}/backup", headers={"X-Backup-Key": BACKUP_KEY})
    if response.status != 200:
        lab.hint("The checks read the accounts through `export_backup`, so it has to keep working.")
    assert response.status == 200, f"GET /backup with its key got {response.summary}, expected 200"
    return response.text


def sign_in(lab, name, password=None, scope=""):
    form = {"grant_type": "password", "username": name, "password": password or PASSWORDS[name]}
    return lab.post(TOKEN, body=urlencode(form | ({"scope": scope} if scope else {})), headers=FORM)


def token_for(lab, name, password=None):
    response = sign_in(lab, name, password)
    return response, claims_in(lab, response, f"{name} signed in with the right password")


def claims_in(lab, response, what):
    """Returns the claims of the token in a response of /token, once its signature has been verified."""
    if response.status in (404, 405):
        lab.hint('Write the token endpoint in accounts.py: `@router.post("/token")`.')
    elif response.status == 422:
        lab.hint("The request is a form, not JSON. Read it with `Annotated[OAuth2PasswordRequestForm, Depends()]`.")
    else:
        lab.hint(
            'Call `hasher.verify(form.password, account["password_hash"])`, in that order, and return 200. Hashing the '
            "password again would draw a new salt, so the two hashes would never match."
        )
    assert response.status == 200, f"{what}, and POST /token got {response.summary}, expected 200"
    lab.hint('Return `jwt.encode(claims, settings.TOKEN_KEY, algorithm="HS256")` as `access_token`.')
    content, _, signature = str(fields(response).get("access_token")).rpartition(".")
    assert signature == signature_of(content), (
        f"{what}, and got {response.summary}, expected an `access_token` that is signed with TOKEN_KEY and HS256"
    )
    return json.loads(base64.urlsafe_b64decode(content.partition(".")[2] + "=="))


def rejected(lab, how, name, password):
    response = sign_in(lab, name, password)
    if response.status == 500 and name in PASSWORDS:
        lab.hint("A 500 means that your code raised an exception. The traceback is in the logs.")
    elif response.status == 500:
        lab.hint("An unknown name has no account and no hash. Look it up with `ACCOUNTS.get(...)`, and handle `None`.")
    elif response.ok:
        lab.hint("`hasher.verify` returns False if the password is wrong: raise a 401 then. Never alter a password.")
    else:
        lab.hint("Return 401 both for an unknown name and for a wrong password.")
    assert response.status in (400, 401), f"POST /token {how} got {response.summary}, expected 401"
    return response


def expect_challenge(lab, response, what):
    if not (response.headers.get("www-authenticate") or "").lower().startswith("bearer"):
        lab.hint("Every 401 needs a challenge. Pass `CHALLENGE` from tokens.py to the HTTPException.")
        raise AssertionError(f"{what} got 401 without the header `WWW-Authenticate: Bearer`, expected that header")


def ask(lab, method, path, token, headers=None):
    headers = (headers or {}) | ({"Authorization": f"Bearer {token}"} if token else {})
    return lab.request(method, SERVICE + path, json=CUP if method == "POST" else None, headers=headers)


def preflight(lab, origin, method, path, needed):
    headers = {
        "Origin": origin,
        "Access-Control-Request-Method": method,
        "Access-Control-Request-Headers": ",".join(needed),
    }
    return lab.request("OPTIONS", SERVICE + path, headers=headers)


def may_read(response, origin):
    return response.headers.get("access-control-allow-origin") in (origin, "*")


def values(response, header):
    return {value.strip().lower() for value in (response.headers.get(header) or "").split(",")}


def signed(name, *, exp=2_208_988_800, **more):
    """Returns a JWT that is signed with the service's key. A claim that is None is left out."""
    claims = {claim: value for claim, value in {"sub": name, "exp": exp, **more}.items() if value is not None}
    content = ".".join(encode(json.dumps(part).encode()) for part in ({"alg": "HS256", "typ": "JWT"}, claims))
    return f"{content}.{signature_of(content)}"


def signature_of(content):
    return encode(hmac.digest(KEY.encode(), content.encode(), "sha256"))


def encode(content):
    return base64.urlsafe_b64encode(content).rstrip(b"=").decode()


def reveals(text, password):
    return password in text or "$argon2" in text


def fields(response):
    try:
        body = response.json()
    except ValueError:
        return {}
    return body if isinstance(body, dict) else {}


def listed(scopes):
    return " ".join(sorted(scopes)) or "no scope"
