"""The traffic that tries to break the promises in promises_*.py."""

from itertools import pairwise

import pytest
from books import SCRIPTED
from mishaps import LOST, use_a_bad_card
from tickets import CATCH_UP, TOPIC
from visitors import EVERYDAY, TIMEOUT, place, power_cut, visit

# After this many restarts, Docker waits for a minute before the next.
RESTARTS = 11


@pytest.mark.promise(except_in=SCRIPTED)
@pytest.mark.hint(
    "Catch `httpx2.HTTPError` around both the call and `raise_for_status`, and retry after a short pause. If your "
    "service crashes instead, Docker waits longer before each restart."
)
def keeps_trying(history):
    """However long the mail provider fails, the next attempt is never over 60 s away"""
    attempts = sorted(one.t for kind in ("net.connect", "http.request") for one in history.events(kind, to="mail"))
    for fault in history.faults:
        for earlier, later in pairwise(t for t in attempts if fault.to == "mail" and fault.start <= t <= fault.end):
            assert later - earlier <= CATCH_UP, (
                f"the mail provider was failing, and {later - earlier:.1f} s passed between two attempts, expected a "
                f"pause well below {CATCH_UP} s"
            )


def sell_at_the_box_office(turn):
    """an event from the box office"""
    name, customer = f"box-{turn.number}", turn.choice(["mia", "Zoë O'Neil"])
    event = {"order": name, "customer": customer, "concert": "jazz2", "quantity": turn.choice([1, 500])}
    turn.lab.publish("kafka", TOPIC, json=event, key=name)


def outlast_restarts(lab, since):
    """Prolongs an outage only while a service keeps crashing, because a long one is slow to simulate."""
    lab.sleep(3)
    for count in range(RESTARTS + 1):
        within = 2 * CATCH_UP if count else 0
        if not lab.wait(lambda: len(lab.events("process.exit", since=since)) > count, within=within, every=1):
            return


def bad_day_for_mail(lab):
    lab.sleep(5)
    began = lab.now
    with lab.fault("http_abort", httpStatus=500, to="mail"):
        yield
        outlast_restarts(lab, began)
    with lab.fault("down", to="mail"):
        outlast_restarts(lab, lab.now)
    # The end of the connection does not arrive either, so only a timeout ends the call.
    with lab.fault("slow_close", delay=600_000, direction="downstream", to="mail"), lab.fault(**LOST, to="mail"):
        lab.sleep(8)


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    visit(traffic, sell_at_the_box_office, use_a_bad_card, *EVERYDAY)
    sales = [sell_at_the_box_office, place]
    traffic.trouble("the mail provider returned 500, went down, and then went silent", bad_day_for_mail, routes=sales)
    traffic.trouble("all your services crashed after the next requests", power_cut, routes=sales)
    traffic.run(rounds=1, timeout=TIMEOUT)
