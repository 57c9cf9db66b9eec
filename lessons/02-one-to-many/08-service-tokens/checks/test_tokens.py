"""Whom payments trusts. Each check starts with no refunds, and with a single shared key that the thief has found."""

import base64
import hmac
import json
import re
from email.utils import parsedate_to_datetime

import pytest

ORDERS = "http://orders:8002/orders"
PAYMENTS = "http://payments:8002/refunds"
THIEF = "http://drawn_other:8002/thief"
SAFE = "http://safe:8002"
FIRST_KEY = "dev-key-5e1f0a9b8c7d6e5f4a3b2c1d0e9f"
LIFETIME = drawn_seconds
JWT = re.compile(r"eyJ[\w-]+\.eyJ[\w-]+\.[\w-]+")
MALFORMED = "half-a-token-7f3a"
ADD, SWITCH, REVOKE = "1-make-a-key", "2-sign-with-it", "3-drop-the-old-key"
STEPS = {
    ADD: "payments had been given another key",
    SWITCH: "orders had been switched to the new key",
    REVOKE: "the old key had been revoked",
}

AUDIENCE = (
    'Name exactly one audience in each token: `"aud": receiver`. Then have payments accept only its own: '
    '`jwt.decode(..., audience="payments")`.'
)
REFUND_FIRST = "This check builds on an ordinary refund, so make that work first."
REQUIRE = 'PyJWT checks `exp` only if it is present. Insist on it: `options={"require": ["exp", "iss"]}`.'
EXPIRY = (
    "`exp` is the time at which a token expires, in seconds. Set it to `int(time.time()) + drawn_seconds`, and let "
    "`jwt.decode` verify it without leeway."
)


@pytest.mark.points(3)
@pytest.mark.hint("orders and payments must agree on the claims. If one sets `aud`, the other must expect that name.")
def test_refund(lab):
    """Customers get their refunds, now and later"""
    expect_refund(lab, "o-1", "")
    lab.hint("Keep the `iss` claim, and keep returning it from `find_caller`.")
    paid, expected = lab.get(PAYMENTS).json()["refunds"], [{"order_id": "o-1", "amount": 45, "asked_by": "orders"}]
    assert paid == expected, f"o-1 was refunded once, and payments has {paid}, expected {expected}"
    lab.hint("Change only the token that orders sends. It must still call drawn_other after each refund.")
    assert lab.events("http.request", from_="orders", to="drawn_other"), (
        "o-1 was refunded, but drawn_other received no request, expected orders to tell it"
    )
    lab.sleep(60 * 60)
    lab.hint("Tokens expire, so orders needs fresh ones. Create a new token for each request.")
    expect_refund(lab, "o-2", "an hour had passed, and ")


@pytest.mark.points(5)
@pytest.mark.hint(AUDIENCE)
def test_stolen_token(lab, draw):
    """payments rejects every token that is not signed and addressed to it"""
    expect_refund(lab, "o-1", "")
    expect_refused(lab, lab.post(f"{THIEF}/use-a-token"), "a thief replayed the token for drawn_other against payments")
    for receiver in ("drawn_other", "payments"):
        audience = claims_sent_to(lab, receiver).get("aud")
        assert audience in (receiver, [receiver]), (
            f'the token for {receiver} had the audience {audience!r}, expected "{receiver}"'
        )
    expect_refused(lab, lab.post(PAYMENTS, json={"order_id": "o-666", "amount": 9999}), "a request had no token")
    expect_only_payments(lab, draw, "")

    expect_signature(lab, draw, "")
    expect_no_key_in_responses(lab)
    expect_refunds(lab, ["o-1"])


@pytest.mark.points(3)
@pytest.mark.hint(EXPIRY)
def test_old_token(lab, draw):
    """Every token expires after drawn_seconds seconds"""
    expect_lifetime(lab, "o-1")
    lab.sleep(draw.integer(10, 20))
    lab.hint("Create a new token for each request, and work out its `exp` at that moment.")
    expect_lifetime(lab, "o-2")
    token = token_sent_to(lab, "payments")
    expect_required_claims(lab, "")
    lab.hint(EXPIRY)
    lab.sleep(LIFETIME + 1)
    expect_refused(lab, ask_for_money(lab, token), f"a thief replayed a token that was {LIFETIME + 1} s old")
    expect_refunds(lab, ["o-1", "o-2"])


