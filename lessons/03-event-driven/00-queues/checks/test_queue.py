"""What customers see, and which emails they receive. The email service takes 0.3 s per email."""

import re
from collections import Counter
from email.utils import parsedate

import pytest

ORDERS = "http://orders:8001/orders"
MAILS = "http://post:8002/mails"
RUSH = "sixty customers ordered at once"

QUEUE = "Put the order on the queue and return at once. A worker, started by the lifespan, sends the email."
STORE = "Store the order in the endpoint, before you respond. It must be in `ORDERS` whether or not its email is sent."
LOOP = (
    "An uncaught exception ends the worker, and nobody notices because nothing awaits it. Catch `httpx2.HTTPError` "
    "inside the loop, around the call. It covers error statuses, broken connections and timeouts."
)
LOG = "The customer already has a 201, so only the logs can reveal a missing email. Print every exception you catch."
LIMIT = "Bound the queue with `asyncio.Queue(maxsize=20)`. When `put_nowait` finds it full, tell the customer."
FREED = "A place in the queue must become free again once its email has been dealt with, even if sending failed."
JOIN = (
    "After the lifespan's `yield`, drain the queue with `await queue.join()`. Only then cancel the worker and leave "
    "`async with client`."
)
ROOM = (
    "`await queue.put(...)` waits until there is room, and so does the customer. Use `put_nowait`, which raises "
    "`asyncio.QueueFull` instead, and turn that into a 503."
)
AGAIN = (
    "The worker keeps retrying a failed email while all the others wait behind it. A 422 means that the email itself "
    "is invalid, so print the error and move on."
)
TWICE = (
    "After a timeout or a broken connection, post may have sent the email anyway, so a retry can send it twice. Retry "
    "only after a refused connection or an error status."
)
DONE = "`queue.join()` waits for one `task_done()` per `get()`, even if the email failed. Call it in a `finally` block."
LAST = (
    "The queue is already empty while the worker is sending the last email, so do not rely on `queue.empty()`. Always "
    "`await queue.join()`, and call `task_done()` only after `confirm` has finished."
)


@pytest.mark.points(3)
@pytest.mark.hint(QUEUE)
def test_at_once(lab, draw):
    """Customers get a response at once, and their email a moment later"""
    items = {draw.id("c-"): item for item in draw.shuffled(["teapot", "cup", draw.word()])}
    for number, (name, item) in enumerate(items.items(), 1):
        lab.hint(QUEUE)
        response = place(lab, name, item)
        expect_placed_at_once(response)
        lab.hint("The endpoint should still return the order.")
        body = response.json()
        assert isinstance(body, dict) and body.get("item") == item, (
            f"{name} ordered a {item}, and the response was {response.text[:200]}, expected the order"
        )
        lab.hint(STORE)
        assert stored(lab) == number, f"{name} got a 201, and GET /orders counts {stored(lab)}, expected {number}"
    lab.hint(QUEUE)
    lab.sleep(3)
    assert sorted(mails(lab)) == sorted(items), (
        f"{listed(items)} ordered, and 3 s later emails had gone to {listed(mails(lab))}, expected one to each"
    )
    lab.hint("Put the order itself on the queue, and pass the worker's `get` result to `confirm`.")
    for name, mail in zip(mails(lab), lab.get(MAILS).json()["mails"]):
        assert items[name] in mail["text"], f"{name} ordered a {items[name]}, but the email says: {mail['text']}"


@pytest.mark.points(3)
@pytest.mark.hint(QUEUE)
def test_bad_address(lab, draw):
    """One bad address does not stop the other emails"""
    first, bad, second = draw.id("c-"), draw.word(), draw.id("c-")
    expect_placed(place(lab, first))
    lab.sleep(1)
    usual = set(printed(lab))
    lab.post(ORDERS, json={"item": "teapot", "mail": bad})
    lab.sleep(2)
    expect_placed(place(lab, second))
    lab.sleep(3)
    refused = refused_mails(lab)
    lab.hint(AGAIN if refused > 1 else LOOP if refused else QUEUE)
    assert mails(lab) == [first, second], (
        f"{first} ordered, then a customer with the bad address `{bad}`, then {second}; emails went to "
        f"{listed(mails(lab))}, expected {first}, {second}"
    )
    lab.hint(LOG)
    logged = {line.replace(bad, "") for line in printed(lab)} - usual
    assert logged, f"the email to the bad address `{bad}` failed, and orders logged no error, expected one"


