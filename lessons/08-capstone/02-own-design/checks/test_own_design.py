"""The brief, as customers, the bank and the warehouse see it. The checks know only the learner's public API.

The learner's services are in orders/compose.yaml. The compose.yaml above it is always the lesson's, so the bank and
the warehouse cannot be replaced. The checks read what those two did from their logs, not over the network, where
another service could take their host names.
"""

import json
from collections import Counter

import pytest

ORDERS = "http://orders:8001/orders"
PARTNERS = ["bank", "warehouse"]
# Seconds until the app gives up on a request.
PATIENCE = 0.5
# Seconds to finish an order: on a good day, and after the last fault.
SOON = 5
DEADLINE = 300
# Seconds that the bank takes for a call.
BANK_TAKES = 0.8
# A bad day has one order a second.
CARDS = ["visa", "visa", "expired", "visa", "visa", "visa"]
TEAPOT = {"item": "teapot", "card": "visa"}
IN_TIME = 85
CALLS = 1.5
CALLS_IN_OUTAGE = 20

API = "Start with the API in the brief: `PUT /orders/{id}` accepts an item and a card, and returns a 202."
WAITS = "The bank takes longer than the app will wait. Store the order, respond, and call the bank afterwards."
WORK = (
    "After the response, something has to charge the card and then request the parcel, starting within a second or two."
)
STATE = (
    "`GET /orders/{id}` returns the order's `state`, or a 404. Store `shipped` or `declined` only once it is true, "
    "and never overwrite it."
)
REPEAT = (
    "The app resends a request when it gets no response. Recognise the order by its ID, leave it as it is, and return"
    " a 202 again."
)
UNPAID = (
    "Ship only after the bank has returned a 201 for this order. A 402 means that there is no money, and any other "
    "error means that you do not know yet."
)
FINAL = "A 402 is the bank's decision, and a retry will not change it. Store the order as `declined`, and stop."
OVERLAP = (
    "A second call began before the bank had responded to the first. Let only one task work on an order at a time, "
    "and give the bank long enough."
)
KEY = (
    "The bank mistook a retry for a new charge. Send an `Idempotency-Key` that stays the same across retries and "
    "restarts, such as the order's ID."
)
HANGS = "A response may never arrive. Give each call a timeout, and retry when it expires."
BACKOFF = "Every call to the bank costs a fee, even if it fails. Wait longer after each failed attempt."
GIVES_UP = (
    "An outage can outlast any number of attempts. Keep retrying, whatever the error, and cap the pause well below "
    "five minutes."
)
FORGOTTEN = (
    "The crash erased the order. Before you return the 202, store it somewhere durable: on a volume, or in a broker "
    "that writes to disk."
)
NOT_RESUMED = (
    "The order survived the crash, but the work on it did not. After a restart, something has to find every "
    "unfinished order, paid or not, and resume it."
)
SURVIVES = (
    "An order has to survive a crash on a volume or in a broker. After the restart, something has to find every "
    "unfinished order, paid or not, and resume it."
)
LOST = (
    "Follow that order through the run. Where was it stored when you accepted it? Did something drop it after an "
    "error or a crash?"
)
SLOW = (
    "Look at what the endpoint waits for before it responds. Each service and link on that path is one more thing "
    "that can fail."
)
COSTLY = "Call the bank only once if nothing fails, give it long enough to respond, and back off after an error."
NOT_STORED = "If you cannot store an order, return an error. Only a duplicate ID means that it is already stored."
TEMPORARY = "Check the status of every response. Only the bank's 402 is final, so retry after any other error."


