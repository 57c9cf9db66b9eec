"""What customers, the warehouse and its clerks see of the evening rush."""

import json
import re

import pytest

ORDERS = "http://orders:8080/orders"
CUP = {"item": "cup"}
CUSTOMERS = 10
RUSH = f"{CUSTOMERS} customers ordered within half a second"
PATIENCE = 2  # seconds that a customer will wait
PROMISE = 10  # seconds until an order is packed

RAISED = "Fix this error first. The traceback is in the log of {name}."
LIMIT = (
    "packing ran in {environments} environments, each with its own connection. Give packing a reserved concurrency of 3 "
    "in compose.yaml. A limit in the code cannot work, because no environment knows about the others. Nor can "
    "provisioned concurrency: when those environments are busy, Lambda starts more."
)
BUSY = (
    "packing had at most 3 environments, so one of them opened a second connection while its first was still open. The "
    "warehouse keeps working on an order after packing has given up. Wait for its response, which takes a second, and "
    "then close the connection."
)
CRASHED = "The warehouse crashed, and lost the orders that it was packing. Protect it first: it has room for three connections."
THROTTLED = (
    'An invocation was throttled, and nothing retried it. Invoke packing with InvocationType="Event", so that Lambda '
    "queues each order until packing has room for it. Do not limit orders itself."
)
REJECTED = "orders rejected a valid order. Its log may say why. Check your validation, and the name of the function or queue that it calls."
LOST = (
    "The customer was told that the order was accepted, but nothing holds it. Before you respond, hand it to a queue: "
    'invoke packing with InvocationType="Event". A background thread will not do, because Lambda freezes the environment '
    "once it has responded."
)
UNREAD = (
    "The order is in an SQS queue, but nothing delivers it to packing. Lambda refuses an event source mapping if the "
    "queue's visibility timeout is shorter than the function's timeout."
)
ONCE = (
    "Create the order and its ID once, in orders, and queue it once. Return that same order to the customer, and send it "
    "to the warehouse unchanged. Take only `item` from the request."
)
WAITING = (
    'The customer waits for as long as orders waits for packing. Invoke packing with InvocationType="Event": Lambda then '
    "responds as soon as the order is queued, and does the retrying for you."
)
ACCEPTED = "A 200 claims that the work is done. For an order that has only been queued, respond with 202."
SLOW = (
    "The warehouse needs a second per order, and can pack three at a time, so allow exactly three. With SQS, use a batch "
    "size of 1 and set `MaximumConcurrency`."
)
OPEN = (
    "An idle environment keeps its connections open for minutes, and three of them occupy the whole warehouse. Close the "
    "connection after each order."
)
VALIDATE = (
    "Validate before you queue: afterwards, nobody can tell the customer. The body may be missing, may not be JSON, or "
    "may not be an object, and `item` must be a string that is not empty."
)
NOT_QUEUED = (
    "If the call to AWS fails, the order is not queued, so respond with 503 and a message of your own. boto3 raises a "
    "`ClientError` if AWS returns an error, and a `BotoCoreError` if it cannot be reached. Catch both, and remove the "
    "starter's 429."
)
NO_RETRIES = (
    "boto3 retries by default, while the customer waits, and its attempts may outlast the function's timeout. Create the "
    "client with the starter's `config=once`, and respond with 503 after the first failure."
)
RETRY = (
    "Lambda retries an event only if packing raises an exception. Let connection errors, timeouts and all the "
    "warehouse's error statuses escape from the handler, and leave Lambda's two retries switched on."
)
IMPATIENT = (
    "The warehouse keeps working on an order after packing has given up, and Lambda's retry packs it again. Keep the "
    "starter's timeouts: 10 s for the call, and 15 s for the function."
)
KEEP = (
    "After three attempts, Lambda discards the event. Give packing a `DeadLetterQueue` whose `TargetArn` names a queue "
    "that aws/queues.sh creates. compose.yaml must mount that script in the `aws` service."
)


