"""What customers get from the two replicas of orders, and how often the catalogue is asked."""

import pytest

ORDERS = "http://orders:8001"
ONE, TWO = "http://orders-1:8001", "http://orders-2:8001"
CATALOGUE = "http://catalogue:8002"
LIST, TEAPOT, CUP, KETTLE, ELEPHANT = (f"/products{item}" for item in ("", "/teapot", "/cup", "/kettle", "/elephant"))
PRICES = {"teapot": 45, "cup": 12, "kettle": 60}
NEW_PRICES = (61, 999)

SHARE = "After a miss, store the value in Redis, where the other replica finds it. Do this in both GET endpoints."
BOTH_KEYS = (
    "A price is in two entries: the product's and the list's. Delete both from Redis, and keep no local copies. If you "
    "already do, look for a missing `await`."
)
ONE_LOADER = (
    "Let only one request load the value: take `redis.lock(name, timeout=5)`, and have the others wait. Only "
    "the winner may release it."
)
CARRY_ON = (
    "Catch `RedisError` around every call to Redis, including the delete after a PUT, and carry on without it. "
    "Python's own `ConnectionError` and `TimeoutError` do not cover it."
)


@pytest.mark.points(3)
@pytest.mark.hint(SHARE)
def test_shared(lab, draw):
    """What one replica has loaded, both serve from the cache"""
    prices = {**PRICES, "cup": draw.integer(*NEW_PRICES)}
    lab.put(CATALOGUE + CUP, json={"price": prices["cup"]})
    for path in (TEAPOT, CUP, LIST):
        lab.hint("Give the list and each product a key of their own. Store `json.dumps(value)`, and parse it on a hit.")
        expect(lab, ONE, path, prices, "nothing had been cached")
        expect_hits(lab, path, prices, f"orders-1 had just served {path}")

    lab.hint("A customer's text must not be able to name another entry. Give the keys of products their own prefix.")
    for name in ("products", "all", "list", draw.word()):
        for replica in (ONE, TWO):
            expect_status(lab, replica, f"/products/{name}", 404, "the catalogue has no such product")

    lab.hint("The catalogue tells these names apart, so the cache must too. Put the name into the key unchanged.")
    for name in (draw.choice(("Teapot", "TEAPOT", "Cup", "CUP")), "teapot%20"):
        expect_status(lab, ONE, f"/products/{name}", 404, "only teapot and cup, spelt exactly so, had been cached")

    lab.hint("Store nothing if `load` raises an exception, and let that exception reach FastAPI.")
    with lab.fault("http_abort", httpStatus=500, from_="orders", to="catalogue"):
        expect_status(lab, ONE, KETTLE, 503, "the catalogue was failing, and the kettle was not cached")
        expect(lab, TWO, TEAPOT, prices, "the catalogue was failing, but the teapot was cached")
    expect(lab, ONE, KETTLE, prices, "the catalogue had recovered")


@pytest.mark.points(2)
@pytest.mark.hint("Store each entry with `ex=30`, and do not renew that time on a hit.")
def test_expiry(lab, draw):
    """An entry is used for 20 to 30 s, however often it is read"""
    start = lab.now
    for path in (TEAPOT, LIST):
        expect(lab, ONE, path, PRICES, "nothing had been changed")
    stored = lab.now
    while lab.now < start + 18:
        lab.sleep(2)
        for path in (TEAPOT, LIST):
            hint = SHARE if lab.now < start + 4 else "The entry expired too early. `ex` is in seconds: use 30."
            expect_hits(lab, path, PRICES, f"it had been loaded {lab.now - start:.0f} s before", hint)
    price = draw.integer(*NEW_PRICES)
    changed = lab.put(CATALOGUE + TEAPOT, json={"price": price})
    assert changed.status == 200, f"the catalogue's own PUT got {changed.summary}, expected 200. Undo your changes to it"
    lab.hint("Store each entry with `ex=30`, and do not renew that time on a hit.")
    lab.sleep(max(0, stored + 30.2 - lab.now))
    for path in (TEAPOT, LIST):
        for replica in (ONE, TWO):
            when = "the entry was over 30 s old, and the catalogue's team had changed the price"
            expect(lab, replica, path, {**PRICES, "teapot": price}, when)


