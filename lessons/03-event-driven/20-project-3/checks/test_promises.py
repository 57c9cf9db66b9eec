"""The traffic that tries to break the promises in promises_*.py."""

from itertools import pairwise

import pytest
from audience import crash_all, order, start_again
from books import SCRIPTED
from mishaps import BROKEN, HELD, LOST, use_a_bad_card
from promises_2 import attempts_to_charge
from promises_3 import attempts_to_mail, messages_by_key
from tickets import CATCH_UP, PROMPTLY, TOPIC
from visitors import EVERYDAY, TIMEOUT, place, power_cut, show_concert, visit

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


@pytest.mark.promise(within=0, except_in=SCRIPTED)
@pytest.mark.hint("Work through everything that is waiting before you pause, and keep the pause short.")
def is_prompt(history, lab):
    """On a good day, the event and the email each take at most 15 s"""
    if history.faults:
        return
    charges, emails = attempts_to_charge(history), attempts_to_mail(history)
    for name, (message, *_) in messages_by_key(history).items():
        waits = [("event", message.t - call.ended) for call in charges.get(name, [])[:1] if call.ok]
        waits += [("email", call.sent - message.t) for call in emails.get(name, [])[:1]]
        for what, seconds in waits:
            assert round(seconds) <= PROMPTLY, (
                f"nothing had failed, and the {what} for {name} took {seconds:.0f} s, expected at most {PROMPTLY} s"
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
    for fault in ({"type": "reset_peer"}, BROKEN):
        with lab.fault(**fault, to="mail"):
            lab.sleep(3)
    # The end of the connection does not arrive either, so only a timeout ends the call.
    with lab.fault("slow_close", delay=600_000, direction="downstream", to="mail"), lab.fault(**LOST, to="mail"):
        lab.sleep(8)


def crash_within_a_batch(lab):
    """The first email of a backlog is sent, and the next ones hang, so that a later one can overtake them."""

    def publish(*names):
        for name in names:
            event = {"order": name, "customer": "mia", "concert": "jazz", "quantity": 2}
            lab.publish("kafka", TOPIC, json=event, key=name)

    lab.wait(lambda: lab.events("http.request", to="mail"), within=PROMPTLY, every=1)
    with lab.fault(**LOST, to="kafka"):
        for _ in range(2):
            order(lab)
        lab.sleep(2)
        publish("box-a", "box-A", "box-b")
    since = lab.now
    with lab.fault("http_delay", fixedDelay=600, to="mail"):
        lab.arm("down", to="kafka").clear()
        lab.wait(lambda: lab.events("http.request", to="mail", since=since), within=PROMPTLY, every=0.5)
    with lab.fault(**HELD, to="mail"):
        publish("box-c")
        lab.sleep(1.5)
    publish("box-d")
    lab.sleep(1)
    services = crash_all(lab)
    publish("box-e")
    start_again(lab, services)
    yield


@pytest.mark.points(1)
def test_promises(traffic):
    """The promises hold in generated traffic"""
    visit(traffic, sell_at_the_box_office, use_a_bad_card, *EVERYDAY)
    sales = [sell_at_the_box_office, place]
    traffic.trouble("the mail provider failed in five ways, from a 500 to silence", bad_day_for_mail, routes=sales)
    traffic.trouble("all your services crashed after the next requests", power_cut, routes=sales)
    words = "Kafka went silent, an email hung amid the backlog, and all your services crashed"
    traffic.trouble(words, crash_within_a_batch, routes=[show_concert])
    traffic.run(rounds=1, timeout=TIMEOUT, vary=False)
