"""What customers see, and which mails they get. The mail service takes 0.3 s for each mail."""

from email.utils import parsedate

import pytest

ORDERS = "http://orders:8001/orders"
MAILS = "http://post:8002/mails"

LOOP = (
    "An exception in the worker ends it, and nobody notices, because nobody waits for it. Catch `httpx2.HTTPError` within the loop, around the call, and print "
    "it. That covers both error responses and no response at all."
)
LIMIT = "Give the queue a limit: `asyncio.Queue(maxsize=20)`. Let `put_nowait` fail when it is full, and tell the customer."
JOIN = "After the `yield` of the lifespan, wait until the queue is empty: `await queue.join()`. Only then cancel the worker, and leave `async with client`."
ROOM = (
    "`await queue.put(...)` waits until there is room, and so does the customer. Use `put_nowait`, which does not wait. It raises `asyncio.QueueFull`: turn "
    "that into a 503."
)
AGAIN = "The worker repeats a mail that has failed, and all others wait behind it. A 422 means that the mail itself is wrong. So print the error, and go on."
DONE = "`queue.join()` waits until there was a `task_done()` for each `get()`, even if the mail failed. So call it in a `finally`."
LAST = (
    "The queue is already empty while the worker sends the last mail. So always `await queue.join()`, and do not rely on `queue.empty()`. Call `task_done()` "
    "only after `confirm` has ended."
)


@pytest.mark.points(3)
@pytest.mark.hint("Put the order into the queue, and return at once. A worker, which the lifespan starts, takes it out and sends the mail.")
def test_at_once(lab):
    """Customers do not wait for their mail, and get it a moment later"""
    for number in range(1, 4):
        response = place(lab, f"c-{number}")
        expect_placed(response)
        assert response.elapsed < 0.2, f"POST /orders took {response.elapsed:.1f} s, expected less than 0.2 s, without waiting for the mail"
    lab.sleep(3)
    assert mails(lab) == ["c-1", "c-2", "c-3"], f"c-1, c-2 and c-3 ordered something, and 3 s later these had a mail: {listed(mails(lab))}, expected each of them once"


@pytest.mark.points(3)
@pytest.mark.hint(LOOP)
def test_bad_address(lab):
    """One bad address does not stop the mails of the others"""
    expect_placed(place(lab, "c-1"))
    before = printed(lab)
    lab.post(ORDERS, json={"item": "cup", "mail": "nowhere"})
    lab.sleep(2)
    expect_placed(place(lab, "c-2"))
    lab.sleep(3)
    if refused_mails(lab) > 1:
        lab.hint(AGAIN)
    assert mails(lab) == ["c-1", "c-2"], f"c-1 ordered, then somebody with a bad address, then c-2; these had a mail: {listed(mails(lab))}, expected c-1, c-2"
    lab.hint("The customer has had a 201, so only the logs can tell that a mail is missing. Print the exception that you catch.")
    assert printed(lab) > before, "the mail to a bad address failed, and orders printed nothing about it, expected the error in its logs"


@pytest.mark.points(3)
def test_mail_service_fails(lab):
    """When the mail service was down, the mails go on afterwards"""
    for number, (what, fault, parameters) in enumerate((("had errors", "http_abort", {"httpStatus": 503}), ("did not respond", "down", {})), 1):
        with lab.fault(fault, **parameters, from_="orders", to="post"):
            lab.hint("The order can be accepted without the mail service. Only the worker should call it, and not the request.")
            expect_placed(place(lab, f"early-{number}"))
            lab.hint(LOOP)
            lab.sleep(3)
        expect_placed(place(lab, f"late-{number}"))
        lab.sleep(8)
        assert f"late-{number}" in mails(lab), f"the mail service {what} for 3 s. Then late-{number} ordered something, and had no mail after 8 s"


@pytest.mark.points(4)
@pytest.mark.hint(LIMIT)
def test_limit(lab):
    """There are never more than 20 customers who wait for a mail"""
    rush(lab)
    # A mail in the hands of each worker, and some for workers that take several at once.
    asked = [event.t for event in lab.events("http.request", from_="orders", to="post")]
    workers = sum(time < asked[0] + 0.2 for time in asked)
    allowed = 25 if workers <= 5 else 30
    waits = list(waiting(lab))
    # test_too_many looks for those who never get one.
    most = max(waits) - waits[-1]
    assert most <= allowed, f"sixty customers ordered at the same moment, and {most} had a 201 but no mail yet, expected about 20 at most"


