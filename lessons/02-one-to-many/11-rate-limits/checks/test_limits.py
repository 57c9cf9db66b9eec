"""What partners get from the two replicas of orders. The bot and the tearoom may send 5 requests in 10 s, the hotel 12."""

from itertools import accumulate, cycle, islice

import pytest

ORDERS = "http://orders:8001"
REPLICAS = ["http://orders-1:8001", "http://orders-2:8001"]
TEAPOT = "/products/teapot"
VOUCHER, WRONG_VOUCHER = "/vouchers/4821", "/vouchers/0000"
BODIES = {TEAPOT: {"item": "teapot", "available": True}, VOUCHER: {"value": 20}}
KEYS = {"bot": "key-bot-51c9", "tearoom": "key-tearoom-8e2f", "hotel": "key-hotel-d407"}

COUNT = "Count each partner's requests in Redis, and raise a 429 when the count is above `partner.limit`."
ATOMIC = (
    "Several requests read the same count before any had added itself. Add the request and count in one transaction, "
    "and give each request a member of its own, such as a UUID."
)
SLIDE = (
    "A fixed window forgets everything at once. Keep the time of each request, and count those of the last 10 s. If "
    "you already do, do not round the times, and renew the TTL with each request: drop `nx=True`."
)
POLICY = (
    "Catch `RedisError`. Let requests for products through, and `raise` a 503 for vouchers: returning it from a "
    "dependency has no effect."
)


@pytest.mark.points(3)
@pytest.mark.hint(COUNT)
def test_quota(lab, draw):
    """A partner has one quota for both replicas and both endpoints"""
    unknown = (f"/products/{draw.word()}", f"/vouchers/{draw.integer(1000, 3999)}")
    paths = draw.shuffled([TEAPOT, VOUCHER, *unknown, draw.choice(BODIES)])
    for number, (replica, path) in enumerate(zip(cycle(REPLICAS), paths)):
        when = f"the bot had used {number} of its 5 requests"
        expect(lab, "bot", path, 200 if path in BODIES else 404, when, replica)
    lab.hint(f"{COUNT} Use the same Redis key for both endpoints, whatever the item or code.")
    since = lab.now
    for replica in REPLICAS:
        for path in (TEAPOT, VOUCHER):
            expect(lab, "bot", path, 429, "the bot had sent 5 requests, spread over replicas and endpoints", replica)
    lab.hint("Reject the request in a dependency, before the endpoint does any work.")
    calls = len(lab.events("http.request", from_="orders", to="stock", since=since))
    assert calls == 0, f"the bot's requests got 429, and yet stock received {calls} of them, expected none"

    lab.hint("Leave `/health` without a limit and without an API key.")
    for name in ("bot", None):
        expect(lab, name, "/health", 200, "the bot had used up its quota")

    lab.hint("Let old requests stop counting after 10 s.")
    lab.sleep(10)
    use_up(lab, "bot", 5, "after a pause of 10 s")


@pytest.mark.points(3)
@pytest.mark.hint(COUNT)
def test_each_partner(lab, draw):
    """One caller cannot use up another's quota"""
    lab.hint("Keep authenticating: take the partner from `PartnerDep`.")
    for path in (TEAPOT, VOUCHER):
        for key in (None, "tearoom", KEYS["tearoom"] + draw.id()):
            response = lab.get(ORDERS + path, headers={"X-API-Key": key} if key else None)
            sent = f"the invalid API key {key!r}" if key else "no API key"
            assert response.status == 401, f"GET {path} with {sent} got {response.summary}, expected 401"
    lab.hint(COUNT)
    first, second = draw.shuffled(["bot", "tearoom"])
    use_up(lab, first, 5, "at the start")
    lab.hint("Put the partner's name into the Redis key. Partners can share an IP address, as they do here.")
    use_up(lab, second, 5, f"after the {first} had used up its own quota")
    lab.hint("Partners have different quotas. Compare the count with `partner.limit`.")
    use_up(lab, "hotel", 12, "after the others had used up their own quotas")


@pytest.mark.points(3)
@pytest.mark.hint(COUNT)
def test_concurrent(lab):
    """Of 20 requests at once, exactly the quota is accepted"""
    with lab.fault("latency", latency=20, direction="upstream", from_="orders", to="redis"):
        for name, limit in (("bot", 5), ("hotel", 12)):
            responses = lab.burst(ORDERS + VOUCHER, times=20, headers=headers_of(name))
            statuses = [response.status for response in responses]
            accepted, rejected = statuses.count(200), statuses.count(429)
            if accepted + rejected < 20:
                lab.hint("Redis was healthy, but 0.02 s away. Allow it 0.2 s, and let no request fail because of another.")
            elif accepted < limit:
                lab.hint("A request counted others that came after it. Use the count from its own transaction.")
            elif lab.events("net.connect", from_="orders", to="redis"):
                lab.hint(ATOMIC)
            assert (accepted, rejected) == (limit, 20 - limit), (
                f"the {name} sent 20 requests at once, of which {accepted} got 200 and {rejected} got 429, "
                f"expected {limit} and {20 - limit}"
            )