@pytest.mark.points(4)
@pytest.mark.hint(
    "During a rotation, several keys are valid. Try every key from `read_keys()`, and reject the token only if none "
    "of them works."
)
def test_new_key(lab, draw):
    """Refunds keep working throughout a key rotation, and the rules stay as strict"""
    lab.hint(REFUND_FIRST)
    expect_refund(lab, "o-1", "")
    lab.hint(None)
    first_token = real_token(lab)
    # The second rotation is restarted several times, so the signing key is first the oldest of three, then in the middle.
    steps = [ADD, SWITCH, REVOKE, ADD, ADD, SWITCH, *[ADD] * draw.integer(1, 4)]
    for number, step in enumerate(steps):
        rotate(lab, step)
        if step == ADD and number:
            lab.hint("There can be more than two keys. Loop over everything that `read_keys()` returns.")
        elif number:
            lab.hint("The keys change while the services are running. Read the file for every request.")
        now = time_of(expect_refund(lab, "o-2", f"{STEPS[step]}, and "))
        if number == 0:
            expect_signature(lab, draw, "during a key rotation, ")
            expect_only_payments(lab, draw, "during a key rotation, ")
            expect_required_claims(lab, "during a key rotation, ")
            lab.hint("Apply the same rules to every key, including the check of `exp`.")
            header, claims = real_token(lab)
            expired = ask_for_money(lab, forge(header, {**claims, "exp": int(now) - 1}))
            expect_refused(lab, expired, "during a key rotation, a thief sent a token that had just expired")
        elif number == 1:
            lab.hint("Apply the same rules to every key, including the check of `exp`.")
            token = token_sent_to(lab, "payments")
            lab.sleep(LIFETIME + 1)
            expect_refused(lab, ask_for_money(lab, token), "a thief replayed an expired token signed with the new key")
            lab.hint("Accept every key in the file for as long as it is there. Other replicas may still sign with it.")
            header, claims = first_token
            times = {name: claims[name] + LIFETIME for name in ("exp", "iat") if name in claims}
            late = forge(header, claims | times)
            response = lab.post(PAYMENTS, json={"order_id": "o-3", "amount": 60}, headers=bearer(late))
            assert response.ok, (
                f"the old key had not been revoked yet, and a token signed with it got {response.summary}, "
                "expected 200"
            )
    expect_refunds(lab, ["o-1", "o-2", "o-2", "o-3", *["o-2"] * (len(steps) - 2)])


@pytest.mark.points(4)
@pytest.mark.hint("Accept only the keys that `read_keys()` returns right now. If none of them works, raise a 401.")
def test_leaked_key(lab):
    """As soon as the old key is revoked, the thief can no longer use it"""
    lab.hint(REFUND_FIRST)
    expect_refund(lab, "o-1", "")
    lab.hint(None)
    token = token_sent_to(lab, "payments")
    for step in (ADD, SWITCH):
        rotate(lab, step)
        lab.post(f"{ORDERS}/o-2/refund")
    # The old key is in use until the last moment.
    ask_for_money(lab, token)
    rotate(lab, REVOKE)
    expect_refused(lab, ask_for_money(lab, token), "the old key had been revoked, and a thief replayed an old token")
    expect_refused(lab, lab.post(f"{THIEF}/use-the-key"), "the old key had been revoked, and a thief signed with it")


@pytest.mark.points(1)
@pytest.mark.hint("Logs are widely read and kept for a long time. Log what happened, but never a key or a token.")
def test_logs(lab):
    """No key or token ends up in a log"""
    lab.post(f"{ORDERS}/o-1/refund")
    lab.post(f"{THIEF}/use-a-token")
    for key in (FIRST_KEY, "x" * 32):
        ask_for_money(lab, forge({"alg": "HS256"}, {"iss": "orders", "aud": "payments", "exp": 1}, key))
    ask_for_money(lab, forge({"alg": "HS256"}, {"aud": "payments"}))
    ask_for_money(lab, MALFORMED)
    with lab.fault("http_abort", httpStatus=401, from_="orders", to="payments"):
        lab.post(f"{ORDERS}/o-1/refund")
    with lab.fault("down", from_="orders", to="drawn_other"):
        lab.post(f"{ORDERS}/o-1/refund")
    for step in (ADD, SWITCH, REVOKE):
        rotate(lab, step)
        lab.post(f"{ORDERS}/o-1/refund")
        lab.post(f"{THIEF}/use-a-token")
    for service in ("orders", "payments"):
        log = lab.logs(service)
        found = "a key" if has_key(lab, log) else "a token" if JWT.search(log) or MALFORMED in log else None
        assert not found, f"after some valid and invalid requests, the log of {service} contains {found}, expected none"
    expect_no_key_in_responses(lab)


def expect_no_key_in_responses(lab):
    lab.hint("Write your own error message, and never put a key into it.")
    for response in lab.events("http.response", from_="client"):
        text = " ".join([response.body.text, *(value for _, value in response.headers)])
        assert not has_key(lab, text), f"a response with the status {response.status} contains a key, expected none"


def has_key(lab, text):
    """Looks for the first key, and for the one that signed the latest token from orders."""
    signed, _, signature = token_sent_to(lab, "payments").rpartition(".")
    return FIRST_KEY in text or any(sign(signed, word) == signature for word in re.findall(r"[\w-]{43}", text))


