"""What customers and the warehouse see, however often the queue delivers an order."""

import json

import pytest

MIA = {"id": "b-1", "customer": "Mia", "item": "teapot"}
BEN = {"id": "b-2", "customer": "Ben", "item": "cup"}
NOBODY = {"id": "b-3", "item": "kettle"}
ZOE = {"id": "b-4", "customer": "Zoe", "item": "kettle"}
DAY = 24 * 3600

EACH = (
    "Every order needs its own parcel, even if the same customer orders the same item twice. `pack` stores it in the "
    "`parcels` table, with `customer`, `item` and `sent` set to `False`. Copy the values unchanged, and ignore any "
    "other fields."
)
ALONE = (
    "An exception that escapes from `handler` fails the whole batch. Catch the error of each message, continue with the "
    "next one, and return the failed IDs in `batchItemFailures` after the loop."
)
BOTH = (
    "When a batch looks successful, Lambda deletes all its messages. It keeps a failed one only if `handler` lists it in "
    "`batchItemFailures` and the template has `ReportBatchItemFailures` under `FunctionResponseTypes`."
)
INVALID = (
    "Lambda retries the whole batch if an exception escapes from `handler`, or if `batchItemFailures` has an entry that "
    'it does not recognise. Start each batch with an empty list, append `{"itemIdentifier": record["messageId"]}` for '
    "failed messages only, and put everything that can fail inside the `try`, including `json.loads`."
)
NO_DEFAULTS = "Don't fill in missing fields with defaults. Let the message fail, so that a person sees it in the dead-letter queue."
REDRIVE = (
    "Give the `Orders` queue a `RedrivePolicy` that names a second queue, with a `maxReceiveCount` of 5. A "
    "`DeadLetterQueue` on the function does not help: it does not apply to messages from SQS."
)
PATIENCE = (
    "Many failures, such as a network outage, are over within a minute. Set `maxReceiveCount` to 5 and keep the "
    "visibility timeout of 30 s, so that a valid order gets several attempts."
)
RETENTION = (
    "A dead-letter queue has the same default retention as any other: four days from when the message was first sent. "
    "Set `MessageRetentionPeriod: 1209600` on the dead-letter queue, not on `Orders`."
)
KEY = "The table identifies a parcel by its `id`. Use the order's ID, so that every copy of an order refers to the same item."
MESSAGE = (
    "When the app resends an order, SQS gives it a new `messageId`, and the environment that saw the first copy may be "
    "long gone. Only the order's ID stays the same, so use that as the parcel's `id`."
)
REPLACED = (
    "`put_item` overwrites the existing parcel, including the flag that says it was sent. With "
    '`ConditionExpression="attribute_not_exists(id)"`, the table accepts a parcel only if there is none yet.'
)
DONE = (
    "An order that already has its parcel has not failed. Catch the `ConditionalCheckFailedException` in `pack`, and "
    "continue with the rest of the batch."
)
MOMENT = (
    "Two environments can handle the same order at the same time. They share no memory, and if both check the table "
    'first, both find nothing. Let the table decide, with `ConditionExpression="attribute_not_exists(id)"`.'
)
TRANSIENT = (
    "Only a `ConditionalCheckFailedException` means that the parcel exists. Report every other error, including any "
    "other `ClientError`, in `batchItemFailures`, and don't mark an order as done before its parcel is stored."
)


@pytest.mark.points(1)
@pytest.mark.hint(EACH)
def test_each_order(lab, draw):
    """Each order gets its parcel"""
    # More than one batch, with orders that differ only in their ID.
    repeated = {"customer": draw.name(), "item": draw.word()}
    orders = [MIA, BEN, *({"id": f"b-1{draw.id()}", **repeated} for _ in range(draw.integer(9, 12)))]
    orders += [
        {**BEN, "id": "B-2"},
        {"id": "7", "customer": " Zoë O'Neil", "item": "Große Tasse ☕ "},
        {**ZOE, "sent": True, draw.word(): 9.5},
        *({**BEN, "id": f"{'b.2/' * 20}{number}", "item": "42"} for number in range(2)),
    ]
    send(lab, *orders)
    lab.sleep(20)
    expect_parcels(lab, f"{len(orders)} orders arrived 20 s ago", *orders)
    for parcel in parcels(lab):
        assert parcel.get("sent") == {"BOOL": False}, f"a new parcel has {parcel.get('sent', 'nothing')} as `sent`, expected False"
    left = lab.lag("aws", "orders")
    lab.hint(INVALID)
    assert left == 0, f"{len(orders)} orders have their parcels, and {left} of them are still in the queue, expected none"


