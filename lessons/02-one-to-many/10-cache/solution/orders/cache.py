"""A cache that all the replicas share."""

import asyncio
import json
import logging
import os
import time
from collections.abc import Awaitable, Callable
from typing import Any

from redis.asyncio import BlockingConnectionPool, Redis
from redis.asyncio.lock import Lock
from redis.exceptions import RedisError

# All in seconds.
TTL = 30
LOCK_TTL = 5
LONGEST_WAIT = 2

type Loader = Callable[[], Awaitable[Any]]

# In a crowd, the default pool raises an error as if Redis had failed.
# This one lets a request wait for a free connection, for up to `timeout`.
pool = BlockingConnectionPool.from_url(
    os.environ["REDIS_URL"],
    timeout=0.5,
    decode_responses=True,
    socket_connect_timeout=0.2,
    socket_timeout=0.2,
)
redis = Redis.from_pool(pool)


async def get_or_load(key: str, load: Loader) -> Any:
    """Return the cached value. On a miss, one caller loads it for all."""
    lock = redis.lock(f"lock:{key}", timeout=LOCK_TTL)
    deadline = time.monotonic() + LONGEST_WAIT
    try:
        while time.monotonic() < deadline:
            text = await redis.get(key)
            if text is not None:
                return json.loads(text)
            if await lock.acquire(blocking=False):
                try:
                    return await fill(key, load)
                finally:
                    await release(lock)
            await asyncio.sleep(0.05)
    except RedisError as error:
        logging.warning("Redis failed to read %r: %r", key, error)
    return await load()


async def fill(key: str, load: Loader) -> Any:
    # The lock's previous holder may have stored the value since our miss.
    text = await redis.get(key)
    if text is not None:
        return json.loads(text)
    value = await load()
    try:
        await redis.set(key, json.dumps(value), ex=TTL)
    except RedisError as error:
        logging.warning("Redis failed to store %r: %r", key, error)
    return value


async def release(lock: Lock) -> None:
    """Release the lock if it is still ours. If that fails, it expires."""
    try:
        await lock.release()
    except RedisError as error:
        logging.warning("Redis failed to release %r: %r", lock.name, error)


async def invalidate(*keys: str) -> None:
    """Delete the keys. If that fails, they expire in the end."""
    try:
        await redis.delete(*keys)
    except RedisError as error:
        logging.warning("Redis failed to delete %r: %r", keys, error)
