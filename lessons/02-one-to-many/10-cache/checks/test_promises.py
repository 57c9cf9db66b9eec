"""What must hold in every check, and the traffic that tries to break it."""

import pytest
from test_cache import BOTH_KEYS, CUP, KETTLE, LIST, ONE, ORDERS, PRICES, TEAPOT, TWO

READS = ("GET /products", "GET /products/{item}")
WRITES = "PUT /products/{item}"
PATHS = [TEAPOT, CUP, KETTLE, LIST]
ODD_NAMES = ["product:cup", "lock:products", "cup:lock", "*", "%20cup"]
# An entry's 30 s, and the time that it can take to load.
STALE_FOR = 34
# About ten times what a request sends to Redis while it waits for one lookup.
POLLING_BYTES = 16_000
# A blocking pool of 50 connections, each held for 0.2 s, needs over 1.5 s for this many requests.
CROWD = 355
# If a slow handshake makes that 0.39 s, it needs over 1 s for this many.
SMALL_CROWD = 106


@pytest.mark.promise
@pytest.mark.hint(f"Keep each request's value in a local variable, and store it under its own key. {BOTH_KEYS}")
def shows_the_right_prices(history):
    """Every read shows what was asked for, at a price that is current or may still be cached"""
    changes = {item: list(changes_of(history, item)) for item in PRICES}
    for read in history.requests(*READS, to="orders"):
        if not read.status or (read.status == 503 and has_excuse(read)):
            continue
        status = 200 if read.path in PATHS else 404
        assert read.status == status, f"{read} got {read.summary}, expected {status}"
        if read.ok:
            expect_prices(read, changes)


@pytest.mark.promise
@pytest.mark.hint("Let one request load each entry, store it with `ex=30`, and delete only what a PUT has made stale.")
def loads_each_entry_once(history):
    """While nothing fails, an entry is loaded again only after 20 s or a PUT"""
    puts, latest = history.requests(WRITES, to="orders"), {}
    for load in history.requests(*READS, from_="orders"):
        earlier, latest[load.path] = latest.get(load.path), load
        # Those who wait for a slow load give up, and make their own calls.
        if not earlier or not earlier.ok or earlier.elapsed > 1.2 or load.faults(before=STALE_FOR):
            continue
        recent = [put for put in puts if put.sent < load.sent and (put.ended > earlier.sent or not put.status)]
        age = load.sent - earlier.sent
        assert age >= 20 or any(load.path in (LIST, put.path) for put in recent), (
            f"orders sent {load} to the catalogue twice in {age:.1f} s, although nothing had changed, expected one call"
        )


@pytest.mark.promise
@pytest.mark.hint("Between attempts at the lock, pause with `await asyncio.sleep(0.05)`. Do not forget the `await`.")
def pauses_while_it_waits(history):
    """A request that waits for a lock does not flood Redis"""
    meters = {fault.id for fault in history.events("fault.arm") if getattr(fault.spec, "bytes", 0) == POLLING_BYTES}
    assert not meters or not any(hit.id in meters for hit in history.events("fault.hit")), (
        f"while one request waited for another's lookup, orders sent Redis over {POLLING_BYTES:,} bytes of commands, "
        "expected a pause of 0.05 s between attempts"
    )


@pytest.mark.promise
@pytest.mark.hint("Use the client from `redis.asyncio`, wait with `asyncio.sleep`, and keep Redis out of `/health`.")
def health_is_unaffected(history):
    """/health responds within 0.1 s"""
    history.assert_within(0.1, "GET /health", to="orders")


@pytest.mark.promise
@pytest.mark.hint("Send every PUT to the catalogue, and return its result, whatever the cache holds or Redis does.")
def reports_each_write(history):
    """A PUT succeeds if, and only if, the catalogue has confirmed it"""
    for put in history.requests(WRITES, to="orders"):
        results = [call.json() for call in put.calls if call.method == "PUT" and call.ok]
        if not results:
            assert not put.ok, f"{put} got {put.summary}, which the catalogue had not confirmed, expected an error"
        elif put.status:
            assert put.ok and put.json() == results[-1], f"{put} got {put.summary}, expected {results[-1]}"