@pytest.mark.points(4)
@pytest.mark.hint(BOTH_KEYS)
def test_invalidation(lab, draw):
    """After a PUT, both replicas show the new price"""
    item, other = draw.sample(PRICES, 2)
    path, other_path = f"{LIST}/{item}", f"{LIST}/{other}"
    first, second, *later = draw.integers(*NEW_PRICES, count=4)
    warm(lab, PRICES, path, other_path, LIST)
    lab.hint("Return what `catalogue.set_price` returns, and let its exceptions through.")
    set_price(lab, ONE, first, "nothing was failing", item)
    unknown = lab.put(ONE + ELEPHANT, json={"price": 5})
    assert unknown.status == 404, f"PUT {ELEPHANT} got {unknown.summary}, expected 404"
    lab.hint(BOTH_KEYS)
    prices = {**PRICES, item: first}
    expect_everywhere(lab, prices, f"a PUT to orders-1 had set the {item}'s price to {first}", path)
    hint = "Delete only the entries that contain the new price."
    expect_hits(lab, other_path, prices, f"only the {item} had changed", hint)

    lab.hint("A reader put the old price back while the PUT was under way. Delete after the catalogue has responded.")
    lab.put(TWO + path, json={"price": second}, timeout=0.1)
    for read in (path, LIST):
        lab.get(ONE + read, timeout=0.05)
    lab.sleep(2)
    prices[item] = second
    expect_everywhere(lab, prices, f"customers had read the price while a PUT was setting it to {second}", path)

    for failure in lab.every_failure("orders", to="catalogue", ways=["lost-response"]):
        with failure:
            response = lab.put(ONE + other_path, json={"price": later[failure.number]})
        lab.hint("Return what `catalogue.set_price` returns, and let its exceptions through.")
        status = 503 if failure.way else 200
        assert response.status == status, f"PUT {other_path} got {response.summary}, expected {status}"
        lab.hint("A call that fails may still have changed the price. Invalidate in a `finally` block.")
        prices[other] = lab.get(CATALOGUE + other_path).json()["price"]
        expect_everywhere(lab, prices, f"a PUT had got {status}, and the catalogue had {prices[other]}", other_path)


@pytest.mark.points(4)
@pytest.mark.hint(ONE_LOADER)
def test_stampede(lab):
    """A rush on a missing entry causes one call to the catalogue"""
    expect_calm_rush(lab, TEAPOT, PRICES, "the cache was empty", ONE_LOADER)
    expect_calm_rush(lab, LIST, PRICES, "the list was not cached", ONE_LOADER)

    lab.hint("Use one lock for each key, so that loading one product does not hold up another.")
    lab.get(ONE + ELEPHANT, timeout=0.05)
    cup = expect(lab, ONE, CUP, PRICES, "another product was being loaded")
    assert cup.elapsed <= 0.75, (
        f"while another product was being loaded, GET {CUP} took {cup.elapsed:.2f} s, expected 0.5 s as usual"
    )

    # The delay widens the gap between a request's miss and its attempt to take the lock.
    lab.hint(None)
    since = lab.now
    with lab.fault("latency", latency=50, direction="upstream", from_="orders-2", to="redis"):
        lab.get(ONE + KETTLE, timeout=0.02)
        responses = lab.load(TWO + KETTLE, every=0.03, for_=0.45)
    when = f"orders-1 was loading the kettle, and {len(responses)} customers asked orders-2, which was 0.05 s from Redis"
    for response in responses:
        expect_body(response, KETTLE, PRICES, when)
    count = lookups(lab, since)
    lab.hint(
        "A request missed just before the value was stored, and then won the lock. Read the key again once you hold it."
    )
    if count > len(responses) / 2:
        lab.hint("Your timeout for Redis is too short for a real network. Allow 0.2 s.")
    assert count == 1, f"{when}. The catalogue got {count} calls, expected 1"