@pytest.mark.points(3)
@pytest.mark.hint(LOOP)
def test_mail_service_fails(lab):
    """However the email service fails, orders are accepted, and emails resume afterwards"""
    placed, usual = 0, set()
    ways = [503, "refused", "reset", "silent", "lost-response", "slow", 400, 429, 500]
    for failure in lab.every_failure("orders", to="post", ways=ways):
        # Post closes a silent connection that it has used before. Only on a new one does the call time out.
        pauses = {"silent": [6, 35], "lost-response": [8], "slow": [6]}.get(failure.way, [1])
        early, late = {}, f"late-{failure.number}"
        with failure:
            lab.hint("An order can be accepted without the email service. Only the worker should call it.")
            for pause in pauses:
                name = f"early-{placed}"
                early[name] = len(printed(lab))
                expect_placed_at_once(place(lab, name))
                placed += 1
                lab.sleep(pause)
        lab.hint(LOOP)
        expect_placed(place(lab, late))
        placed += 1
        assert lab.wait(lambda: late in mails(lab), within=15, every=1), (
            f"the email service recovered and {late} ordered, but 15 s later the email had not been sent"
        )
        if failure.way is None:
            usual = set(printed(lab))
        lab.hint(LOG)
        for name, before in early.items():
            logged = set(printed(lab)[before:]) - usual
            assert logged or lab.wait(lambda: name in mails(lab), within=15, every=1), (
                f"the email to {name} was never sent, and orders logged nothing, expected an error"
            )
        lab.hint(TWICE)
        name, copies = Counter(mails(lab)).most_common(1)[0]
        assert copies == 1, f"{name} ordered once, and received {copies} emails, expected one"
    lab.hint(STORE)
    assert stored(lab) == placed, f"{placed} orders got a 201, and GET /orders counts {stored(lab)}, expected {placed}"
    lab.sleep(10)
    lab.hint(f"{FREED} {LIMIT}")
    for number in range(20):
        response = place(lab, f"c-{number}")
        assert response.status == 201, (
            f"some emails had failed earlier; now order {number + 1} of 20 got {response.summary}, expected 201"
        )


@pytest.mark.points(4)
@pytest.mark.hint(LIMIT)
def test_limit(lab):
    """The queue holds 20 orders, and no more"""
    expect_placed(place(lab, "first"))
    lab.wait(lambda: lab.events("http.request", from_="orders", to="post"), within=2, every=0.05)
    accepted = sum(response.status == 201 for response in rush(lab))
    assert accepted >= 20, (
        f"while one email was being sent, {RUSH}, and only {accepted} got a 201, expected at least 20"
    )
    # Each worker holds one more order while it sends the email.
    asked = [event.t for event in lab.events("http.request", from_="orders", to="post")]
    allowed = 20 + min(10, sum(time < asked[0] + 0.2 for time in asked))
    waits = list(waiting(lab))
    # test_too_many finds the customers who never receive an email.
    most = max(waits) - waits[-1]
    assert most <= allowed, f"{RUSH}, and {most} had a 201 but no email yet, expected at most {allowed}"


@pytest.mark.points(4)
@pytest.mark.hint("When the queue is full, `put_nowait` raises `asyncio.QueueFull`. Return a 503 with Retry-After.")
def test_too_many(lab):
    """In a rush, each customer either gets a 201 and an email, or is told when to try again"""
    responses = rush(lab)
    accepted = sum(response.status == 201 for response in responses)
    for response in responses:
        assert response.status in (201, 503), f"{RUSH}, and one got {response.summary}, expected 201 or 503"
    rejected = [response for response in responses if response.status == 503]
    lab.hint(ROOM)
    longest = max(response.elapsed for response in responses)
    assert longest < 0.2, f"{RUSH}, and one waited {longest:.1f} s for a response, expected less than 0.2 s"
    lab.hint('A bare 503 does not say when to try again. Pass `headers={"Retry-After": "5"}` to `HTTPException`.')
    silent = [response for response in rejected if not response.headers.get("retry-after")]
    assert not silent, f"{RUSH}, and {len(silent)} got a 503 without a Retry-After header, expected one in each"
    lab.hint('Programs parse this header, so give a whole number of seconds without a unit: `{"Retry-After": "5"}`.')
    for value in (response.headers.get("retry-after") for response in rejected):
        assert value.isdigit() or parsedate(value), f"a 503 had `Retry-After: {value}`, expected a number of seconds"
    lab.hint("Tell the customer in plain words that the shop is busy. Tracebacks belong in the logs.")
    lab.assert_no_leak()
    sent = len(mails(lab))
    lab.hint("A 201 is a promise. If there is no room for the email, do not accept the order.", when=sent < accepted)
    assert sent == accepted, f"{RUSH}; {accepted} got a 201, but {sent} emails were sent, expected {accepted}"
    lab.hint("Queue the order first, and store it only if that worked. Otherwise a customer who retries orders twice.")
    assert stored(lab) == accepted, f"{RUSH}; {accepted} got a 201, but {stored(lab)} orders were stored"
    lab.hint(FREED)
    response = place(lab, "later")
    assert response.status == 201, f"25 s after the rush, POST /orders got {response.summary}, expected 201"


