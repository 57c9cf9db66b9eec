"""What must hold in every check, and the traffic that tries to break it."""

import pytest
from test_migrations import BACKFILL, BRIDGE, ORDERS, REPORTS, SAME_BODY, Release

CUSTOMERS = [" mia ", "NULL", "0", 'Zoë "%s" \\ 🫖', "Long " * 60]


@pytest.mark.promise
@pytest.mark.hint(f"{SAME_BODY} Give the new column the type `sa.Text`, like the old one.")
def accepts_each_order(history):
    """Every order is accepted as it was sent"""
    for post in history.requests("POST /orders"):
        assert post.status == 201 and post.json() == {"id": post.json().get("id"), **post.request_json}, (
            f"{post} with {post.request_text[:100]} got {post.summary}, expected 201 with that order"
        )


@pytest.mark.promise
@pytest.mark.hint(SAME_BODY)
def lists_each_order(history):
    """Every order so far is listed with its customer"""
    accepted = [(post.ended, post.json()) for post in history.requests("POST /orders") if post.ok]
    for get in history.requests("GET /orders"):
        assert get.ok, f"{get} got {get.summary}, expected 200"
        if not get.is_cut:
            listed = {order.get("id"): order for order in get.json()}
            for order in (order for ended, order in accepted if ended <= get.sent):
                assert listed.get(order["id"]) == order, f"{get} showed {listed.get(order['id'])}, expected {order}"


@pytest.mark.promise
@pytest.mark.hint(BRIDGE)
def columns_agree(history):
    """If a row has both columns, they hold the same customer"""
    for get in history.requests("GET /rows"):
        for row in get.json() if get.ok and not get.is_cut else []:
            values = {row.get("name"), row.get("customer")} - {None}
            assert len(values) == 1, f"the table has the row {row}, expected the same customer in both columns"


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    batch = traffic.find_limit("migrations", above=1)
    traffic.setup(lambda lab: release_the_bridge(lab, batch))
    traffic.route(lambda turn: ("POST", ORDERS, unusual_order(len(turn.history.requests("POST /orders")))))
    traffic.route("GET", ORDERS)
    traffic.route("GET", f"{REPORTS}/rows")
    traffic.run(rounds=len(CUSTOMERS) - 1, vary=False)


def unusual_order(number):
    return {"customer": CUSTOMERS[number % len(CUSTOMERS)], "item": "cup"}


def release_the_bridge(lab, batch):
    """Has v1 store unusual orders and a whole batch more, and then takes the first three steps of the release."""
    release = Release(lab)
    for number in range(len(CUSTOMERS)):
        lab.post(ORDERS, json=unusual_order(number))
    for _ in range(batch):
        order = lab.post(ORDERS, json={"customer": "Mia", "item": "cup"}).json()
        release.orders[order["id"]] = order
    release.expand()
    release.roll_out("v2", BRIDGE)
    release.backfill()
    lab.hint(BACKFILL)
    release.expect_new_column_filled("after Job 0003", release.orders)
    lab.post(ORDERS, json={"customer": "", "item": "cup"})