@pytest.mark.points(3)
@pytest.mark.hint(ONE_LOADER)
def test_loader_fails(lab, draw):
    """A request that fails or crashes while loading does not hold up the others for long"""
    expect_calm_rush(lab, CUP, PRICES, "the cache was empty", ONE_LOADER)

    lab.hint("Release the lock in a `finally` block, so that a failed load releases it too.")
    expect_status(lab, ONE, ELEPHANT, 404, "the catalogue has no such product")
    second = expect_status(lab, TWO, ELEPHANT, 404, "the catalogue has no such product")
    assert second.elapsed <= 1, f"after a first 404, GET {ELEPHANT} took {second.elapsed:.1f} s, expected at most 1 s"

    lab.hint("Stop waiting after 2 s, and return `await load()`, without the lock.")
    for response in lab.burst(f"{ORDERS}/products/{draw.word()}", times=12):
        assert response.status == 404 and response.elapsed <= 4, (
            f"12 customers asked for an unknown product at once, and one got {response.summary} after "
            f"{response.elapsed:.1f} s, expected a 404 within 4 s"
        )

    for path in (KETTLE, TEAPOT):
        lab.get(ONE + path, timeout=0.05)
    # With this delay, the crash comes after Redis has granted the list's lock, but before orders-1 hears of it.
    with lab.fault("latency", latency=100, direction="downstream", from_="orders-1", to="redis"):
        lab.get(ONE + LIST, timeout=0.15)
        lab.crash("orders-1")
    crashed = lab.now
    when = "orders-1 had crashed while loading the kettle and the teapot"
    response = expect(lab, TWO, KETTLE, PRICES, when)
    loaded = lab.now
    assert response.elapsed <= 4, f"{when}, and GET {KETTLE} took {response.elapsed:.1f} s, expected at most 4 s"
    lab.restart("orders-1")
    lab.wait_ready("orders-1")
    lab.sleep(max(0, crashed + 10 - lab.now))
    lab.hint("Return what `catalogue.set_price` returns. A PUT needs no lock.")
    set_price(lab, TWO, 35, when)
    hint = "The crashed replica never released its lock. Let the lock expire by itself, with `timeout=5`."
    expect_calm_rush(lab, TEAPOT, {**PRICES, "teapot": 35}, f"10 s earlier, {when}", hint)
    hint = "A replica can crash between two commands. Pass `timeout=5`, so that the lock gets its TTL in a single `set`."
    expect_calm_rush(lab, LIST, {**PRICES, "teapot": 35}, "orders-1 had crashed just after taking the list's lock", hint)

    lab.hint("If you store a value after giving up on the lock, that entry needs `ex=30` too.")
    lab.put(CATALOGUE + KETTLE, json={"price": 55})
    lab.sleep(max(0, loaded + 30.2 - lab.now))
    when = "over 30 s earlier, orders-2 had loaded the kettle after a crash, and its price had changed since"
    expect(lab, TWO, KETTLE, {**PRICES, "kettle": 55}, when)
    expect_own_lock(lab, f"{LIST}/{draw.word()}")


@pytest.mark.points(4)
@pytest.mark.hint(CARRY_ON)
def test_without_redis(lab):
    """However Redis fails, customers are served, and caching resumes afterwards"""
    warm(lab, PRICES, TEAPOT)
    prices = dict(PRICES)
    for failure in lab.every_failure("orders", to="redis"):
        if failure.way is None:
            with failure:
                continue
        mentions = lab.logs("orders").lower().count("redis")
        with failure:
            lab.hint(CARRY_ON)
            prices["teapot"] += 1
            expect_prompt(lab, set_price(lab, ONE, prices["teapot"], "Redis was failing"), f"PUT {TEAPOT}", 2.5)
            for replica, path in ((TWO, TEAPOT), (ONE, LIST)):
                expect_prompt(lab, expect(lab, replica, path, prices, "Redis was failing"), f"GET {path}", 2)
            expect_status(lab, TWO, ELEPHANT, 404, "Redis was failing")
            lab.hint("Use the client from `redis.asyncio`, and keep Redis out of `/health`.")
            lab.get(ONE + CUP, timeout=0.01)
            health = expect_status(lab, ONE, "/health", 200, "Redis was failing")
            assert health.elapsed <= 0.05, f"GET /health took {health.elapsed:.2f} s, expected at most 0.05 s"
            lab.sleep(3)
        lab.hint("Do not hide the failure from your colleagues. Log a line that mentions Redis.")
        assert lab.logs("orders").lower().count("redis") > mentions, (
            "Redis was failing, and the log of orders does not mention it, expected a warning"
        )

    lab.hint("An entry that could not be deleted must still expire. Store every entry with `ex=30`.")
    lab.sleep(31)
    expect_everywhere(lab, prices, "Redis had recovered 31 s before")
    expect_hits(lab, TEAPOT, prices, "Redis had recovered", "Keep trying Redis: the client reconnects by itself.")

    lab.hint("If storing the value fails, you still have the value. Log the error, and return it.")
    lab.arm("hang", to="redis", after=400, duration=350)
    expect(lab, ONE, CUP, prices, "Redis stalled just as the cup was being stored")
    lab.sleep(1)

    lab.hint("Redis can also fail after the miss, when you store the value or release the lock. Catch that too.")
    lab.arm("crash", to="redis", after=250)
    when = "Redis crashed while the kettle was being loaded"
    expect_prompt(lab, expect(lab, ONE, KETTLE, prices, when), f"GET {KETTLE}", 2)


