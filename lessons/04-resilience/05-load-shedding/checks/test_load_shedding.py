"""What orders owes its callers when there are more than it can serve. Each check starts with a quiet shop."""

import pytest

ORDERS = "http://orders:8001"
PAYMENT = f"{ORDERS}/orders/o-1/payment"
SIMILAR = f"{ORDERS}/products/cup/similar"
HEALTH = f"{ORDERS}/health"
PATIENCE = 0.5
# Queries per second.
CAPACITY = 50
ITEMS = {"o-1": "teapot", "o-2": "cup", "o-3": "kettle"}

LATE = (
    "The service accepted more requests than the database can finish in time. Reject a request as soon as twenty "
    "are in flight; waiting indefinitely for a slot only makes another queue. If you have a limit, check the "
    "count: decrement it exactly once, when the query has ended, and never for a rejected request."
)
FEW = (
    "Requests were rejected although the database could have served them in time. It runs five at once, and "
    "fifteen more can wait. Count a request only while it is in flight."
)
CRASHED = (
    "Overload is not a bug, so reject the request with `HTTPException(503, ...)`. Middleware must return a "
    "response instead of raising one."
)
CROWDED = (
    "Recommendations crowded out payments. Keep one count for both, and reject recommendations at ten and "
    "payments at twenty."
)
LEFT = (
    "However a request ends, it is no longer in flight. Decrement the count in a `finally` block, but only if "
    "you incremented it."
)


@pytest.mark.points(1)
@pytest.mark.hint("While the shop is quiet, nothing changes for its customers.")
def test_quiet(lab, draw):
    """In a quiet shop, everybody is served"""
    order, missing, item = draw.choice(ITEMS), draw.id("o-"), draw.choice(ITEMS.values())
    paid = lab.post(f"{ORDERS}/orders/{order}/payment")
    assert paid.status == 201 and paid.json()["payment"] == "paid", (
        f"the shop was quiet, and POST /orders/{order}/payment got {paid.summary}, expected 201"
    )
    unknown = lab.post(f"{ORDERS}/orders/{missing}/payment")
    assert unknown.status == 404, (
        f"the shop was quiet, and POST /orders/{missing}/payment got {unknown.summary}, expected 404"
    )
    similar = lab.get(f"{ORDERS}/products/{item}/similar")
    others = [other for other in ITEMS.values() if other != item]
    assert similar.status == 200 and similar.json()["similar"] == others, (
        f"the shop was quiet, and GET /products/{item}/similar got {similar.summary}, expected the {others[0]} and "
        f"the {others[1]}"
    )


@pytest.mark.points(3)
def test_goodput(lab):
    """With twice as many customers as it can serve, orders serves as many as it can"""
    payments = lab.load(PAYMENT, every=0.01, for_=3, method="POST")
    served, expected = sum(map(in_time, payments)), round(0.9 * 3 * CAPACITY)
    late = sum(payment.elapsed > PATIENCE for payment in payments)
    lab.hint(LATE if late > len(payments) / 4 else FEW)
    assert served >= expected, (
        f"{len(payments)} customers paid within 3 s, twice the database's capacity. {served} were served within "
        f"{PATIENCE} s and {late} waited longer, expected at least {expected} in time"
    )


@pytest.mark.points(3)
def test_refuses(lab):
    """Callers who cannot be served are told so promptly, and learn when to come back"""
    send_failing_requests(lab, times=3)  # If these are uncounted twice, the limit is now too high.
    payments = lab.load(PAYMENT, every=0.01, for_=1.5, method="POST")
    when = "payments arrived at twice the database's capacity"
    expect_prompt(lab, payments, when)
    rejected = [payment for payment in payments if payment.status != 201]
    lab.hint("The database cannot take all of these payments, so some must get a 503. Leave database.py unchanged.")
    assert rejected, f"{when}, and all of them got 201, expected a 503 for about half"
    expect_rejections(lab, rejected, when)
    lab.sleep(1)
    expect_prompt(lab, lab.burst(PAYMENT, times=25, method="POST"), "25 customers paid at once")
    for order, what in (("o-13", "a database error"), ("o-99", "a 404")):
        lab.sleep(1)
        lab.burst(f"{ORDERS}/orders/{order}/payment", times=10, method="POST", timeout=0.01)
        lab.burst(PAYMENT, times=10, method="POST", timeout=0.2)
        payments = lab.burst(PAYMENT, times=20, method="POST")
        expect_prompt(lab, payments, f"twenty customers paid at once, just after ten requests had ended in {what}")


@pytest.mark.points(2)
@pytest.mark.hint(
    "A few customers at once are normal. The database runs five queries, and the others can wait as long as they "
    "will still finish in time."
)
def test_a_short_burst(lab):
    """In a quiet shop, fifteen customers can pay at the same moment"""
    served = sum(map(in_time, lab.burst(PAYMENT, times=15, method="POST")))
    assert served == 15, (
        f"the shop was quiet, fifteen customers paid at once, and {served} of them were served in time, expected all"
    )