def expect_lifetime(lab, order):
    now = time_of(expect_refund(lab, order, ""))
    for receiver in ("payments", "drawn_other"):
        expires = claims_sent_to(lab, receiver).get("exp")
        assert isinstance(expires, int | float), f"the token for {receiver} had `exp` {expires!r}, expected a number"
        assert abs(expires - now - LIFETIME) <= 3, (
            f"the token for {receiver} was valid for {expires - now:.0f} s, expected {LIFETIME} s"
        )


def expect_signature(lab, draw, when):
    lab.hint("Let `jwt.decode` verify the signature, and catch `jwt.InvalidTokenError`, which covers every defect.")
    header, claims = real_token(lab)
    for what, token in (
        ("a token that was not a JWT", draw.word()),
        ("a token signed with an unknown key", forge(header, claims, key=draw.word() * 6)),
        ("an unsigned token", forge({**header, "alg": "none"}, claims).rpartition(".")[0] + "."),
    ):
        expect_refused(lab, ask_for_money(lab, token), f"{when}a thief sent {what}")


def expect_refunds(lab, orders):
    lab.hint("Keep `find_caller` as a dependency, and return the `iss` claim from it, whichever key has worked.")
    paid = [(refund["order_id"], refund.get("asked_by")) for refund in lab.get(PAYMENTS).json()["refunds"]]
    expected = [(order, "orders") for order in orders]
    assert paid == expected, f"the thief was always rejected, and payments has recorded {paid}, expected {expected}"


def expect_only_payments(lab, draw, when):
    header, claims = real_token(lab)
    lab.hint(AUDIENCE)
    for audience in ("drawn_other", f"payments-{draw.word()}", "orders", draw.word()):
        token = forge(header, {**claims, "aud": audience})
        expect_refused(lab, ask_for_money(lab, token), f"{when}a thief sent a token for {audience}")
    lab.hint('Tokens from before your change have no `aud`. With `audience="payments"`, `jwt.decode` rejects them too.')
    token = forge(header, without(claims, "aud"))
    expect_refused(lab, ask_for_money(lab, token), f"{when}a thief sent a token without an audience")


def expect_required_claims(lab, when):
    header, claims = real_token(lab)
    for name in ("exp", "iss"):
        response = ask_for_money(lab, forge(header, without(claims, name)))
        lab.hint(REQUIRE)
        assert response.status == 401, (
            f"{when}a thief sent a signed token without `{name}`, and got {response.summary}, expected 401"
        )


def token_sent_to(lab, receiver):
    sent = lab.events("http.request", from_="orders", to=receiver)
    found = JWT.search(" ".join(value for _, value in sent[-1].headers)) if sent else None
    assert found, f"orders sent no JWT to {receiver}, expected one in the Authorization header"
    return found[0]


def claims_sent_to(lab, receiver):
    return decoded(token_sent_to(lab, receiver).split(".")[1])


def real_token(lab):
    """Returns the header and claims that orders last sent to payments, so that a forgery differs in one way only."""
    header, claims, _ = token_sent_to(lab, "payments").split(".")
    return decoded(header), decoded(claims)


def without(claims, name):
    return {each: value for each, value in claims.items() if each != name}


def forge(header, claims, key=FIRST_KEY):
    signed = ".".join(encoded(json.dumps(part).encode()) for part in (header, claims))
    return f"{signed}.{sign(signed, key)}"


def sign(text, key):
    return encoded(hmac.digest(key.encode(), text.encode(), "sha256"))


def bearer(token):
    return {"Authorization": f"Bearer {token}"}


def time_of(response):
    return parsedate_to_datetime(response.headers["date"]).timestamp()


def encoded(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def decoded(part):
    return json.loads(base64.urlsafe_b64decode(part + "=" * (-len(part) % 4)))


def rotate(lab, step):
    changed = lab.post(f"{SAFE}/{step}")
    assert changed.ok, f"POST /{step} got {changed.summary}, expected 200: leave the safe service unchanged"


def ask_for_money(lab, token):
    return lab.post(PAYMENTS, json={"order_id": "o-666", "amount": 9999}, headers=bearer(token))


def expect_refund(lab, order, when):
    since = lab.now
    response = lab.post(f"{ORDERS}/{order}/refund")
    assert response.status == 200, f"{when}POST /orders/{order}/refund got {response.summary}, expected 200"
    for notified in lab.events("http.response", from_="orders", to="drawn_other", since=since):
        assert notified.status == 200, f"{when}drawn_other returned {notified.status} to the token from orders, expected 200"
    return response


def expect_refused(lab, response, what):
    if response.status == 500:
        lab.hint("An invalid token is not a bug in payments. Catch `jwt.InvalidTokenError`, and raise a 401.")
    elif response.ok and ask_for_money(lab, "nonsense").ok:
        lab.hint("payments accepts any string as a token. Try each key, and raise a 401 if none of them works.")
    assert response.status == 401, f"{what}, and got {response.summary}, expected 401"
