"""Milestone 3: an event for each paid order, and one email for each event."""

from itertools import pairwise

import pytest
from audience import add_concert, add_drawn_concert, buy, crash_all, draw_customer, expect_fields, start_again
from money import DECLINED, PAY, expect_status
from tickets import (
    CATCH_UP, CONSUME, PROMPTLY, PUBLISH, TOPIC, expect_event, expect_tickets, messages, paid_order,
)  # fmt: skip

ONLY_PAID = "Publish an order only once it is stored as `paid`, and then note that it has been published."
SELL = "Do not wait for Kafka or the mail provider while you handle an order. Leave that to a background task."
RELAY = "Whatever publishes has to outlast an outage: catch Kafka's errors, keep the event, and retry."
CAP = "The pause between your attempts to publish keeps growing. Cap it well below 60 s."
OUTBOX = (
    "The crash erased the event. Store it in the transaction that makes the order paid, and mark it as published "
    "only after Kafka has confirmed it."
)
RETRY = "Check the mail provider's status, and retry after any failure before you go on to the next message."
PERSIST = "Even a 4xx is temporary here. Never give up, and cap the pause between attempts well below 60 s."
MEANWHILE = (
    "Orders are paid while you wait for Kafka. Mark or delete only the events that it has confirmed, each by its ID."
)
COMMIT = "Turn off automatic commits. Commit an offset only after the email is sent, or stored for sending."


def warm_up(lab):
    """One order goes all the way, so every service has shown itself."""
    __tracebackhide__ = True
    add_concert(lab)
    name = paid_order(lab)
    lab.hint(PUBLISH)
    expect_event(lab, name, "an order was paid", PROMPTLY)
    lab.hint(CONSUME)
    expect_tickets(lab, name, "an order was paid", PROMPTLY)
    return name


def outlast_backoff(lab, publisher, since):
    """Waits for as long as the pauses between a publisher's attempts grow, and returns the last one.

    That finds a backoff without a cap, and spares all other solutions a long outage, which is slow to simulate.
    """

    def pauses():
        times = [event.t for event in lab.events("net.connect", from_=publisher, to="kafka", since=since)]
        # Within an attempt, aiokafka reconnects every 0.1 s.
        return [0, *(later - earlier for earlier, later in pairwise(times) if later - earlier > 0.4)]

    seen = pauses()
    while 1.2 * max(seen[:-1], default=0) < seen[-1] <= CATCH_UP:
        if not lab.wait(lambda: len(pauses()) > len(seen), within=3 * CATCH_UP, every=2):
            break
        seen = pauses()
    if seen[-1] > CATCH_UP:
        # The attempt that has just begun must fail too.
        lab.sleep(45)
    return seen[-1]


@pytest.mark.points(2)
def test_announces_paid_orders(lab, draw):
    """Each paid order is published by the contract, and no other is"""
    add_concert(lab)
    unpaid = {buy(lab, card=DECLINED): "declined"}
    customer, headers = draw_customer(draw)
    details = {"concert": add_drawn_concert(lab, draw)["id"], "quantity": draw.integer(1, 6)}
    name = buy(lab, headers, **details)
    lab.hint(PAY)
    expect_status(lab, name, "paid", f"{customer} ordered with a good card", headers=headers)
    lab.hint(PUBLISH)
    expect_event(lab, name, "an order was paid", PROMPTLY, customer, **details)
    with lab.fault("http_abort", httpStatus=503, to="payments"):
        unpaid[buy(lab)] = "still reserved"
        lab.sleep(6)
        lab.hint(ONLY_PAID)
        for other, status in unpaid.items():
            assert not messages(lab, other), f"an order was {status}, and {TOPIC} had a message for it, expected none"
    count = len(messages(lab, name))
    assert count == 1, f"Kafka had not failed, and {TOPIC} had {count} messages for one order, expected one"
    story = "five orders were paid one after another, while Kafka took 1.5 s to respond"
    names = []
    lab.hint(SELL)
    with lab.fault("slow_broker", delay=1500, to="kafka"):
        for _ in range(5):
            names.append(buy(lab, story=story))
            lab.sleep(0.5)
    for name in names:
        lab.hint(MEANWHILE)
        expect_event(lab, name, story, CATCH_UP)