@pytest.mark.points(3)
@pytest.mark.hint(ALONE)
def test_broken_order(lab, draw):
    """A malformed order does not affect the others"""
    ben, nobody, zoe, mia = vary(draw, BEN, NOBODY, ZOE, MIA)
    send(lab, ben, nobody, zoe)
    lab.sleep(21)
    send(lab, mia)
    lab.sleep(80)
    when = "an order without a customer arrived between Ben's and Zoe's, Mia's followed later"
    if any(parcel.get("customer", {}).get("S") not in ("Ben", "Zoe", "Mia") for parcel in parcels(lab)):
        lab.hint(NO_DEFAULTS)
    expect_parcels(lab, when, ben, zoe, mia)
    lab.hint(BOTH)
    assert not is_deleted(lab, nobody), f"{when}, and the malformed order was deleted as if it had succeeded, expected it to be kept"
    expect_no_retry(lab, when, ben, zoe, mia)
    corrected = {**nobody, "customer": "Eva"}
    send(lab, corrected)
    lab.sleep(20)
    lab.hint(TRANSIENT)
    expect_parcels(lab, "a malformed order was sent again with its customer, Eva", ben, zoe, mia, corrected)


@pytest.mark.points(3)
def test_dead_letters(lab, draw):
    """Malformed messages, and only those, end up in a dead-letter queue"""
    ben, zoe, nobody = vary(draw, BEN, ZOE, NOBODY)
    malformed = [
        f"no {draw.word()} at all", {"id": draw.id("b-"), "customer": draw.name()}, {"customer": draw.name(), "item": "cup"},
        json.dumps(draw.id("order b-")), '["id", "customer", "item"]', "null", f"{draw.id()}.5", nobody,
    ]
    send(lab, malformed[0], ben, *malformed[1:-1], zoe, malformed[-1])
    lab.sleep(900)
    for message in malformed:
        expect_dead_letter(lab, message)
    when = f"{len(malformed)} malformed messages arrived together with Ben's and Zoe's orders"
    expect_no_retry(lab, when, ben, zoe)
    lab.hint(ALONE if len(parcels(lab)) < 2 else NO_DEFAULTS)
    expect_parcels(lab, when, ben, zoe)
    lab.hint(PATIENCE)
    # The function may itself forward a message that can never succeed.
    for dead in lab.events("bus.dead", process="aws"):
        count = sum(one.message == dead.message for one in lab.events("bus.deliver", process="aws"))
        assert count >= 3, f"SQS gave up on a message after {count} attempt{'s' * (count > 1)}, expected at least 3"


@pytest.mark.points(2)
def test_dead_letters_are_kept(lab):
    """The dead-letter queue keeps a message for 14 days"""
    send(lab, NOBODY)
    lab.sleep(900)
    queue = expect_dead_letter(lab, NOBODY)
    found = aws(lab, "AmazonSQS.GetQueueAttributes", QueueUrl=f"http://aws:4566/000000000000/{queue}", AttributeNames=["All"])
    days = int(found["Attributes"]["MessageRetentionPeriod"]) / DAY
    lab.hint(RETENTION)
    assert days >= 14, f"a malformed order is in `{queue}`, which deletes it after {days:.3g} days, expected 14 days"
    lab.hint("Nothing should consume the dead-letter queue. Its messages wait there for a person.")
    assert lab.lag("aws", queue) == 1, f"a malformed order was moved to `{queue}`, which now holds {lab.lag('aws', queue)} messages, expected 1"