@pytest.mark.points(2)
def test_good_day(lab, draw):
    """An order is accepted in time, charged once and shipped, even if the app resends it"""
    first, second, third, unknown = (draw.id("o-") for _ in range(4))
    item, card = draw.word(), draw.word()
    accept(lab, first)
    accept(lab, second, item=item, card=card)
    lab.hint(REPEAT)
    expect_accepted(place(lab, second, item=item, card=card), "the app resent its request")
    lab.sleep(SOON)
    lab.hint(OVERLAP if len(calls(lab)) > 3 else WORK)
    sent = {parcel["order"]: parcel["item"] for parcel in entries(lab, "warehouse", "shipped")}
    assert sent == {first: "teapot", second: item}, (
        f"{first} was a teapot and {second} a {item}; after {SOON} s the warehouse had shipped {sent or 'nothing'}, "
        "expected both"
    )
    for order in sent:
        expect_paid_once(lab, order, "nothing failed")
        expect_state(lab, order, "shipped")
    lab.hint("Store the card with the order, and send that card to the bank.")
    charged = next(charge["card"] for charge in entries(lab, "bank", "charged") if charge["order"] == second)
    assert charged == card, f"{second} was charged to the card `{charged}`, expected `{card}`"
    expect_resend_ignored(lab, first, "shipped")
    lab.hint(REPEAT)
    for response in lab.burst(f"{ORDERS}/{third}", times=3, method="PUT", json=TEAPOT, timeout=PATIENCE):
        expect_accepted(response, f"three copies of {third} arrived at once")
    lab.sleep(SOON)
    for order in (first, third):
        expect_paid_once(lab, order, "the app resent an order")
    lab.hint("Validate the body with a Pydantic model before you store anything.")
    for body in ({"item": "teapot"}, {"card": "visa"}):
        response = lab.put(f"{ORDERS}/{unknown}", json=body)
        assert response.status == 422, f"the app sent {json.dumps(body)} and got {response.summary}, expected 422"
    lab.hint(STATE)
    response = lab.get(f"{ORDERS}/{unknown}")
    assert response.status == 404, f"{unknown} was never accepted, and GET got {response.summary}, expected 404"


@pytest.mark.points(2)
def test_declined(lab, draw):
    """An order with an expired card is declined, and nothing is shipped"""
    order = draw.id("o-")
    accept(lab, order, card="expired")
    lab.sleep(30)
    lab.hint(UNPAID)
    assert not parcels(lab), f"the card of {order} had expired, and the warehouse shipped a parcel, expected none"
    times = [call.t for call in calls(lab)]
    count = len(times)
    lab.hint(WORK if count < 2 else OVERLAP if times[1] - times[0] < BANK_TAKES else FINAL)
    assert 1 <= count <= 2, f"the card of {order} had expired; the bank got {count} calls in 30 s, expected 1 or 2"
    expect_state(lab, order, "declined")
    expect_resend_ignored(lab, order, "declined", card="expired")
    lab.restart("orders")
    lab.wait_ready("orders", within=60)
    expect_state(lab, order, "declined")


@pytest.mark.points(2)
def test_lost_response(lab, draw):
    """When the bank's responses are lost, the customer pays once and gets the parcel"""
    order = draw.id("o-")
    with lab.fault("timeout", timeout=0, direction="downstream", to="bank"):
        accept(lab, order)
        lab.sleep(SOON)
    story = f"the bank's responses were lost for {SOON} s"
    lab.hint(HANGS)
    expect_shipped(lab, order, story)
    expect_paid_once(lab, order, story)


@pytest.mark.points(2)
def test_outage(lab):
    """An order outlasts long outages of the bank and the warehouse, with few calls"""
    with lab.fault("http_abort", httpStatus=503, to="bank"):
        accept(lab, "o-1")
        lab.hint(BACKOFF)
        for minute in range(10):
            start, before = lab.now, len(calls(lab))
            # A loop without a pause is slow to simulate, so stop as soon as there are too many calls.
            lab.wait(lambda: len(calls(lab)) - before > CALLS_IN_OUTAGE, within=60, every=60 if minute else 0.5)
            count = len(calls(lab)) - before
            assert count <= CALLS_IN_OUTAGE, (
                f"the bank returned 503, and got {count} calls for one order in {lab.now - start:.1f} s, "
                f"expected at most {CALLS_IN_OUTAGE} a minute"
            )
        lab.hint(UNPAID)
        assert not parcels(lab), "the bank returned 503 for every charge, and o-1 was shipped, expected no parcel yet"
        expect_unfinished(lab, "o-1", "the bank had been down for ten minutes")
    with lab.fault("down", to="warehouse"):
        lab.sleep(30)
        expect_unfinished(lab, "o-1", "the warehouse was down")
    story = "the bank returned 503 for ten minutes, and then the warehouse was down for 30 s"
    lab.hint(GIVES_UP)
    expect_shipped(lab, "o-1", story)
    expect_paid_once(lab, "o-1", story)