def lookups(lab, since):
    return sum(one.method == "GET" for one in lab.events("http.request", from_="orders", to="catalogue", since=since))


def warm(lab, prices, *paths):
    for path in paths:
        expect(lab, ONE, path, prices, "nothing had been changed")
        expect_hits(lab, path, prices, f"orders-1 had just served {path}")


def set_price(lab, replica, price, when, item="teapot"):
    response = lab.put(f"{replica}{LIST}/{item}", json={"price": price})
    expected = {"item": item, "price": price}
    assert response.status == 200 and response.json() == expected, (
        f"{when}, and PUT {LIST}/{item} got {response.summary}, expected 200 and {expected}"
    )
    return response


def expect(lab, replica, path, prices, when):
    response = lab.get(replica + path)
    expect_body(response, path, prices, when, f" at {name_of(replica)}")
    return response


def expect_body(response, path, prices, when, where=""):
    products = [{"item": item, "price": price} for item, price in prices.items()]
    expected = products if path == LIST else next(one for one in products if path.endswith(one["item"]))
    assert response.status == 200, f"{when}, and GET {path}{where} got {response.summary}, expected 200"
    assert response.json() == expected, f"{when}. For GET {path}{where}, the body was {response.text}, expected {expected}"


def expect_status(lab, replica, path, status, when):
    response = lab.get(replica + path)
    assert response.status == status, f"{when}, and GET {path} got {response.summary}, expected {status}"
    return response


def expect_everywhere(lab, prices, when, product=TEAPOT):
    for path in (product, LIST):
        for replica in (TWO, ONE):
            expect(lab, replica, path, prices, when)


def expect_hits(lab, path, prices, when, hint=SHARE):
    for replica in (TWO, ONE):
        since = lab.now
        response = lab.get(replica + path)
        if response.ok and lookups(lab, since):
            lab.hint(hint)
            raise AssertionError(f"{when}, and GET {path} at {name_of(replica)} called the catalogue, expected a hit")
        expect_body(response, path, prices, when, f" at {name_of(replica)}")


def expect_calm_rush(lab, path, prices, when, hint):
    lab.hint(hint)
    since = lab.now
    responses = lab.burst(ORDERS + path, times=12)
    when = f"{when}, and 12 customers sent GET {path} at once"
    count = lookups(lab, since)
    if count == 2 and hint == ONE_LOADER:
        lab.hint("Is your lock in Python? Then each replica has its own. Keep it in Redis, and read the key again once you hold it.")
    assert count <= 1, f"{when}. The catalogue got {count} calls, expected 1"
    lab.hint("A request that does not get the lock must sleep for a moment, and then look for the value again.")
    for response in responses:
        expect_body(response, path, prices, when)
        assert response.elapsed <= 1, f"{when}. One waited {response.elapsed:.1f} s, expected at most 1 s"


def expect_own_lock(lab, path):
    """The path is that of an unknown product, so no load leaves a value that would spare the next request its own."""
    lab.hint("A lock that has expired may belong to another request. Release it only if it is yours, with `redis.lock`.")
    lab.get(ONE + path, timeout=0.05)
    with lab.fault("hang", to="orders-1"):
        lab.sleep(10)
        since = lab.now
        lab.get(TWO + path, timeout=0.05)
    lab.sleep(0.1)
    lab.get(ONE + path, timeout=0.1)
    count = lookups(lab, since)
    assert count <= 1, (
        f"orders-1 stalled for 10 s while loading {path}, and resumed while orders-2 was loading it. Another customer "
        f"then asked for it, and {count} calls to the catalogue were under way at once, expected 1"
    )


def expect_prompt(lab, response, request, limit):
    lab.hint("Give the client timeouts of 0.2 s, and after one error, leave Redis alone for the rest of the request.")
    assert response.elapsed <= limit, f"Redis was failing, and {request} took {response.elapsed:.1f} s, expected at most {limit} s"
    lab.hint(CARRY_ON)


def name_of(replica):
    return replica.removeprefix("http://").partition(":")[0]
