"""What customers receive, how long they wait, and what a month costs. The limits leave room for prices to change."""

import json

import pytest

RECEIPTS = "http://receipts:8080/receipts"
SEARCH = "http://search:8080/search"

MILLION = 1_000_000
SECONDS_A_MONTH = 730 * 3600
# One vCPU with 2 GB of memory on AWS Fargate, in US dollars a month (December 2026).
CONTAINER = 36

PROCESSOR = (
    "receipts is CPU-bound, and Lambda allocates CPU in proportion to memory: with twice the memory, it finishes in half "
    "the time. Give it more memory in compose.yaml."
)
UNCHANGED = "Leave the code of receipts and search as it is. Change only how they run, in compose.yaml."
ONE_AT_A_TIME = "An environment handles one request at a time. Remove the concurrency limit from compose.yaml, so that Lambda can scale out."
TOO_MUCH = "This code is single-threaded, and has a full vCPU at 1,769 MB. With more memory, you pay for vCPUs that sit idle."
ALWAYS_ON = (
    "Nearly all receipts are printed in one hour of the day, but a container costs just as much in the other 23. Run "
    "receipts as a function, with `target: function`."
)
KEPT = "Provisioned environments cost money all day, and are idle for most of it. Remove `ProvisionedConcurrencyConfig`."
EACH_ORDER = (
    "The batches are too small. At one order per second, a batch of ten needs both a batch size of at least 10 and a "
    "window of at least 10 s. Set them in queues.sh."
)
EACH_EMAIL = "mails receives several orders at once, but calls the mail server for each. Collect the emails in a list, and call `mailserver.send` once."
WAITING = "mails is I/O-bound, and more memory does not speed up the mail server. It only makes each second more expensive. Use 128 MB."
WINDOW = (
    "When too few orders arrive to fill a batch, Lambda waits until the window ends. Choose a window of at most 60 s in "
    "queues.sh. Don't save emails for the next invocation either, because it may come much later."
)
NOT_CALLED = (
    "Lambda never invoked mails, so AWS has probably rejected a setting in queues.sh. A batch size above 10 needs a window "
    "of at least 1 s, the window can be at most 300 s, and every line of a command but the last must end with a backslash."
)
RECORDS = (
    "Every entry in the event's `Records` needs its own email, with the customer's address in `to`. Start each invocation "
    "with an empty list, and send it before you return."
)
ISOLATE = (
    "One malformed order must not fail its batch. Catch the errors of each record, including those of `json.loads`, send "
    "the other emails, and list only the failed messages in `batchItemFailures`."
)
REPORT = (
    "Lambda deletes every message that is not reported as failed. List the malformed ones in `batchItemFailures`, and add "
    "`--function-response-types ReportBatchItemFailures` to the mapping in queues.sh."
)
UNSENT = (
    "If `mailserver.send` fails, none of the emails was sent. Let the exception escape, or report every message as "
    "failed, so that SQS delivers the batch again. Keep no emails from one invocation to the next."
)
TOO_SOON = "The orders went to a dead-letter queue before the outage was over. Raise `maxReceiveCount`, or remove the policy."
EMPTY = "The mail server rejects an empty list. If every order in a batch is malformed, don't call `mailserver.send`."
ALL_DAY = (
    "Several environments of search are busy day and night, and all they do is wait for the database. One container can "
    "serve many requests while they wait. In compose.yaml, choose `target: container` for search."
)


@pytest.mark.points(3)
def test_receipts_in_time(lab, draw):
    """A receipt arrives within a second"""
    when = "three customers asked for a receipt at the same time"
    for response in lab.burst(f"{RECEIPTS}/{draw.id('o-')}{draw.word()}", times=3):
        expect_receipt(lab, response, when)
        lab.hint(PROCESSOR)
        assert response.elapsed <= 1, f"{when}, and one waited {response.elapsed:.2f} s, expected at most 1 s"


@pytest.mark.points(3)
def test_receipts_bill(lab):
    """A million receipts cost at most $9 a month"""
    expect_receipt(lab, lab.get(f"{RECEIPTS}/o-1"), "a customer asked for a receipt")
    start = lab.now
    expect_receipt(lab, lab.get(f"{RECEIPTS}/o-2"), "a customer asked for a receipt")
    if lab.events("function.end", process="receipts", since=start):
        where, month = "", month_of_a_million(lab, "receipts", since=start, count=1)
        lab.hint(KEPT if idle_month(lab, "receipts") > 0 else TOO_MUCH)
    else:
        where, month = " in a container that runs all day", CONTAINER
        lab.hint(ALWAYS_ON)
    assert month <= 9, f"a million receipts cost ${month:.2f} a month{where}, expected at most $9"