@pytest.mark.points(2)
def test_partner_errors(lab, draw):
    """Any error but a 402 is retried, and a paid order is shipped even after a crash"""
    at_bank, at_warehouse = draw.choice([400, 401, 403, 404, 409, 422]), draw.choice([400, 402, 404, 409, 429])
    troubles = (
        ("the bank returned 429", "http_abort", {"httpStatus": 429, "to": "bank"}),
        (f"the bank returned {at_bank}", "http_abort", {"httpStatus": at_bank, "to": "bank"}),
        ("the bank refused connections", "down", {"to": "bank"}),
        (f"the warehouse returned {at_warehouse}", "http_abort", {"httpStatus": at_warehouse, "to": "warehouse"}),
        ("the warehouse did not respond", "timeout", {"timeout": 0, "to": "warehouse"}),
        ("the warehouse returned 500 while orders crashed", "http_abort", {"httpStatus": 500, "to": "warehouse"}),
    )
    for number, (story, fault, parameters) in enumerate(troubles, start=1):
        order, crashes = draw.id("o-"), number == len(troubles)
        with lab.fault(fault, **parameters):
            accept(lab, order)
            lab.sleep(SOON)
            expect_unfinished(lab, order, story)
            if crashes:
                lab.restart("orders")
                lab.wait_ready("orders", within=60)
        lab.hint(SURVIVES if crashes else HANGS if fault == "timeout" else TEMPORARY)
        expect_shipped(lab, order, story)
        expect_paid_once(lab, order, story)


@pytest.mark.points(2)
def test_crash(lab):
    """Whichever of your services crashes, an accepted order is charged once and shipped"""
    crashes = [(service, delay) for service in own_services(lab) for delay in (0, 0.6)]
    for number, (service, delay) in enumerate(crashes, start=1):
        order = f"o-{number}"
        accept(lab, order)
        lab.sleep(delay)
        lab.restart(service)
        lab.wait_ready(service, within=60)
        story = f"{service} crashed {f'{delay} s' if delay else 'right'} after {order} was accepted, and restarted"
        settle(lab, lambda: order in parcels(lab))
        lab.hint(FORGOTTEN if lab.get(f"{ORDERS}/{order}").status == 404 else NOT_RESUMED)
        assert order in parcels(lab), f"{story}; {DEADLINE} s later there was no parcel, expected one"
        # The other services get time to reconnect, and a broker to deliver again.
        lab.sleep(15)
        expect_paid_once(lab, order, story)
        for earlier in range(1, number + 1):
            expect_state(lab, f"o-{earlier}", "shipped")
    with lab.fault("disk_full", to="orders"):
        response = place(lab, "o-full")
    if response.ok:
        lab.restart("orders")
        lab.wait_ready("orders", within=60)
        lab.hint(NOT_STORED)
        expect_shipped(lab, "o-full", "orders accepted o-full while its disk was full, and then crashed")


@pytest.mark.points(8)
def test_objectives(lab):
    """The four objectives hold under random faults"""
    days = []
    services = own_services(lab)
    for run in lab.random_faults(for_=len(CARDS), crash=services):
        day = Day(lab, run, services)
        days.append(day)
        run.objective("lost orders", len(day.lost), at_most=0)
        run.objective("orders not paid exactly once", len(day.mispaid), at_most=0)
        run.objective("% accepted in time", day.in_time, at_least=IN_TIME)
        run.objective("calls to the bank per order", day.calls, at_most=CALLS)
        if run.number == 0:
            # The other runs would only take longer to say the same.
            lab.hint("This run had no faults. Get the checks without faults to pass first.")
            assert day.in_time == 100, (
                f"without any fault, {day.in_time:.0f} % of orders were accepted within {PATIENCE} s, expected all"
            )
            assert not day.lost, (
                f"without any fault, {', '.join(day.lost)} got no parcel, expected one for each valid order"
            )
        lab.hint(advice(days))


