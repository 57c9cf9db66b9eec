"""Puts the sandbox's connection pools and the published ones into the same made-up states, and compares what they do."""

import asyncio
import random
import sys
import time
from typing import Any

import httpcore2 as quick

for name in [name for name in sys.modules if name.split(".")[0] == "httpcore2"]:
    del sys.modules[name]
import httpcore2 as published  # noqa: E402

URLS = ["http://a", "http://a", "http://b", "https://c"]
# The sandbox lets time pass for a program that reads the clock this often.
time.monotonic = lambda: 100.0


def add_connection(core: Any, prefix: str, pool: Any, draw: random.Random) -> Any:
    origin = core.URL(draw.choice(URLS)).origin
    connection = pool.create_connection(origin)
    state = draw.choice(["connecting", "failed", "NEW", "ACTIVE", "IDLE", "IDLE", "IDLE", "CLOSED"])
    connection._connect_failed = state == "failed"
    if state.isupper():
        inner = connection._connection = getattr(core, f"{prefix}HTTP11Connection")(origin, None)
        inner._state = type(inner._state)[state]
        inner._expire_at = draw.choice([None, 99.0, 100.0, 101.0, 101.0])
    pool._connections.append(connection)
    return connection


def outcome(core: Any, prefix: str, seed: int) -> tuple[list[Any], ...]:
    """Which connections are closed, which stay, and which each request gets. New ones are named by their origin."""
    draw = random.Random(seed)
    pool = getattr(core, f"{prefix}ConnectionPool")(
        max_connections=draw.choice([1, 3, 6, None]),
        max_keepalive_connections=draw.choice([0, 1, 2, None]),
        http2=draw.random() < 0.1,
    )
    connections = [add_connection(core, prefix, pool, draw) for _ in range(draw.randint(0, 7))]
    assigned = [connection for connection in connections if draw.random() < 0.3] + [None] * draw.randint(0, 4)
    draw.shuffle(assigned)
    package = core._async if prefix else core._sync
    for connection in assigned:
        request = getattr(package.connection_pool, f"{prefix}PoolRequest")(core.Request("GET", draw.choice(URLS)))
        request.connection = connection
        pool._requests.append(request)
    closing = pool._assign_requests_to_connections()
    names = {None: None} | {one: f"{i} {one._origin}" for i, one in enumerate(connections + pool._connections)}
    given = [request.connection for request in pool._requests]
    return tuple([names[one] for one in some] for some in (closing, pool._connections, given))


async def main() -> None:
    for prefix in ("Async", ""):
        ways = [getattr(core, f"{prefix}ConnectionPool")._assign_requests_to_connections for core in (quick, published)]
        assert ways[0].__module__ != ways[1].__module__
        for seed in range(400):
            ours, theirs = outcome(quick, prefix, seed), outcome(published, prefix, seed)
            assert ours == theirs, (prefix, seed, ours, theirs)
    print("the same")


asyncio.run(main())