@pytest.mark.points(1)
def test_one_order(lab, draw):
    """The warehouse packs each order as it was placed"""
    responses = []
    odd = ' Tea & "cake", 100% ☕' + ", and more" * 30
    usual, jug = draw.word(), f"Milchkännchen {draw.name()}"
    for item, extra in ((usual, {}), (jug, {}), (usual, {}), (odd, {"id": draw.id()}), ("0", {draw.word(): 1})):
        responses.append(response := lab.post(ORDERS, json={"item": item, **extra}))
        expect_accepted(lab, [response], f"a customer ordered a {item}")
        lab.hint(ONCE)
        assert order_in(response)[1] == item, f"a customer ordered a {item}, and got {response.summary}, expected the order with that item"
        expect_packed(lab, responses, f"a customer ordered a {item}", PROMISE, LOST)


@pytest.mark.points(3)
def test_warehouse_survives(lab):
    """The warehouse survives the evening rush"""
    responses = rush(lab)
    lab.sleep(PROMISE)
    environments = len({event.environment for event in lab.events("function.start", process="packing")})
    lab.hint(LIMIT.format(environments=environments) if environments > 3 else BUSY)
    assert not crashed(lab), f"{RUSH}, and the warehouse crashed: it has room for 3 connections, and received a fourth"
    expect_some_work(lab, responses)


@pytest.mark.points(2)
def test_customers_do_not_wait(lab):
    """Every customer promptly hears that the order is accepted"""
    responses = rush(lab)
    expect_accepted(lab, responses, RUSH)
    lab.hint(WAITING)
    slowest = max(response.elapsed for response in responses)
    assert slowest <= PATIENCE, f"{RUSH}, and one of them waited {slowest:.1f} s, expected at most {PATIENCE} s"
    lab.hint(ACCEPTED)
    for response in responses:
        # After a second, the order may really have been packed.
        assert response.status == 202 or response.elapsed >= 1, f"{RUSH}, and one of them got {response.summary} before the order was packed, expected 202"
    lab.sleep(PROMISE)
    expect_some_work(lab, responses)


@pytest.mark.points(2)
def test_no_order_is_lost(lab):
    """In a large rush, every order is packed exactly once"""
    when = "24 customers ordered within half a second"
    responses = rush(lab, 24)
    expect_accepted(lab, responses, when)
    expect_packed(lab, responses, when, 600, LOST)
    # Anything that is going to be retried has been by now.
    lab.sleep(200)
    expect_packed(lab, responses, when, 600, LOST)
    lab.hint(CRASHED)
    assert not crashed(lab), f"{when}, and the warehouse crashed, expected it to have at most 3 connections"


@pytest.mark.points(1)
def test_packed_in_time(lab):
    """Ten orders are packed within ten seconds"""
    responses = rush(lab)
    expect_accepted(lab, responses, RUSH)
    expect_packed(lab, responses, RUSH, PROMISE, SLOW)


@pytest.mark.points(1)
def test_clerks(lab):
    """After the rush, the clerks can use the warehouse"""
    responses = rush(lab)
    lab.sleep(60)
    lab.hint(CRASHED)
    assert not crashed(lab), f"{RUSH}, and the warehouse crashed, expected it to stay up for the clerks"
    expect_some_work(lab, responses)
    lab.hint(OPEN)
    for response in lab.burst("http://warehouse:7000/", times=3):
        assert response.status == 200, f"a minute after the rush, three clerks connected to the warehouse, and one got {response.summary}, expected 200"


@pytest.mark.points(2)
def test_bad_orders(lab, draw):
    """An invalid order is rejected before it is queued"""
    lab.hint(VALIDATE)
    mistyped = [{"item": item} for item in ([draw.word()], True, draw.integer(2, 999))]
    extra = [(json.dumps(body), f"the body {json.dumps(body)}") for body in (["item"], "item", *mistyped)]
    for body, description in [*lab.bad_inputs({"item": draw.word()}), *extra]:
        response = lab.post(ORDERS, body=body, headers={"Content-Type": "application/json"})
        expect_refusal(response, 422, f"POST /orders with {description}")
    lab.sleep(PROMISE)
    count = len(lab.events("function.request", process="packing"))
    assert count == 0, f"orders rejected every invalid order, but packing was invoked {count} times, expected never"
    lab.assert_no_leak()
    expect_accepted(lab, [lab.post(ORDERS, json=CUP)], "a customer then ordered a cup")
    response = lab.post(ORDERS, json={"item": " "})
    lab.hint("Don't trim the item, even to validate it. Every string other than the empty one is a valid item.")
    assert response.status != 422, f'POST /orders with the body {{"item": " "}} got {response.summary}, expected 202'