@pytest.mark.points(2)
def test_each_customer(lab, draw):
    """Each order gets exactly one email"""
    first = [("mia@example.com", "cup"), ("ben@example.com", "kettle"), ("mia@example.com", "teapot"), ("mia@example.com", "cup")]
    place(lab, first)
    expect_emails(lab, first, "four orders arrived, three of them from Mia", RECORDS)
    second = [*first, *drawn_customers(draw, draw.integer(9, 15)), first[0], ("Zoe.O'Neil+shop@mail.example.com", "Große Tasse ☕")]
    place(lab, second[len(first) : -1])
    lab.publish("aws", "orders", json={"email": second[-1][0], "item": second[-1][1], draw.word(): True})
    expect_emails(lab, second, f"four orders arrived, {len(second) - len(first)} more followed later", RECORDS)
    lab.hint("Lambda deletes a message only if it has succeeded. List only the failed ones in `batchItemFailures`.")
    left = lab.lag("aws", "orders")
    assert left == 0, f"all emails were sent, and {left} orders are still in the queue, expected none"


@pytest.mark.points(3)
def test_mails_bill(lab):
    """The emails for a million orders cost at most 75 cents"""
    start, orders = lab.now, customers(30)
    for order in orders:
        place(lab, [order])
        lab.sleep(1)
    when = f"{len(orders)} customers ordered, one per second"
    expect_emails(lab, orders, when, RECORDS)
    ends, calls = lab.events("function.end", process="mails"), len(lab.events("http.request", to="mailserver"))
    lab.hint("Keep mails as a function: a container would be idle most of the time.")
    assert ends, f"{when}, and mails ran in a container for ${CONTAINER} a month, expected at most $0.75 per million orders"
    is_kept = idle_month(lab, "mails") > 0
    month = month_of_a_million(lab, "mails", "SQS", since=start, count=len(orders))
    lab.hint(KEPT if is_kept else EACH_EMAIL if calls > len(ends) else WAITING if ends[0].memoryMb > 128 else EACH_ORDER)
    assert month <= 0.75, (
        f"{when}: Lambda invoked mails {times(len(ends))}, and mails called the mail server {times(calls)}. "
        f"A million such orders cost ${month:.2f}, expected at most $0.75"
    )


@pytest.mark.points(2)
def test_mails_in_time(lab):
    """No order waits more than a minute for its email"""
    start, orders = lab.now, customers(1)
    place(lab, orders)
    expect_emails(lab, orders, "one customer ordered a cup at midnight", WINDOW)
    waited = emails(lab)[0][0] - start
    lab.hint(WINDOW)
    # A window of 60 s is acceptable, and the cold start adds a moment.
    assert waited < 61, f"one customer ordered a cup at midnight, and the email was sent {waited:.0f} s later, expected at most 60 s"


@pytest.mark.points(2)
def test_malformed_order(lab, draw):
    """A malformed order affects nobody else, and is not deleted"""
    malformed = [
        f"no {draw.word()} at all", json.dumps({"item": draw.word()}), json.dumps({"email": f"{draw.word()}@example.com"}),
        "null", '["item", "email"]', f"{draw.id()}.5",
    ]
    orders = drawn_customers(draw, len(malformed) + 1)
    for body, order in zip(malformed, orders):
        lab.publish("aws", "orders", body)
        place(lab, [order])
    when = f"{len(malformed)} malformed orders arrived among valid ones"
    expect_emails(lab, orders[:-1], when, ISOLATE, within=65)
    place(lab, orders[-1:])
    # By now, everything that stayed in the queue has been delivered several times.
    lab.sleep(1200)
    expect_emails(lab, orders, when, ISOLATE, within=0)
    expect_kept(lab, *malformed)
    lab.hint(EMPTY)
    assert all(json.loads(call.body.text) for call in lab.events("http.request", to="mailserver")), (
        "a batch contained only malformed orders, and mails sent the mail server an empty list, expected no call"
    )


@pytest.mark.points(2)
def test_mail_server_fails(lab):
    """No email is lost while the mail server is failing"""
    orders = []
    for failure in lab.every_failure("mails", to="mailserver", ways=[500, 400, 429, "refused", "reset", "silent"]):
        orders += [(f"{name}-{failure.number}@example.com", "cup") for name in ("mia", "ben")]
        with failure:
            place(lab, orders[-2:])
            lab.sleep(100)
        when = "two customers ordered" + (" during an outage of 100 s" if failure.way else "")
        expect_emails(lab, orders, when, UNSENT if failure.way else RECORDS, within=900)
    orders += customers(2)
    with lab.fault("http_abort", httpStatus=503, from_="mails", to="mailserver"):
        place(lab, orders[-2:-1])
        lab.publish("aws", "orders", "no order at all")
        place(lab, orders[-1:])
        lab.sleep(600)
    when = "two valid orders and a malformed one arrived during an outage of ten minutes"
    expect_emails(lab, orders, when, TOO_SOON if lab.events("bus.dead", process="aws") else UNSENT, within=900)
    expect_kept(lab, "no order at all")


