"""What must hold in every check, and the traffic that tries to break it."""

import pytest
from test_postage import COPIES, GLOBAL, GUESSED, KILOGRAMS, POSTAGE, RATES, RULES, SCALES, pack, read

ALL_RATES = RATES | {"FR": 4}
MAX_KILOGRAMS = 10


@pytest.mark.promise
@pytest.mark.hint(f"{RULES} {GLOBAL}")
def applies_the_rules(history):
    """Each response follows from its own country and parcel, on every cloud"""
    for post, country, items in quotes(history):
        if not country or items is None or (post.faults() and not post.ok):
            continue
        if country not in ALL_RATES:
            expect_refusal(post, 404, country)
        elif set(items) <= KILOGRAMS.keys():
            expect_quote(post, ALL_RATES[country], sum(KILOGRAMS[item] for item in items))


@pytest.mark.promise
@pytest.mark.hint(f"{GUESSED} {SCALES}")
def never_guesses(history):
    """A request with a missing value or an unknown item gets an error"""
    for post, country, items in quotes(history):
        if not country or items is None or set(items) - KILOGRAMS.keys():
            assert post.status >= 400, f"{told(post)}, expected an error status"
    history.assert_no_leak()


@pytest.mark.promise
@pytest.mark.hint(COPIES)
def refuses_in_the_same_words(history):
    """All clouds give the same reason for refusing a country"""
    reasons = {}
    for post, country, items in quotes(history):
        if country and country not in ALL_RATES and items is not None:
            reason = reasons.setdefault(country, read(post.text))
            assert read(post.text) == reason, f"{told(post)}, expected {reason}, as before"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    for url in POSTAGE.values():
        traffic.route(lambda turn, url=url: ask(turn, url))
    traffic.run(rounds=6, vary=False)


def ask(turn, url):
    country = turn.choice([*ALL_RATES, *ALL_RATES, "fr", "DEU", "DE%20", "%C3%96"])
    items = turn.choice([pack(turn, turn.near(1, 10, 13))] * 4 + [["cup"] * turn.near(10), ["teapot", "Cup"]])
    return "POST", f"{url}?from=AT&to={country}", {"items": items, "note": "fragile"}


def quotes(history):
    """Each request for a price, with its country and its items."""
    for post in history.requests("POST /postage"):
        yield post, post.query.get("to"), (post.request_json or {}).get("items")


def told(post):
    return f"on {post.to}, {post} with {post.request_text} got {post.summary}"


def expect_quote(post, rate, kilograms):
    if kilograms > MAX_KILOGRAMS:
        expect_refusal(post, 422, str(kilograms))
    else:
        price = {"euros": rate * kilograms}
        assert post.status == 200 and read(post.text) == price, f"{told(post)}, expected 200 with {price}"


def expect_refusal(post, status, reason):
    assert post.status == status and reason in str(read(post.text).get("error")), (
        f"{told(post)}, expected {status} with an error that names {reason}"
    )