@pytest.mark.points(3)
def test_comes_again(lab, draw):
    """A duplicate order does not get a second parcel"""
    mia, ben, zoe = vary(draw, MIA, BEN, ZOE)
    with lab.fault("redelivery", to="aws", queue="orders", delay=30_000):
        send(lab, mia)
        lab.sleep(20)
        ship(lab)
        lab.sleep(30)
    count = len(parcels(lab))
    lab.hint(REPLACED if count == 1 else KEY if count else EACH)
    expect_nothing_to_send(lab, "Mia's parcel was shipped, SQS then delivered her order again")
    lab.sleep(20 * 3600)
    # The same order, although not the same text.
    again = dict(reversed(mia.items()))
    send(lab, again, ben, ben, zoe)
    lab.sleep(20)
    when = "20 hours after her parcel was shipped, the app resent Mia's order, followed by two copies of Ben's and one of Zoe's"
    lab.hint(MESSAGE if len(parcels(lab)) >= 3 else DONE)
    expect_parcels(lab, when, mia, ben, zoe)
    lab.hint(REPLACED)
    assert len(to_send(lab)) == 2, f"{when}, and {len(to_send(lab))} parcels are waiting to be shipped, expected 2"
    lab.hint(DONE)
    left = lab.lag("aws", "orders") + sum(moved(lab, order) is not None for order in (mia, again, ben))
    assert left == 0, f"{when}, and 20 s later a duplicate is still in a queue, expected it to be deleted"
    for parcel in to_send(lab):
        update(lab, parcel, "shelf", {"S": "A7"})
    before = parcels(lab)
    send(lab, {**ben, "attempt": draw.integer(2, 9)})
    lab.sleep(20)
    lab.hint(REPLACED if len(parcels(lab)) == len(before) else KEY)
    assert parcels(lab) == before, (
        "the warehouse noted a shelf on Ben's unsent parcel, and another copy of his order then changed the table, "
        "expected it to change nothing"
    )


@pytest.mark.points(2)
@pytest.mark.hint(MOMENT)
def test_same_moment(lab):
    """An order that arrives twice at the same time gets one parcel"""
    with lab.fault("latency", latency=700, from_="Packer", to="aws"):
        send(lab, MIA)
        # The first batch is still in progress, so the second needs its own environment.
        lab.sleep(1.1)
        send(lab, MIA)
        was_packed = lab.wait(lambda: parcels(lab), within=20)
        ship(lab)
        lab.sleep(20)
    if not was_packed:
        # A design that makes several slow calls has timed out, and succeeds when it is retried.
        lab.wait(lambda: parcels(lab), within=120, every=5)
        ship(lab)
    expect_nothing_to_send(lab, "two environments received Mia's order at the same time, the warehouse shipped the first parcel")


@pytest.mark.points(2)
def test_table_fails(lab):
    """No order is lost while DynamoDB is failing"""
    orders = []
    for failure in lab.every_failure("Packer", to="aws", ways=[400, "lost-response", 500, "refused", "silent"]):
        name = f"f-{failure.number}"
        orders += [{"id": f"{name}-{item}", "customer": f"Customer {name}", "item": item} for item in ("cup", "jug")]
        with failure:
            send(lab, *orders[-2:])
            lab.sleep(50)
        lab.wait(lambda: lab.lag("aws", "orders") == 0, within=900, every=15)
        lab.hint(KEY if len(parcels(lab)) > len(orders) else PATIENCE if lab.events("bus.dead", process="aws") else TRANSIENT)
        expect_parcels(lab, "two orders arrived during an outage of 50 s, the queue has since emptied", *orders)
    with lab.fault("http_abort", httpStatus=400, from_="Packer", to="aws"):
        send(lab, MIA)
        lab.sleep(900)
    when, count = "DynamoDB rejected Mia's order for 15 minutes", tries(lab, MIA)
    lab.hint(TRANSIENT)
    assert not is_deleted(lab, MIA), f"{when}, and it was deleted without a parcel, expected it to stay in a queue"
    lab.hint(PATIENCE)
    assert count >= 3 or not moved(lab, MIA), f"{when}, and it was given up after attempt {count}, expected at least 3"