class Day:
    """Plays the customers for one run, and records what they and the partners saw."""

    def __init__(self, lab, run, services):
        cards = {f"o-{number}": card for number, card in enumerate(CARDS, start=1)}
        accepted = set()
        for order, card in cards.items():
            response = place(lab, order, card=card)
            if response.ok:
                accepted.add(order)
            lab.sleep(1 - response.elapsed)
        self.in_time = 100 * len(accepted) / len(cards)
        # The faults are over. The app resends the orders that failed.
        accepted |= {
            order for order, card in cards.items() if order not in accepted and place(lab, order, card=card).ok
        }
        promised = {order for order in accepted if cards[order] != "expired"}

        def missing():
            return sorted((promised | set(charges(lab))) - parcels(lab))

        if not settle(lab, lambda: not missing()):
            # A stuck order is not lost. If a fault swallows a delivery, RabbitMQ waits 30 minutes for the ack.
            for service in services:
                lab.restart(service)
                lab.wait_ready(service, within=60)
            lab.wait(lambda: not missing(), within=60, every=5)
        self.number = run.number
        self.lost = missing()
        paid = charges(lab)
        self.mispaid = {order: paid[order] for order in sorted(parcels(lab) | set(paid)) if paid[order] != 1}
        self.calls = len(calls(lab)) / len(cards)


def advice(days):
    """The hint for the first objective that these runs miss. The page shows that objective's worst run."""
    worst = max(days, key=lambda day: len(day.lost))
    if worst.lost:
        return f"In run {worst.number}, {worst.lost[0]} got no parcel, even after your services were restarted. {LOST}"
    worst = max(days, key=lambda day: len(day.mispaid))
    for order, count in worst.mispaid.items():
        return f"In run {worst.number}, the bank charged {order} {count} times. {KEY if count else UNPAID}"
    return SLOW if sum(day.in_time for day in days) / len(days) < IN_TIME else COSTLY


def place(lab, order, item="teapot", card="visa"):
    return lab.put(f"{ORDERS}/{order}", json={"item": item, "card": card}, timeout=PATIENCE)


def accept(lab, order, **fields):
    response = place(lab, order, **fields)
    lab.hint(WAITS if response.status == 0 and response.elapsed >= PATIENCE else API)
    expect_accepted(response, f"a customer placed {order}")


def expect_accepted(response, story):
    assert response.status == 202, f"{story}, and the PUT got {response.summary}, expected 202 within {PATIENCE} s"


def expect_resend_ignored(lab, order, state, **fields):
    lab.hint(REPEAT)
    expect_accepted(place(lab, order, **fields), f"the app resent {order} after it was {state}")
    found = state_of(lab.get(f"{ORDERS}/{order}"))
    assert found == state, f"the app resent {order}, and its state became `{found}`, expected it to stay `{state}`"


def expect_unfinished(lab, order, story):
    state = state_of(lab.get(f"{ORDERS}/{order}"))
    lab.hint(TEMPORARY if state == "declined" else STATE)
    assert state not in ("shipped", "declined"), f"{story}, and {order} was `{state}`, expected it to be unfinished"


def expect_shipped(lab, order, story):
    is_shipped = settle(lab, lambda: order in parcels(lab))
    assert is_shipped, f"{story}; {DEADLINE} s later {order} had no parcel, expected one"


def expect_paid_once(lab, order, story):
    count = charges(lab)[order]
    lab.hint(KEY if count else UNPAID)
    assert count == 1, f"{story}; the bank charged {order} {count} times, expected once"


def expect_state(lab, order, state):
    lab.hint(STATE)
    response = lab.get(f"{ORDERS}/{order}")
    assert state_of(response) == state, f"GET /orders/{order} got {response.summary}, expected the state `{state}`"


def state_of(response):
    body = response.json() if response.ok else None
    return body.get("state") if isinstance(body, dict) else None


def settle(lab, is_done):
    """Waits until the work is done or the deadline passes. Most runs finish at once, which keeps them cheap."""
    return lab.wait(is_done, within=10, every=1) or lab.wait(is_done, within=DEADLINE - 10, every=10)


def own_services(lab):
    """All services that are running, except the partners. A job that has ended does not count."""
    started = {event.service for event in lab.events("process.start")}
    return sorted(service for service in started - set(PARTNERS) if lab.running(service))


def entries(lab, partner, verb):
    """A partner prints a line for each thing that it has done."""
    lines = (line.partition(" ") for line in lab.logs(partner).splitlines())
    return [json.loads(rest) for first, _, rest in lines if first == verb]


def charges(lab):
    return Counter(charge["order"] for charge in entries(lab, "bank", "charged"))


def parcels(lab):
    return {parcel["order"] for parcel in entries(lab, "warehouse", "shipped")}


def calls(lab):
    """The requests to the bank, not counting duplicates made by a fault."""
    return [request for request in lab.events("http.request", to="bank") if getattr(request, "fault", None) is None]