@pytest.mark.points(3)
@pytest.mark.hint(COUNT)
def test_headers(lab, draw):
    """Responses say how many requests are left, and how long to wait"""
    lab.sleep(-lab.now % 10 + 0.2)
    start = lab.now
    for number, replica in enumerate(islice(cycle(REPLICAS), 5), 1):
        path = TEAPOT if number == 2 else VOUCHER
        lab.hint(COUNT)
        response = expect(lab, "bot", path, 200, f"the bot had used {number - 1} of its 5 requests", replica)
        lab.hint("Set `X-RateLimit-Remaining` to the limit minus the count, which includes this request.")
        if "x-ratelimit-remaining" not in response.headers:
            lab.hint("Set `X-RateLimit-Remaining` on the `response` that FastAPI passes to your dependency.")
        remaining = response.headers.get("x-ratelimit-remaining")
        assert remaining == str(5 - number), (
            f"GET {path} was the bot's request {number} of 5, and X-RateLimit-Remaining was {remaining or 'missing'}, "
            f"expected {5 - number}"
        )
        if number == 1:
            lab.sleep(2.5)

    early, late = draw.choice((3.7, 4.7, 5.7)), draw.choice((6.7, 7.7, 8.7))
    for age, path in ((early, TEAPOT), (late, VOUCHER), (9.6, VOUCHER)):
        lab.sleep(max(0, start + age - lab.now))
        lab.hint(COUNT)
        response = expect(lab, "bot", path, 429, f"the bot had sent 5 requests in the last {age} s")
        wait = response.headers.get("retry-after") or ""
        when = f"the bot's oldest request was {age} s old, and GET {path} got a 429 with Retry-After: {wait or '(missing)'}"
        lab.hint("Pass `Retry-After` in the `headers` of the exception, as a whole number of seconds in a string.")
        assert wait.isdecimal(), f"{when}, expected a whole number of seconds"
        lab.hint("A partner that waits this long comes back too early. Round up, with `math.ceil`.")
        assert int(wait) >= 10 - age, f"{when}, expected at least {10 - age:.1f}"
        lab.hint(
            "That is longer than necessary. A place is free as soon as the oldest request is 10 s old. When you "
            "reject a request, remove only its own member."
        )
        assert int(wait) <= 11 - age, f"{when}, expected {10 - age:.1f} rounded up"
    lab.hint("Rejected requests must not use up the quota or extend the wait. Remove their members again, with `await`.")
    lab.sleep(int(wait))
    expect(lab, "bot", VOUCHER, 200, "the bot had waited as long as Retry-After said")


@pytest.mark.points(3)
@pytest.mark.hint(COUNT)
def test_edge(lab, draw):
    """No 10 s contain more than the quota, and the whole quota can be used"""
    use_up(lab, "tearoom", 5, "at the start")
    lab.sleep(-lab.now % 10 + 0.1)
    start, accepted = lab.now, []
    # Bursts around the end of a window, whether it follows the clock or the first request. Then a bot that never pauses.
    moments = [0, *[9.4] * 5, *[10.4] * 5, *accumulate((draw.integer(55, 85) / 100 for _ in range(29)), initial=11.3)]
    for moment, replica in zip(moments, cycle(REPLICAS)):
        lab.sleep(max(0, start + moment - lab.now))
        now = lab.now - start
        if any(abs(now - 10 - earlier) < 0.1 for earlier in accepted):
            continue  # Either response would be right.
        recent = [earlier for earlier in accepted if earlier > now - 10]
        if len(recent) >= 5:
            lab.hint(SLIDE)
        else:
            lab.hint(
                "Only accepted requests of the last 10 s may count. Drop older members before you count, and remove a "
                "rejected request's own member again."
            )
        times = ", ".join(f"{earlier:.1f}" for earlier in recent)
        when = f"at {now:.1f} s, the bot had {len(recent)} accepted requests in the last 10 s" + (f" (at {times} s)" * bool(recent))
        if expect(lab, "bot", VOUCHER, 429 if len(recent) >= 5 else 200, when, replica).ok:
            accepted.append(now)


@pytest.mark.points(2)
@pytest.mark.hint(COUNT)
def test_keys(lab):
    """Redis keys reveal no API key, and expire when a partner is idle"""
    use_up(lab, "bot", 5, "at the start")
    expect(lab, "tearoom", VOUCHER, 200, "the tearoom had sent no requests")
    lab.sleep(30)
    lab.hint("Give the key a TTL of 10 s, in the same transaction and after the write: `expire` ignores a missing key.")
    left = evict_all(lab)
    assert not left, f"no partner had sent a request for 30 s, and Redis still had the keys {left}, expected none"

    expect(lab, "hotel", VOUCHER, 200, "the hotel had sent no requests")
    names = evict_all(lab)
    lab.hint(COUNT)
    assert names, "the hotel had just sent a request, and Redis had no keys, expected its count there"
    lab.hint("An API key is a secret. Use `partner.name` in the Redis key instead.")
    assert not any(KEYS["hotel"] in name for name in names), f"Redis had the keys {names}, expected no API key in them"


