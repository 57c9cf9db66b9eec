"""Holds each partner to its quota, across all the replicas."""

import logging
import math
import os
import time
import uuid

from fastapi import HTTPException, Response
from redis.asyncio import BlockingConnectionPool, Redis
from redis.exceptions import RedisError

from partners import Partner, PartnerDep

WINDOW = 10  # seconds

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


async def enforce(partner: Partner, response: Response) -> None:
    """Count this request, or raise a 429 if the quota is used up."""
    key = f"quota:{partner.name}"
    member = uuid.uuid4().hex
    now = time.time()
    # Adding and counting are one step, so no two requests get the last place.
    async with redis.pipeline() as pipe:
        pipe.zremrangebyscore(key, 0, now - WINDOW)
        pipe.zadd(key, {member: now})
        pipe.expire(key, WINDOW)
        pipe.zcard(key)
        pipe.zrange(key, 0, 0, withscores=True)
        *_, count, [(_, oldest)] = await pipe.execute()

    if count > partner.limit:
        await redis.zrem(key, member)
        wait = math.ceil(oldest + WINDOW - now)
        raise HTTPException(
            429,
            f"your quota is {partner.limit} requests in {WINDOW} s",
            headers={"Retry-After": str(wait)},
        )
    response.headers["X-RateLimit-Remaining"] = str(partner.limit - count)


async def limit_or_allow(partner: PartnerDep, response: Response) -> None:
    """Fail open: without Redis, let the request through."""
    try:
        await enforce(partner, response)
    except RedisError as error:
        logging.warning("Redis failed, request allowed: %r", error)


async def limit_or_refuse(partner: PartnerDep, response: Response) -> None:
    """Fail closed: without Redis, refuse the request."""
    try:
        await enforce(partner, response)
    except RedisError as error:
        logging.warning("Redis failed, request refused: %r", error)
        raise HTTPException(503, "temporarily unavailable") from None