@pytest.mark.points(2)
def test_queue_fails(lab):
    """An order that cannot be queued gets a 503"""
    accepted = []
    for failure in lab.every_failure("orders", to="aws", ways=[400, 429, 500, 503, "refused", "reset", "silent"]):
        start = lab.now
        with failure:
            response = lab.post(ORDERS, json=CUP, timeout=400)
        # A design may have another way to reach packing, as long as it keeps its promise.
        if failure.way is None or response.ok:
            expect_accepted(lab, [response], "a customer ordered a cup")
            accepted.append(response)
            expect_packed(lab, accepted, f"a customer ordered a cup, and got {response.status}", PROMISE, NOT_QUEUED if failure.way else LOST)
        else:
            lab.hint(NOT_QUEUED)
            expect_refusal(response, 503, "a customer ordered a cup, and")
            lab.assert_no_leak("when calling the", "endpoint URL")
            paths = [call.path for call in lab.events("http.request", from_="orders", to="aws", since=start)]
            attempts = max(map(paths.count, paths), default=0)
            lab.hint(NO_RETRIES)
            assert attempts <= 1, f"a customer ordered a cup, and orders made the same call to AWS {attempts} times, expected one attempt"
    throttled = json.dumps({"__type": "TooManyRequestsException", "message": "Rate exceeded"})
    with lab.fault("http_abort", httpStatus=429, json=throttled, from_="orders", to="aws"):
        response = lab.post(ORDERS, json=CUP, timeout=400)
    if response.ok:
        accepted.append(response)
    else:
        lab.hint(NOT_QUEUED)
        expect_refusal(response, 503, "AWS throttled every call, and a customer's order")
    when = "AWS recovered, a customer ordered a cup"
    accepted.append(lab.post(ORDERS, json=CUP))
    expect_accepted(lab, accepted, when)
    expect_packed(lab, accepted, when, PROMISE, LOST)


@pytest.mark.points(2)
def test_warehouse_fails(lab):
    """No accepted order is lost while the warehouse is failing"""
    responses = []
    for failure in lab.every_failure("packing", to="warehouse", ways=["refused", 400, 429, 500, 503, "reset", "silent"]):
        when = "a customer ordered a cup" + (" during an outage of 58 s" if failure.way else "")
        with failure:
            responses.append(lab.post(ORDERS, json=CUP))
            lab.sleep(58)
        expect_accepted(lab, responses, when)
        expect_packed(lab, responses, when, 900, RETRY if failure.way else LOST, shows_errors=failure.way is None)
    when = "a customer ordered a cup while the warehouse took 4 s to respond"
    with lab.fault("http_delay", fixedDelay=2900, from_="packing", to="warehouse"):
        responses.append(lab.post(ORDERS, json=CUP))
        lab.sleep(300)
    expect_accepted(lab, responses, when)
    count = packed(lab).count(order_in(responses[-1]))
    lab.hint(IMPATIENT, when=count > 1)
    assert count == 1, f"{when}, and five minutes later it had been packed {count} times, expected once"
    when = "a customer ordered a cup while the warehouse was down for ten minutes"
    with lab.fault("down", from_="packing", to="warehouse"):
        response = lab.post(ORDERS, json=CUP)
        lab.sleep(600)
    expect_accepted(lab, [response], when)
    lab.sleep(900)
    order = order_in(response)
    lab.hint(KEEP)
    assert order in packed(lab) or any(order[0] in body and order[1] in body for body in waiting(lab)), (
        f"{when}, and got {response.status}. 15 minutes later, the order is neither packed nor in a queue, expected one of the two"
    )


