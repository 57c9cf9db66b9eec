"""What must hold in every check, and the traffic that tries to break it."""

import pytest
from recorded import PRICES
from test_quotes import CLOSE, MODEL, QUOTES, parcel_of, switch

SKEWED = ("capped", "rounded")
RECORDED = {name: {tuple(row[:3]): row[3] for row in rows} for name, rows in PRICES.items()}


@pytest.mark.promise
@pytest.mark.hint(
    "Prepare each parcel with the current model's own `preparation`, and round its price to the cent. Replace the "
    "model only once the new one has passed its parity test."
)
def serves_the_last_sound_model(history):
    """Every response comes from the last sound model that was chosen"""

    def model(state, request):
        if request.method == "PUT":
            expect_switch(state, request)
        elif request.method == "POST":
            expect_quote(state["name"], request)
        else:
            assert request.json().get("name") == state["name"], (
                f"{request} got {request.summary}, expected {state['name']}"
            )

    requests = history.requests("GET|PUT /model", "POST /quotes")
    for request in requests:
        assert not request.is_uncertain, f"{request} got {request.summary}, expected a status below 500"
    history.assert_consistent(model, {"name": "pytorch"}, requests)


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    traffic.route(lambda turn: ("PUT", MODEL, {"name": turn.choice(list(PRICES))}))
    traffic.route(lambda turn: ("PUT", MODEL, {"name": turn.choice([*SKEWED, turn.id("missing-")])}))
    quote = traffic.route(lambda turn: ("POST", QUOTES, parcel_of(turn.choice(PRICES["pytorch"]))))
    traffic.route(lambda turn: ("POST", QUOTES, parcel_of(turn.choice(PRICES["december"]))))
    traffic.route(unusual_quote)
    traffic.route("GET", MODEL)
    traffic.trouble("each model quoted its lightest and heaviest parcels", quote_extremes, routes=[quote])
    traffic.run(rounds=1, vary=False)


def unusual_quote(turn):
    service = turn.choice(["overnight", "economy", " express", "express ", "ECONOMY", "standards"])
    return "POST", QUOTES, parcel_of([turn.choice([0.1, 30]), turn.choice([1, 800]), service])


def quote_extremes(lab):
    for name, rows in PRICES.items():
        switch(lab, name)
        for row in (min(rows), max(rows)):
            lab.post(QUOTES, json=parcel_of(row))
    lab.post(QUOTES, json=parcel_of([1, 1, ""]))
    yield


def expect_switch(state, put):
    name = put.request_json["name"]
    expected = 200 if name in PRICES else 409 if name in SKEWED else 404
    assert put.status == expected, f"{put} with the name {name} got {put.summary}, expected {expected}"
    if put.ok:
        state["name"] = name


def expect_quote(name, post):
    what = f"the model was {name}, and {post} with {post.request_text} got {post.summary}"
    expected = 200 if any(row[2] == post.request_json["service"] for row in PRICES[name]) else 422
    assert post.status == expected, f"{what}, expected {expected}"
    if post.ok:
        price = post.json().get("price")
        assert isinstance(price, int | float) and price == round(price, 2), f"{what}, expected a price in whole cents"
        recorded = RECORDED[name].get(tuple(post.request_json.values()), price)
        assert abs(price - recorded) <= CLOSE, f"{what}, expected {recorded:.2f}"