@pytest.mark.points(4)
def test_stop(lab):
    """On a graceful shutdown, orders first sends the emails that are waiting"""
    lab.hint(f"{QUEUE} {LIMIT}")
    for number in range(20):
        expect_placed(place(lab, f"c-{number}"))
    start = lab.now
    lab.stop("orders")
    sent, took = len(mails(lab)), lab.now - start
    if sent == 20:
        lab.hint(DONE)
    elif sent == 19:
        lab.hint(LAST)
    else:
        lab.hint(JOIN, when=sent < 20)
    assert sent == 20 and took < 9, (
        f"orders was stopped after twenty orders. It took {took:.0f} s and sent {sent} emails, expected 20 in about 6 s"
    )
    lab.hint(QUEUE)
    lab.restart("orders")
    lab.wait_ready("orders")
    # The worker has taken the order off the queue, and is still connecting.
    with lab.fault("latency", latency=400, direction="upstream", from_="orders", to="post"):
        expect_placed(place(lab, "last"))
        lab.stop("orders")
        lab.sleep(2)
    lab.hint(LAST)
    assert "last" in mails(lab), "orders was stopped just after an order, and sent no email for it, expected one"


@pytest.mark.points(2)
@pytest.mark.hint(DONE)
def test_stop_after_an_error(lab, draw):
    """A failed email does not prevent a graceful shutdown"""
    last = draw.id("c-")
    lab.post(ORDERS, json={"item": "cup", "mail": draw.word()})
    lab.sleep(1)
    with lab.fault("down", from_="orders", to="post"):
        place(lab, "c-1")
        lab.sleep(1)
    lab.sleep(10)
    expect_placed(place(lab, "c-2"))
    lab.post(ORDERS, json={"item": "cup", "mail": draw.word()})
    expect_placed(place(lab, last))
    start = lab.now
    lab.stop("orders")
    took = lab.now - start
    assert took < 9, (
        f"some emails failed, then orders was stopped. It was killed after {took:.0f} s, expected it to exit by itself"
    )
    lab.hint(f"The worker must carry on after a failed email, during a shutdown too. {JOIN}")
    assert last in mails(lab), (
        f"orders was stopped while the email to {last} was waiting behind a bad address; it was never sent, "
        "expected one"
    )


def place(lab, name, item="teapot"):
    return lab.post(ORDERS, json={"item": item, "mail": f"{name}@example.com"})


def rush(lab):
    order = {"item": "teapot", "mail": "c@example.com"}
    responses = lab.burst(ORDERS, times=60, method="POST", json=order, timeout=60)
    lab.sleep(25)
    return responses


def waiting(lab):
    """After each response, the number of customers who had a 201 but no email yet."""
    accepted = sent = 0
    for event in lab.events("http.response"):
        accepted += event.to == "orders" and event.status == 201
        sent += event.to == "post" and event.status == 201
        yield accepted - sent


def printed(lab):
    """The lines that orders has printed, apart from its access log, with addresses and numbers removed."""
    lines = [line for line in lab.logs("orders").splitlines() if line and ' HTTP/1.1" ' not in line]
    return [re.sub(r"[\w-]+@example\.com|\d+", "", line) for line in lines]


def refused_mails(lab):
    return sum(event.to == "post" and event.status == 422 for event in lab.events("http.response"))


def stored(lab):
    return lab.get(ORDERS).json()["count"]


def mails(lab):
    return [mail["to"].removesuffix("@example.com") for mail in lab.get(MAILS).json()["mails"]]


def listed(names):
    return ", ".join(names) or "nobody"


def expect_placed(response):
    assert response.status == 201, f"POST /orders got {response.summary}, expected 201"


def expect_placed_at_once(response):
    expect_placed(response)
    assert response.elapsed < 0.2, f"POST /orders took {response.elapsed:.1f} s, expected less than 0.2 s"