# Ends a step. It earns no points, because test_without_redis covers it.
@pytest.mark.points(0)
def test_fails_open(lab):
    """Without Redis, products are still served, with a warning in the log"""
    when = "Redis was failing"
    for failure in lab.every_failure("orders", to="redis", ways=["refused", "silent"]):
        before = mentions(lab)
        lab.hint("For products, catch `RedisError` and carry on. Give the client timeouts of 0.2 s, and do not retry.")
        with failure:
            response = expect(lab, "tearoom", TEAPOT, 200, when if failure.way else "Redis was healthy")
        if failure.way:
            assert response.elapsed <= 1, f"{when}, and GET {TEAPOT} took {response.elapsed:.1f} s, expected at most 1 s"
            lab.hint("Do not hide the failure. Log a line that mentions Redis, for every request.")
            assert mentions(lab) > before, f"{when}, and orders logged nothing about it, expected a warning"


@pytest.mark.points(3)
@pytest.mark.hint(COUNT)
def test_without_redis(lab):
    """Without Redis, products fail open and vouchers fail closed"""
    for failure in lab.every_failure("orders", to="redis"):
        with failure:
            if failure.way:
                expect_policy(lab)
        if failure.way:
            lab.sleep(3)
            lab.hint("Keep trying Redis: the client reconnects by itself.")
            expect(lab, "hotel", VOUCHER, 200, "Redis had recovered 3 s before")
            lab.sleep(10)
        lab.hint(f"{COUNT} Catch only `RedisError`, so that the 429 gets through.")
        use_up(lab, "bot", 5, "while Redis was healthy")
        expect(lab, "bot", TEAPOT, 429, "Redis was healthy, and the bot had used up its quota")


def expect_policy(lab):
    when = "Redis was failing"
    for replica in REPLICAS:
        for path, status in ((TEAPOT, 200), (TEAPOT, 200), (VOUCHER, 503), (WRONG_VOUCHER, 503)):
            lab.hint(POLICY)
            before = mentions(lab)
            response = expect(lab, "tearoom", path, status, when, replica)
            lab.hint("Give the client timeouts of 0.2 s, and do not retry.")
            assert response.elapsed <= 1, f"{when}, and GET {path} took {response.elapsed:.1f} s, expected at most 1 s"
            lab.hint("Do not hide the failure. In both dependencies, log a line that mentions Redis, for every request.")
            assert mentions(lab) > before, f"{when}, and orders logged nothing about it for GET {path}, expected a warning"
    lab.hint("Failing open skips the limit, but not authentication.")
    expect(lab, None, TEAPOT, 401, f"{when}, the caller had no API key")
    lab.hint("Use the client from `redis.asyncio`, and keep Redis out of `/health`.")
    lab.get(REPLICAS[0] + VOUCHER, headers=headers_of("tearoom"), timeout=0.01)
    health = expect(lab, None, "/health", 200, when, REPLICAS[0])
    assert health.elapsed <= 0.05, f"{when}, and GET /health took {health.elapsed:.2f} s, expected at most 0.05 s"
    lab.hint("Write your own error message. The exception's text belongs in the log.")
    lab.assert_no_leak("redis:6379", "Timeout connecting", "Connection closed by server")


def mentions(lab):
    return lab.logs("orders").lower().count("redis")


def use_up(lab, name, limit, when):
    for number, replica in enumerate(islice(cycle(REPLICAS), limit + 1)):
        status = 200 if number < limit else 429
        expect(lab, name, VOUCHER, status, f"{when}, the {name} had used {number} of its {limit} requests", replica)


def expect(lab, name, path, status, when, replica=ORDERS):
    response = lab.get(replica + path, headers=headers_of(name))
    if status == 429 and response.status == 503:
        lab.hint("Redis was healthy. Catch only `RedisError`, so that your own 429 gets through.")
    assert response.status == status, f"{when}, and GET {path} got {response.summary}, expected {status}"
    if status == 200 and path in BODIES:
        assert response.json() == BODIES[path], f"GET {path}: the body was {response.text}, expected {BODIES[path]}"
    return response


def evict_all(lab):
    """Empty Redis, and return the names of the keys that it had."""
    lab.sleep(0.01)
    since = lab.now
    with lab.fault("eviction", to="redis", keys="*"):
        lab.sleep(0.01)
    events = lab.events("bus.channel", since=since)
    return [event.name for event in events if event.what == "key" and "evicted" in str(event.detail)]


def headers_of(name):
    return {"X-API-Key": KEYS[name]} if name else None