@pytest.mark.points(3)
@pytest.mark.hint(CROWDED)
def test_payments_first(lab, draw):
    """Recommendations are shed before any payment is"""
    response = lab.post("http://customers:8002/rush", json={"payments": 40, "recommendations": 60, "seconds": 3})
    assert response.status == 200, f"POST /rush got {response.summary}: leave customers/main.py unchanged"
    payments = response.json()["payments"]
    served, sent = payments["in time"], sum(payments.values())
    assert served >= 0.95 * sent, (
        f"40 payments and 60 recommendations were requested each second, and {served} of {sent} payments were "
        "served in time, expected at least 95%"
    )
    lab.sleep(1)
    browsing = draw.integer(21, 30)
    lab.burst(SIMILAR, times=browsing, timeout=0.02)
    served = sum(map(in_time, lab.burst(PAYMENT, times=10, method="POST")))
    assert served == 10, (
        f"ten payments came just after {browsing} requests for recommendations, and {served} of them were served in "
        "time, expected all"
    )
    lab.hint(
        "Payments count towards the limit for recommendations too. Keep one count for both, and compare with `>=`."
    )
    for paying in (10, draw.integer(5, 9), draw.integer(11, 15)):
        lab.sleep(1)
        before = queries(lab)
        lab.burst(PAYMENT, times=paying, method="POST", timeout=0.02)
        lab.burst(SIMILAR, times=6)
        lab.sleep(1)
        made, expected = queries(lab) - before, max(paying, 10)
        assert made <= expected, (
            f"six recommendations were requested while {paying} payments were in flight, and the database ran {made} "
            f"queries, expected at most {expected}"
        )


@pytest.mark.points(1)
def test_recommendations(lab):
    """When nobody is paying, recommendations can use the spare capacity"""
    before = queries(lab)
    responses = lab.load(SIMILAR, every=0.01, for_=2)
    when = f"{len(responses)} recommendations were requested within 2 s, and nobody paid"
    expect_prompt(lab, responses, when)
    made, expected = queries(lab) - before, round(0.7 * 2 * CAPACITY)
    served = min(made, sum(map(in_time, responses)))
    lab.hint("Recommendations were shed although the database had spare capacity. Allow up to ten in flight.")
    assert served >= expected, f"{when}. The database served {served} of them, expected at least {expected}"
    expect_rejections(lab, [response for response in responses if not is_recommendation(response)], when)


@pytest.mark.points(2)
@pytest.mark.hint(
    "The service was busy but healthy, and the platform needs to know that. Never count or shed a health check."
)
def test_health(lab, draw):
    """However busy the shop is, orders reports that it is healthy"""
    customers = draw.integer(60, 120)
    lab.burst(PAYMENT, times=customers, method="POST", timeout=0.01)
    health = lab.get(HEALTH)
    assert health.status == 200 and health.elapsed <= 0.05, (
        f"{customers} customers had just paid at once, and GET /health got {health.summary} after "
        f"{health.elapsed:.2f} s, expected an immediate 200"
    )


@pytest.mark.points(2)
@pytest.mark.hint(LATE)
def test_after_the_rush(lab):
    """A second after the rush, there is no backlog"""
    lab.load(PAYMENT, every=0.01, for_=2, method="POST", timeout=PATIENCE)
    lab.sleep(1)
    payments = lab.burst(PAYMENT, times=10, method="POST")
    for payment in payments:
        if not payment.ok:
            lab.hint(LEFT)
        assert in_time(payment), (
            f"a second after a rush, one of ten payments got {payment.summary} after {payment.elapsed:.2f} s, "
            f"expected 201 within {PATIENCE} s"
        )


@pytest.mark.points(1)
@pytest.mark.hint(LEFT)
def test_counts_down(lab, draw):
    """Requests that end in an error stop counting"""
    send_failing_requests(lab, times=draw.integer(9, 12), unknown=draw.id("o-"))
    for _ in range(10):
        lab.get(HEALTH)
    when = "some requests had ended in a 404 or a database error"
    served = sum(map(in_time, lab.burst(PAYMENT, times=15, method="POST")))
    assert served == 15, f"{when}. Then fifteen customers paid at once, and {served} were served in time, expected all"
    similar = lab.get(SIMILAR)
    assert is_recommendation(similar), (
        f"{when}, and GET /products/cup/similar then got {similar.summary}, expected 200"
    )
    damaged = lab.post(f"{ORDERS}/orders/o-13/payment")
    lab.hint("The query failed, so nothing was paid. Let the exception through, or return a 5xx.")
    assert damaged.status >= 500, (
        f"the database raised an exception, and POST /orders/o-13/payment got {damaged.summary}, expected a 5xx"
    )


def send_failing_requests(lab, times, unknown="o-99"):
    """Sends requests for an unknown order, a damaged order and a damaged product, one after another."""
    for _ in range(times):
        lab.post(f"{ORDERS}/orders/{unknown}/payment")
        lab.post(f"{ORDERS}/orders/o-13/payment")
        lab.get(f"{ORDERS}/products/samovar/similar")


def expect_prompt(lab, responses, when):
    slowest = max(responses, key=lambda response: response.elapsed)
    lab.hint(LATE)
    assert slowest.elapsed <= PATIENCE, (
        f"{when}, and one caller waited {slowest.elapsed:.2f} s, expected at most {PATIENCE} s"
    )


def expect_rejections(lab, responses, when):
    for response in responses:
        lab.hint("Even a degraded recommendation needs a list in `similar`." if response.status == 200 else CRASHED)
        assert response.status in (503, 429), f"{when}, and one caller got {response.summary}, expected 503"
        wait = response.headers.get("retry-after", "")
        seen = f"Retry-After: {wait}" if wait else "no Retry-After"
        lab.hint('Tell callers when to come back, in whole seconds: pass `headers={"Retry-After": "2"}`.')
        assert wait.isdecimal() and int(wait) > 0, f"{when}, and a rejection had {seen}, expected Retry-After: 2"


def queries(lab):
    """Returns the number of queries that the database has completed."""
    health = lab.get(HEALTH)
    assert health.ok and "queries" in health.json(), (
        f"GET /health got {health.summary}, expected the number of queries, as in the starter"
    )
    return health.json()["queries"]


def is_recommendation(response):
    return response.status == 200 and isinstance(response.json().get("similar"), list)


def in_time(response):
    return response.ok and response.elapsed <= PATIENCE