def rush(lab, customers=CUSTOMERS):
    every = 0.05 if customers == CUSTOMERS else 0.02
    return lab.load(ORDERS, every=every, for_=every * (customers - 0.5), method="POST", json=CUP)


def expect_no_error(lab, name, when):
    """Fails with the function's own error, if it has had one."""
    for end in lab.events("function.end", process=name):
        if end.outcome != "ok":
            lab.hint(RAISED.format(name=name))
            pytest.fail(f"{when}, and {name} failed with `{getattr(end, 'error', end.outcome)}`, expected it to succeed")


def expect_accepted(lab, responses, when):
    for response in responses:
        if not response.ok:
            expect_no_error(lab, "orders", when)
            if not crashed(lab) and response.status != 429:
                expect_no_error(lab, "packing", when)
            lab.hint(CRASHED if crashed(lab) else THROTTLED if lab.events("function.throttled") else REJECTED)
            pytest.fail(f"{when}, and POST /orders got {response.summary}, expected 202")


def expect_refusal(response, status, what):
    assert response.status == status, f"{what} got {response.summary}, expected {status}"
    try:
        detail = json.loads(response.text)["detail"]
    except (ValueError, LookupError, TypeError):
        detail = None
    assert detail, f"{what} got {response.summary}, expected a JSON object with a `detail`"


def expect_some_work(lab, responses):
    """A service that does nothing would be no burden on the warehouse, either."""
    if not packed(lab) and not crashed(lab):
        expect_accepted(lab, responses, RUSH)
        expect_no_error(lab, "packing", RUSH)
        lab.hint(UNREAD if waiting(lab) else LOST)
        pytest.fail(f"{RUSH}, and the warehouse packed none of their orders, expected it to be working on them")


def expect_packed(lab, responses, when, seconds, hint, shows_errors=True):
    """Expects that the warehouse packs exactly these orders in time. `hint` applies if there is no more obvious cause."""
    lab.hint(ONCE)
    orders = [order_in(response) for response in responses]
    assert len(set(orders)) == len(orders), f"{when}, and two orders received the same ID, expected a different ID for each"
    lab.wait(lambda: len(packed(lab)) >= len(orders), within=seconds, every=seconds / 20)
    done = packed(lab)
    if len(done) < len(orders):
        if shows_errors and not crashed(lab):
            expect_no_error(lab, "packing", when)
        is_unread = waiting(lab) and not lab.events("function.request", process="packing")
        lab.hint(CRASHED if crashed(lab) else UNREAD if is_unread else hint)
        later = f"{seconds} s" if seconds < 60 else f"{seconds // 60} minutes"
        pytest.fail(f"{when}, and {later} later the warehouse had packed {len(done)} of {len(orders)} accepted orders, expected all")
    lab.sleep(1.5)
    lab.assert_exactly_once(map(named, orders), map(named, packed(lab)), what="parcel")


def order_in(response):
    """Returns the ID and the item of the order in a response."""
    order = response.json()
    assert isinstance(order, dict) and {"id", "item"} <= order.keys(), f"POST /orders got {response.summary}, expected the order with its `id` and `item`"
    return str(order["id"]), order["item"]


def named(order):
    return f"order {order[0]} ({order[1]})"


def packed(lab):
    """Returns the ID and the item of everything that the warehouse has packed."""
    return re.findall(r"packed /orders/(\S+): (.*)", lab.logs("warehouse"))


def waiting(lab):
    """Returns the bodies of the messages that are still in an SQS queue."""
    gone = {one.message for one in lab.events("bus.ack", process="aws") if one.outcome == "ack"}
    gone |= {one.message for kind in ("bus.dead", "bus.drop") for one in lab.events(kind, process="aws")}
    return [one.body.text for one in lab.messages("aws") if one.queues and one.message not in gone]


def crashed(lab):
    return bool(lab.events("process.exit", process="warehouse"))
