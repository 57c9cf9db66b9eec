"""What must hold in every check, and the traffic that tries to break it."""

from collections import Counter

import pytest
from test_queue import FREED, JOIN, LIMIT, LOOP, MAILS, ORDERS, QUEUE, STORE, TWICE, mails

CAPACITY = 20


@pytest.mark.promise(except_in=["test_bad_address", "test_limit", "test_stop", "test_stop_after_an_error"])
@pytest.mark.hint(QUEUE)
def responds_at_once(history):
    """Within 0.2 s, a customer gets the order back, or a 503 with Retry-After"""
    history.assert_within(0.2, "POST /orders", "GET /orders")
    for post in filter(has_address, history.requests("POST /orders")):
        is_accepted = post.status == 201 and post.request_json.items() <= (post.json() or {}).items()
        assert is_accepted or (post.status == 503 and post.headers.get("retry-after")), (
            f"{post} got {post.summary}, expected 201 with {post.request_text}, or 503 with Retry-After"
        )


@pytest.mark.promise
@pytest.mark.hint(f"{LIMIT} {FREED}")
def rejects_only_when_full(history):
    """An order is rejected only while 20 others are waiting"""
    posts = history.requests("POST /orders")
    calls = history.requests("POST /mails", from_="orders")
    for post in (one for one in posts if one.status == 503):
        accepted = sum(one.ok and one.sent <= post.ended for one in posts)
        waiting = accepted - sum(call.ok and call.ended < post.sent for call in calls)
        assert waiting >= CAPACITY, f"{post} got 503 while at most {waiting} emails were waiting, expected 201"


@pytest.mark.promise(within=0, except_in=["test_bad_address", "test_stop", "test_stop_after_an_error"])
@pytest.mark.hint(STORE)
def stores_what_it_accepts(history, lab):
    """The stored orders are exactly those that got a 201"""
    accepted = Counter(key_of(post.request_json) for post in history.requests("POST /orders") if post.ok)
    stored = Counter(map(key_of, lab.get(ORDERS).json()["orders"]))
    for key in accepted | stored:
        assert stored[key] == accepted[key], f"the order {key} is stored {stored[key]} times, expected {accepted[key]}"


@pytest.mark.promise(within=90, except_in=["test_limit"])
@pytest.mark.hint(f"{LOOP} {TWICE}")
def one_email_for_each_order(history, lab):
    """Every accepted order gets one email, unless post fails, and never two"""
    recovered = max((fault.end for fault in history.faults if fault.type != "stop"), default=0)
    posts = [post for post in history.requests("POST /orders") if post.ok and has_address(post)]
    due = Counter(key_of(post.request_json) for post in posts if post.sent >= recovered)
    mails = lab.get(MAILS).json()["mails"]
    for (address, item), count in Counter(key_of(post.request_json) for post in posts).items():
        sent = sum(mail["to"] == address and item in mail["text"] for mail in mails)
        assert due[address, item] <= sent <= count, (
            f"{address} received {sent} emails about `{item}`, expected {count}, one for each order"
        )


@pytest.mark.points(1)
def test_promises(traffic, lab):
    """The promises hold in generated traffic"""
    traffic.setup(lambda lab: lab.post(ORDERS, json={"item": "", "mail": "empty@example.com"}))
    place = traffic.route(new_order)
    traffic.route(lambda turn: ("POST", ORDERS, {"item": turn.word(), "mail": "regular@example.com"}))
    traffic.route(lambda turn: ("POST", ORDERS, {"item": "cup", "mail": turn.choice(["", turn.word()])}))
    traffic.crowd(CAPACITY + 3, routes=[place])
    traffic.run(rounds=1, vary=False)
    expect_draining_past_failures(lab)


def expect_draining_past_failures(lab):
    for address in ["first@example.com", *["nowhere"] * 6, "last@example.com"]:
        lab.post(ORDERS, json={"item": "cup", "mail": address})
    lab.stop("orders")
    lab.hint(f"After a failed email, move on to the next order at once. {JOIN}")
    assert "last" in mails(lab), (
        "orders was stopped while an email waited behind six bad addresses, and never sent it, expected it to go out"
    )


def new_order(turn):
    item = turn.choice(["teapot", "Café {set}", '12" plate', "100% wool"])
    return "POST", ORDERS, {"item": item, "mail": f"{turn.name()}+{turn.number}@example.com"}


def has_address(post):
    return "@" in post.request_json["mail"]


def key_of(order):
    return order["mail"], order["item"]