@pytest.mark.points(3)
def test_search_bill(lab):
    """Search costs no more than one container, all day long"""
    lab.hint(UNCHANGED)
    lab.burst(f"{SEARCH}?text=tea", times=6)
    response = lab.get(f"{SEARCH}?text=u")
    assert response.ok and response.json() == ["cup", "milk jug"], f'GET /search?text=u got {response.summary}, expected ["cup", "milk jug"]'
    assert response.elapsed >= 0.2, f"a new search took only {response.elapsed:.2f} s, expected the 0.2 s of its database query"
    start, when = lab.now, "25 customers a second searched for tea"
    for response in lab.load(f"{SEARCH}?text=tea", every=0.04, for_=2):
        lab.hint(ALL_DAY if response.status == 429 else UNCHANGED)
        assert response.status == 200 and "teapot" in response.text, f"{when}, and one got {response.summary}, expected a teapot"
        assert response.elapsed <= 1, f"{when}, and one waited {response.elapsed:.1f} s, expected at most 1 s"
    lab.hint(ALL_DAY)
    bill = lab.bill(since=start)
    if "search" in bill.functions:
        month = bill.functions["search"]
    else:
        month = CONTAINER * len({one.process for one in lab.events("process.start") if one.service == "search"})
    assert month <= CONTAINER, f"{when}. A month of this costs ${month:.0f}, expected at most ${CONTAINER}, the price of one container"


def month_of_a_million(lab, *names, since, count):
    """Returns the cost, before the free tier, of a month with a million requests like the `count` requests since then."""
    share = (lab.now - since) / SECONDS_A_MONTH
    busy, idle = cost_of(names, lab.bill(since=since)), idle_month(lab, *names)
    return idle + (busy - idle) * share / count * MILLION


def idle_month(lab, *names):
    """Returns the cost of a month without requests."""
    start = lab.now
    lab.sleep(1)
    return cost_of(names, lab.bill(since=start))


def cost_of(names, bill):
    return sum(bill.functions.get(name, 0) for name in names)


def customers(count):
    return [(f"customer-{number}@example.com", "cup") for number in range(count)]


def drawn_customers(draw, count):
    return [(f"{draw.word()}@example.com", draw.word()) for _ in range(count)]


def place(lab, orders):
    for customer, item in orders:
        lab.publish("aws", "orders", json={"item": item, "email": customer})


def expect_emails(lab, orders, when, hint, within=400):
    """Expects one email for each order so far, and no others."""
    lab.wait(lambda: len(emails(lab)) >= len(orders), within=within, every=max(5, within / 20))
    lab.sleep(2)
    sent = [(email.get("to"), str(email.get("text"))) for _, email in emails(lab)]
    lab.hint(hint if sent or lab.events("function.end", process="mails") else NOT_CALLED)
    for customer, item in dict.fromkeys(orders):
        count, expected = sum(to == customer and item in text for to, text in sent), orders.count((customer, item))
        assert count == expected, f"{when}, and {customer} received {count} email{'s' * (count != 1)} about a {item}, expected {expected}"
    assert len(sent) == len(orders), f"{when}, and the mail server sent {len(sent)} emails, expected {len(orders)}"


def expect_kept(lab, *malformed):
    messages = lab.messages("aws")
    deleted = {one.message for one in lab.events("bus.ack", process="aws") if one.outcome == "ack"}
    lab.hint(REPORT)
    for body in malformed:
        assert any(body in one.body.text and one.message not in deleted for one in messages), (
            f"the malformed order `{body}` was deleted as if its email had been sent, expected it to stay in a queue"
        )


def emails(lab):
    """Returns the emails that the mail server has accepted, each with the time of its request."""
    accepted = {one.exchange for one in lab.events("http.response", to="mailserver") if one.status == 202}
    requests = [one for one in lab.events("http.request", to="mailserver") if one.exchange in accepted]
    return [(one.t, email) for one in requests for email in json.loads(one.body.text) if isinstance(email, dict)]


def expect_receipt(lab, response, when):
    lab.hint(ONE_AT_A_TIME if response.status == 429 else PROCESSOR if response.elapsed > 1 else UNCHANGED)
    assert response.status == 200, f"{when}, and got {response.summary} after {response.elapsed:.1f} s, expected a receipt"
    order = response.url.rsplit("/", 1)[1]
    receipt = {"order": order, "signature": signature(order)}
    lab.hint(UNCHANGED, when=response.ok)
    assert response.json() == receipt, f"{when}, and got {response.summary}, expected {json.dumps(receipt)}"


def signature(order):
    """What `sign` in receipts returns. Its loop is linear in its first value, so one known signature gives all others."""
    return (797_194 + (sum(order.encode()) - sum(b"o-1")) * pow(31, 1_200_000, 1_000_003)) % 1_000_003


def times(count):
    return "once" if count == 1 else f"{count} times"