@pytest.mark.points(2)
def test_sends_tickets(lab, draw):
    """Each order in the topic gets one email, whoever published it and however often"""
    sold = {warm_up(lab): ("mia", "jazz", 2)}
    repeated, single = draw.id("box-"), draw.id("box-")
    quantities = draw.shuffled([draw.integer(1, 6), draw.integer(7, 100)])
    for name, quantity in zip((repeated, single), quantities):
        sold[name] = draw.word(), add_drawn_concert(lab, draw)["id"], quantity
    further = {draw.word(): draw.integer(1, 9)}
    for name in draw.shuffled([repeated, repeated, single]):
        customer, concert, quantity = sold[name]
        event = {"order": name, "customer": customer, "concert": concert, "quantity": quantity, **further}
        lab.publish("kafka", TOPIC, json=event, key=name)
    story = f"the box office published {repeated} twice and {single} once, with the quantities {quantities}"
    lab.hint(
        f"{CONSUME} The box office's orders are not in your database, and may have more than six tickets, so use "
        "what the message says."
    )
    for name in (single, repeated):
        expect_tickets(lab, name, story, PROMPTLY)
    lab.sleep(3)
    for name, (customer, concert, quantity) in sold.items():
        email = expect_tickets(lab, name, story, 0)
        expect_fields(email, {"to": customer, "concert": concert, "quantity": quantity}, f"the email for {name}")


@pytest.mark.points(2)
def test_kafka_outage(lab):
    """Sales go on while Kafka is down, and the tickets follow"""
    warm_up(lab)
    # A real broker does not say who has published.
    publisher = getattr(lab.messages("kafka", TOPIC)[0], "from_", None)
    lab.hint(SELL)
    with lab.fault("down", to="kafka"):
        name = paid_order(lab, "Kafka was down, and a customer ordered")
        paid = lab.now
        # Longer than aiokafka retries by itself.
        lab.sleep(45)
        pause = outlast_backoff(lab, publisher, paid) if publisher else 0
    ended = lab.now
    story = f"an order was paid during an outage of Kafka, which ended {ended - paid:.0f} s later"
    lab.hint(CAP if pause > CATCH_UP else RELAY)
    expect_event(lab, name, story, CATCH_UP)
    lab.hint("The consumer has to outlast an outage, too. A commit can raise a KafkaError.")
    expect_tickets(lab, name, story, max(0, ended + CATCH_UP - lab.now))


@pytest.mark.points(2)
def test_event_survives_a_crash(lab):
    """An event that could not be published yet survives a crash"""
    first = warm_up(lab)
    lab.hint(SELL)
    with lab.fault("down", to="kafka"):
        name = paid_order(lab, "Kafka was down, and a customer ordered")
        lab.sleep(2)
        services = crash_all(lab)
    start_again(lab, services)
    story = "an order was paid while Kafka was down, and then all your services crashed and restarted"
    lab.hint(OUTBOX)
    expect_event(lab, name, story, CATCH_UP)
    lab.hint(COMMIT)
    for order_id in (name, first):
        expect_tickets(lab, order_id, story, CATCH_UP)


@pytest.mark.points(2)
def test_mail_trouble(lab):
    """Tickets are sent once, through the mail provider's failures and a crash"""
    warm_up(lab)
    lab.hint(SELL)
    began = lab.now
    with lab.fault("http_abort", httpStatus=503, to="mail"):
        name = paid_order(lab, "the mail provider returned 503, and a customer ordered")
        lab.sleep(20)
    for status in (429, 404, 422):
        with lab.fault("http_abort", httpStatus=status, to="mail"):
            lab.sleep(15)
    # The outage ends just after an attempt. By now, a pause that keeps doubling is longer than CATCH_UP.
    with lab.fault("http_abort", httpStatus=400, to="mail"):
        since = lab.now
        lab.wait(lambda: lab.events("http.request", to="mail", since=since), within=70, every=1)
        lab.sleep(2)
    story = f"the mail provider returned 503, 429, 404, 422 and 400 for {lab.now - began:.0f} s in all, and recovered"
    lab.hint(f"{RETRY} {PERSIST}")
    expect_tickets(lab, name, story, CATCH_UP)
    lab.hint(SELL)
    with lab.fault("down", to="mail"):
        name = paid_order(lab, "the mail provider was down, and a customer ordered")
        # Longer than the interval of automatic commits.
        lab.sleep(8)
        services = crash_all(lab)
    start_again(lab, services)
    lab.hint(COMMIT)
    expect_tickets(lab, name, "all your services crashed while the mail provider was down, and restarted", CATCH_UP)
    lab.hint(SELL)
    with lab.fault("timeout", timeout=0, direction="downstream", to="mail"):
        name = paid_order(lab, "the mail provider's responses were lost, and a customer ordered")
        lab.sleep(8)
    # Time for a retry.
    lab.sleep(15)
    lab.hint(RETRY)
    expect_tickets(lab, name, "the mail provider's responses were lost for 8 s", CATCH_UP - 15)
