harmless:
  - why: The lock still outlasts any load, and is gone within the 10 s that the text allows.
    mutants:
      - 'orders/cache.py <module> | LOCK_TTL = 5 | 6 instead of 5'
  - why: The values go only to `json.loads`, which accepts bytes too.
    mutants:
      - 'orders/cache.py <module> | decode_responses=True, | without decode_responses'
  - why: A hit tries the lock needlessly, but returns the cached value whether it wins or loses.
    mutants:
      - 'orders/cache.py get_or_load | if await lock.acquire(blocking=False): | moved up by one statement'
  - why: A miss takes 0.05 s longer, which is within the limits. The winner still reads the key again.
    mutants:
      - 'orders/cache.py get_or_load | await asyncio.sleep(0.05) | moved up by one statement'
  - why: The caller catches the error, logs it and loads the value again. The text offers this `try` only as a saving.
    mutants:
      - 'orders/cache.py fill | except RedisError as error: | does not catch the error'
  - why: The block does not call the loader, so nothing but Redis can fail in it.
    mutants:
      - 'orders/cache.py fill | except RedisError as error: | catches every error'
      - 'orders/cache.py release | except RedisError as error: | catches every error'
      - 'orders/cache.py invalidate | except RedisError as error: | catches every error'
  - why: The client works without being entered, and its connections end with the process.
    mutants:
      - 'orders/main.py lifespan | async with catalogue.client, cache.redis: | catalogue.client not entered'
