"""What the shop's customers notice. Each check starts with fresh, healthy services."""

import json
import re

import pytest

PURCHASES = "http://shop:8000/purchases"
VISITS = "http://customers:8000/visits"
VERDICTS = "http://fraud:8000/customers"
DISPUTES = "http://history:8000/disputes"
# Honest customers with hundreds of orders, with a single one, and with none.
REGULARS = [f"c-{number}" for number in range(80, 245, 5)]
OCCASIONAL = [f"c-{number}" for number in range(1, 1000, 7) if number % 5]
NEW = [f"c-{number}" for number in range(7, 1000, 7) if number % 5]
DISPUTED = {"c-13": "newest", "c-55": "newest", "c-75": "ninth newest", "c-70": "twentieth newest"}
BUDGET = 0.5  # seconds

PAGES = (
    "Fraud reads history one page after another, and a regular customer has many pages. Until an hour ago it read only "
    "the twenty most recent orders, on page 1. Go back to that."
)
REMEMBERS = "The second purchase was fast, but the first was not. Find out why the first one takes so long."
LOSES = "This honest customer could not buy anything. Read fraud's log, and do not give up on a slow response."
TOGETHER = (
    "History's database serves ten queries at a time, for everyone. Fetching pages in parallel, or with a blocking "
    "client, holds up the other customers. Await a single page."
)
GUARD = "Payments has to wait for fraud's verdict, and fraud has to look at all twenty orders on page 1."
FRESH = "A cached verdict misses new disputes. Ask history again for each purchase."
NO_GUESS = "Without history, fraud cannot tell a thief from an honest customer. Let the error propagate."


@pytest.mark.points(3)
def test_regular_customers(lab, draw):
    """Customers are served in time, however much they have ordered"""
    for customer in (*draw.sample(REGULARS, 3), draw.choice(OCCASIONAL), draw.choice(NEW)):
        start = lab.now
        response = buy(lab, customer)
        calls = len(lab.events("http.request", from_="fraud", to="history", since=start))
        lab.hint(LOSES)
        assert response.status == 201, f"{customer} tried to buy a cup and got {outcome(response)}, expected 201"
        lab.hint(REMEMBERS if response.elapsed > BUDGET and buy(lab, customer).elapsed <= BUDGET else PAGES)
        assert response.elapsed <= BUDGET, f"{customer} waited {response.elapsed:.2f} s, expected at most {BUDGET} s"
        assert calls <= 1, f"{customer} bought a cup, and fraud sent history {calls} requests, expected one"
    start = lab.now
    lab.sleep(2)
    late = lab.events("http.request", from_="fraud", to="history", since=start)
    lab.hint("Fraud went on reading history after its verdict. Read only page 1, and start nothing in the background.")
    assert not late, f"the purchases were over, and fraud sent history {len(late)} more requests, expected none"


@pytest.mark.points(3)
def test_many_regular_customers(lab, draw):
    """When many regulars arrive at once, each still gets the right response in time"""
    customers = draw.shuffled(["c-70", "c-75", *draw.sample(REGULARS, 23)])
    alone = buy(lab, "c-200").elapsed
    before, start = len(lab.logs("payments")), lab.now
    answer = lab.post(VISITS, json={"customers": customers, "every": 0})
    assert answer.status == 200, f"POST /visits got {outcome(answer)}, expected 200; did you change customers?"
    lab.hint(TOGETHER if alone <= BUDGET else PAGES)
    story = f"{len(customers)} regular customers arrived at once"
    slow = answer.json()["waited more than 1 s"]
    assert slow == 0, f"{story}, and {slow} of them waited more than 1 s, expected none"
    entries = [json.loads(line) for line in lab.logs("payments")[before:].splitlines() if line.startswith("{")]
    unpaid = sorted(set(customers) - {entry["customer"] for entry in entries if entry["message"] == "charged"})
    lab.hint(f"{GUARD} Keep each customer's orders in a local variable.")
    assert unpaid == ["c-70", "c-75"], f"{story}, and {unpaid} were not charged, expected only c-70 and c-75"
    calls = len(lab.events("http.request", from_="fraud", to="history", since=start))
    lab.hint(TOGETHER)
    assert calls <= len(customers), f"{story}, and fraud sent history {calls} requests, expected one for each"


