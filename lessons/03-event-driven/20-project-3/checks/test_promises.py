"""The traffic that tries to break the promises in promises_*.py."""

import pytest
from mishaps import LOST, use_a_bad_card
from tickets import TOPIC
from visitors import EVERYDAY, TIMEOUT, place, power_cut, visit


def sell_at_the_box_office(turn):
    """an event from the box office"""
    name, customer = f"box-{turn.number}", turn.choice(["mia", "Zoë O'Neil"])
    event = {"order": name, "customer": customer, "concert": "jazz2", "quantity": turn.choice([1, 500])}
    turn.lab.publish("kafka", TOPIC, json=event, key=name)


def bad_day_for_mail(lab):
    lab.sleep(5)
    with lab.fault("http_abort", httpStatus=500, to="mail"):
        yield
        lab.sleep(2)
    with lab.fault(**LOST, to="mail"):
        lab.sleep(8)


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    visit(traffic, sell_at_the_box_office, use_a_bad_card, *EVERYDAY)
    sales = [sell_at_the_box_office, place]
    traffic.trouble("the mail provider returned 500, and later went silent", bad_day_for_mail, routes=sales)
    traffic.trouble("all your services crashed after the next requests", power_cut, routes=sales)
    traffic.run(rounds=1, timeout=TIMEOUT)