@pytest.mark.points(4)
@pytest.mark.hint("When the queue is full, `put_nowait` raises `asyncio.QueueFull`. Turn it into a 503 with the header Retry-After.")
def test_too_many(lab):
    """Who gets a 201 gets a mail, and who does not is told when to try again"""
    responses = rush(lab)
    accepted = sum(response.status == 201 for response in responses)
    for response in responses:
        assert response.status in (201, 503), f"sixty customers ordered at the same moment, and one of them got {described(response)}, expected 201 or 503"
    lab.hint(ROOM)
    longest = max(response.elapsed for response in responses)
    assert longest < 3, f"sixty customers ordered at the same moment, and one of them waited {longest:.0f} s for a response, expected a 503 at once"
    lab.hint('A 503 alone does not say when to come back: `HTTPException(503, ..., headers={"Retry-After": "5"})`.')
    silent = [response for response in responses if response.status == 503 and not response.headers.get("retry-after")]
    assert not silent, f"sixty customers ordered at the same moment, and {len(silent)} got a 503 without Retry-After"
    lab.hint('Programs read this header, so it takes a whole number of seconds without a unit: `{"Retry-After": "5"}`.')
    for value in (response.headers.get("retry-after") for response in responses if response.status == 503):
        assert value.isdigit() or parsedate(value), f"a 503 had the header `Retry-After: {value}`, expected a whole number of seconds"
    lab.hint("A 201 is a promise. If there is no room for the mail, do not accept the order.")
    sent = len(mails(lab))
    assert sent == accepted, f"sixty customers ordered at the same moment, and {accepted} of them got a 201, but {sent} mails were sent"
    lab.hint("First put the order into the queue, and add it to `ORDERS` only if that worked. Otherwise, customers who try again have two orders.")
    stored = lab.get(ORDERS).json()["count"]
    assert stored == accepted, f"sixty customers ordered at the same moment, and {accepted} of them got a 201, but {stored} orders were stored"


@pytest.mark.points(4)
@pytest.mark.hint(JOIN)
def test_stop(lab):
    """When orders is stopped, it first sends the mails that are waiting"""
    for number in range(20):
        expect_placed(place(lab, f"c-{number}"))
    start = lab.now
    lab.stop("orders")
    sent, took = len(mails(lab)), lab.now - start
    if sent == 20:
        lab.hint(DONE)
    elif sent == 19:
        lab.hint(LAST)
    assert sent == 20 and took < 9, f"twenty customers had ordered, and orders was stopped. It took {took:.0f} s, and sent {sent} mails, expected 20 mails in about 6 s"
    lab.restart("orders")
    lab.wait_ready("orders")
    # The worker has taken the order out of the queue, and is still connecting.
    with lab.fault("latency", latency=400, direction="upstream", from_="orders", to="post"):
        expect_placed(place(lab, "last"))
        lab.stop("orders")
        lab.sleep(2)
    lab.hint(LAST)
    assert "last" in mails(lab), "one customer had ordered, and orders was stopped right after that. The customer got no mail"


@pytest.mark.points(2)
@pytest.mark.hint(DONE)
def test_stop_after_an_error(lab):
    """A mail that failed does not keep orders from stopping"""
    lab.post(ORDERS, json={"item": "cup", "mail": "nowhere"})
    lab.sleep(3)
    start = lab.now
    lab.stop("orders")
    took = lab.now - start
    assert took < 9, f"there was a bad address, and later orders was stopped. It did not end by itself, and was killed after {took:.0f} s"


def place(lab, name):
    return lab.post(ORDERS, json={"item": "teapot", "mail": f"{name}@example.com"})


def rush(lab):
    responses = lab.burst(ORDERS, times=60, method="POST", json={"item": "teapot", "mail": "c@example.com"}, timeout=60)
    lab.sleep(25)
    return responses


def waiting(lab):
    """How many customers had a 201 but no mail, after each response."""
    accepted = sent = 0
    for event in lab.events("http.response"):
        accepted += event.to == "orders" and event.status == 201
        sent += event.to == "post" and event.status == 201
        yield accepted - sent


def printed(lab):
    """How many lines orders has printed, apart from the server's line for each request."""
    return sum(' HTTP/1.1" ' not in line for line in lab.logs("orders").splitlines() if line)


def refused_mails(lab):
    return sum(event.to == "post" and event.status == 422 for event in lab.events("http.response"))


def mails(lab):
    return [mail["to"].removesuffix("@example.com") for mail in lab.get(MAILS).json()["mails"]]


def listed(names):
    return ", ".join(names) or "nobody"


def expect_placed(response):
    assert response.status == 201, f"POST /orders got {described(response)}, expected 201"


def described(response):
    return f"no response ({response.error})" if response.status == 0 else f"{response.status} {response.text[:200]}"