@pytest.mark.points(1)
def test_promises(traffic, lab):
    """The promises hold in generated traffic"""
    traffic.route(lambda turn: ("PUT", ORDERS + turn.choice(PATHS[:3]), {"price": 100 + turn.number}))
    traffic.route(lambda turn: ("GET", (ONE, TWO)[turn.number // 4 % 2] + PATHS[turn.number % 4]))
    traffic.route("GET", ORDERS + LIST)
    traffic.route(lambda turn: ("GET", f"{ORDERS}{LIST}/{turn.choice(ODD_NAMES)}"))
    health = traffic.route("GET", f"{ORDERS}/health")
    traffic.trouble("two customers asked for the teapot at once", wait_for_a_lock, routes=[health])
    traffic.trouble("every entry was loaded at once, with Redis 0.02 s away", load_together, routes=[health])
    traffic.run(rounds=3, vary=False)
    if may_queue(lab):
        expect_no_long_queue(lab)


def may_queue(lab):
    """Spares most solutions the full crowd, which takes long to simulate."""
    link = {"from_": "orders", "to": "redis", "direction": "upstream"}
    with lab.fault("latency", latency=190, **link), lab.fault("timeout", **link):
        return slowest_of(lab, SMALL_CROWD) > 1


def expect_no_long_queue(lab):
    lab.hint("Limit the wait for a free connection too: give a `BlockingConnectionPool` a `timeout` of 0.5 s.")
    with lab.fault("partition", from_="orders", to="redis"):
        slowest = slowest_of(lab, CROWD)
    assert slowest <= 1.55, (
        f"Redis was silent and the catalogue was down, and the last of {CROWD} requests at once took {slowest:.2f} s, "
        "expected at most 1.5 s"
    )


def slowest_of(lab, crowd):
    """The catalogue refuses at once, and no two requests share a lock, so any wait is for Redis."""
    with lab.fault("down", from_="orders", to="catalogue"):
        responses = lab.at_once(*(("GET", f"{ONE}{LIST}/item-{number}") for number in range(crowd)))
    return max(response.elapsed for response in responses)


def wait_for_a_lock(lab):
    """The log has no Redis commands, so a limit on each connection's data serves as a meter."""
    with lab.fault("limit_data", bytes=POLLING_BYTES, direction="upstream", from_="orders", to="redis"):
        lab.at_once(("GET", ONE + TEAPOT), ("GET", TWO + TEAPOT))
    yield


def load_together(lab):
    with lab.fault("latency", latency=20, direction="upstream", from_="orders", to="redis"):
        lab.at_once(*(("GET", ONE + path) for path in PATHS))
    yield


def has_excuse(read):
    return any(call.is_uncertain for call in read.calls) or any(fault.to == "catalogue" for fault in read.faults())


def changes_of(history, item):
    """Yields each price, the time of its PUT, and the time from which no older price may be shown."""
    yield PRICES[item], -1, -1
    loads = history.requests(f"GET {LIST}", f"GET {LIST}/{item}", from_="orders")
    for put in history.requests(f"PUT {LIST}/{item}"):
        # The catalogue takes 1 s. A load that spans that moment is the slow reader's race.
        is_raced = any(load.sent < put.sent + 1.1 and load.ended > put.sent + 0.9 for load in loads)
        has_redis = all(fault.to != "redis" for fault in put.faults())
        is_prompt = put.to == "orders" and put.status and has_redis and not is_raced
        yield put.request_json["price"], put.sent, put.ended + (0 if is_prompt else STALE_FOR)


def expect_prices(read, changes):
    items, shown = (list(PRICES), read.json()) if read.path == LIST else (read.segments[1:], [read.json()])
    assert isinstance(shown, list) and len(shown) == len(items), f"{read} got {read.summary}, expected every product"
    for item, product in zip(items, shown):
        oldest = max(sent for _, sent, due in changes[item] if due <= read.sent)
        allowed = [{"item": item, "price": price} for price, sent, _ in changes[item] if oldest <= sent < read.ended]
        assert product in allowed, f"{read} showed {product}, expected {allowed[-1]}"