@pytest.mark.points(3)
@pytest.mark.hint(GUARD)
def test_disputes(lab, draw):
    """Customers who have disputed a recent payment are still refused"""
    for customer, which in DISPUTED.items():
        response = buy(lab, customer)
        assert response.status == 402, (
            f"{customer} has disputed their {which} order, tried to buy a cup and got {outcome(response)}, expected 402"
        )
    returning, new = (draw.choice(OCCASIONAL), draw.choice(REGULARS)), draw.choice(NEW)
    for customer in returning:
        lab.hint(LOSES)
        response = buy(lab, customer)
        assert response.status == 201, f"{customer} has disputed nothing, and got {outcome(response)}, expected 201"
        answer = lab.post(f"{DISPUTES}?customer={customer}")
        assert answer.ok, f"POST /disputes got {outcome(answer)}, expected 204; did you change history?"
        lab.hint(FRESH)
        response = buy(lab, customer)
        assert response.status == 402, (
            f"{customer} bought a cup, disputed it, tried to buy another and got {outcome(response)}, expected 402"
        )
    buy(lab, new)
    judged = [line for line in lab.logs("fraud").splitlines() if "judged" in line]
    lab.hint("The next incident will need that log entry too. Keep the `log.info` call in `judge`.")
    for customer in (*DISPUTED, *returning, new):
        found = sum(bool(re.search(rf"{customer}\b", line)) for line in judged)
        purchases = 2 if customer in returning else 1
        assert found >= purchases, f"fraud logged {found} `judged` entries for {customer}, expected {purchases}"


@pytest.mark.points(2)
@pytest.mark.hint(NO_GUESS)
def test_history_fails(lab):
    """When history fails, fraud does not guess, and it recovers afterwards"""
    with lab.fault("http_delay", fixedDelay=800, from_="fraud", to="history"):
        response = buy(lab, "c-2")
    lab.hint(LOSES)
    assert response.status == 201, f"history took 0.9 s, and an honest customer got {outcome(response)}, expected 201"
    ways = ["refused", "reset", "silent", "slow", 404, 429, 500, 503, "garbage"]
    # GET /disputes has no `orders` field that could be missing.
    if any(call.path.startswith("/orders") for call in lab.events("http.request", from_="fraud", to="history")):
        ways.append("empty")
    for failure in lab.every_failure("fraud", to="history", ways=ways):
        lab.hint(NO_GUESS, when=failure.number > 0)
        with failure:
            purchases = (
                ("a customer with a dispute", buy(lab, "c-13"), 402),
                ("an honest customer", buy(lab, f"c-{100 + failure.number}"), 201),
                ("a returning customer", buy(lab, "c-2"), 201),
            )
            if failure.way == "silent":
                # The shop gives up before fraud does, which would hide a guess.
                late = lab.get(f"{VERDICTS}/c-13", timeout=65)
                assert not late.ok, f"history did not respond, and fraud still gave the verdict {late.text}"
        for who, response, verdict in purchases:
            may_know = not failure.number or failure.way == "slow"
            assert (failure.number and response.status >= 500) or (may_know and response.status == verdict), (
                f"{who} tried to buy a cup and got {outcome(response)}, expected {verdict if may_know else 'a 5xx'}"
            )
    lab.hint("Ask history again for each purchase, however the last call ended.")
    for customer, status in (("c-13", 402), (f"c-{100 + len(ways)}", 201)):
        response = buy(lab, customer)
        assert response.status == status, f"history is back, and {customer} got {outcome(response)}, expected {status}"


@pytest.mark.points(1)
@pytest.mark.hint("The shop has to reserve each item before it takes payment.")
def test_stock(lab):
    """No one pays for an item that is sold out"""
    response = buy(lab, "c-2", item="whisk")
    assert response.status == 409, f"a customer tried to buy a sold-out whisk and got {outcome(response)}, expected 409"


def buy(lab, customer, item="cup"):
    return lab.post(PURCHASES, json={"customer": customer, "item": item})


def outcome(response):
    return response.status or response.error