def vary(draw, *orders):
    """Returns the orders, each with a drawn ID and item."""
    return [{**order, "id": draw.id("b-"), "item": draw.word()} for order in orders]


def send(lab, *messages):
    for message in messages:
        lab.publish("aws", "orders", text(message))


def text(message):
    return message if isinstance(message, str) else json.dumps(message)


def moved(lab, message):
    """Returns the other queue to which SQS or the function has moved the message, or None."""
    # The function may have wrapped it in a report.
    forms = (text(message), json.dumps(text(message)))
    others = [one for one in lab.messages("aws") if one.channel != "orders" and one.queues]
    return next((one.queues[0] for one in others if any(form in one.body.text for form in forms)), None)


def is_deleted(lab, message):
    """Tells whether the message has left the queue as if it had succeeded."""
    done = {one.message for one in lab.events("bus.ack", process="aws") if one.outcome == "ack"}
    return number(lab, message) in done and not moved(lab, message)


def tries(lab, message):
    wanted = number(lab, message)
    return sum(one.message == wanted for one in lab.events("bus.deliver", process="aws"))


def number(lab, message):
    return next(one.message for one in lab.messages("aws", "orders") if one.body.text == text(message))


def aws(lab, target, **body):
    response = lab.post("http://aws:4566/", json=body, headers={"X-Amz-Target": target})
    assert response.status == 200, f"{target} with {body} failed: {response.text[:200] or response.error}"
    return response.json()


def parcels(lab):
    items = aws(lab, "DynamoDB_20120810.Scan", TableName="parcels")["Items"]
    return [one for one in items if one.keys() & {"customer", "item", "sent"}]


def to_send(lab):
    return [one for one in parcels(lab) if not one.get("sent", {}).get("BOOL")]


def ship(lab):
    """The warehouse ships every parcel on its list."""
    for parcel in to_send(lab):
        update(lab, parcel, "sent", {"BOOL": True})


def update(lab, parcel, field, value):
    aws(
        lab, "DynamoDB_20120810.UpdateItem", TableName="parcels", Key={"id": parcel["id"]},
        UpdateExpression=f"SET {field} = :value", ExpressionAttributeValues={":value": value},
    )


def expect_parcels(lab, when, *orders):
    """Expects exactly one parcel for each of these orders, and no others."""
    found = [(one.get("customer", {}).get("S"), one.get("item", {}).get("S")) for one in parcels(lab)]
    wanted = [(order["customer"], order["item"]) for order in orders]
    for customer, item in dict.fromkeys([*wanted, *found]):
        count, expected = found.count((customer, item)), wanted.count((customer, item))
        assert count == expected, (
            f"{when}, and there {'is 1 parcel' if count == 1 else f'are {count} parcels'} with the item {item!r} "
            f"for {customer!r}, expected {expected}"
        )


def expect_no_retry(lab, when, *orders):
    lab.hint(INVALID)
    for order in orders:
        count = tries(lab, order)
        assert count == 1, f"{when}, and {order['customer']}'s order was delivered {count} times, expected once"
        assert is_deleted(lab, order), f"{when}, and {order['customer']}'s order is still in a queue, expected it to be deleted"


def expect_dead_letter(lab, message):
    """Returns the name of the dead-letter queue that holds the message."""
    when = f"the malformed message `{text(message)}` arrived 15 minutes ago"
    lab.hint(f"{BOTH} {NO_DEFAULTS}")
    assert not is_deleted(lab, message), f"{when}, and it was deleted, expected it in a dead-letter queue"
    lab.hint(REDRIVE)
    queue = moved(lab, message)
    assert queue, f"{when}, and Lambda has tried it {tries(lab, message)} times, expected it in a dead-letter queue"
    return queue


def expect_nothing_to_send(lab, when):
    assert parcels(lab), "Mia placed an order, and the table has no parcel for her, expected one"
    found = len(to_send(lab))
    assert found == 0, f"{when}, and {'1 more parcel is' if found == 1 else f'{found} more parcels are'} waiting to be shipped to her, expected none"
