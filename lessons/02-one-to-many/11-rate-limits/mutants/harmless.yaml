harmless:
  - why: The limiter reads only counts and scores, which are numbers either way.
    mutants:
      - 'orders/limiter.py <module> | decode_responses=True, | without decode_responses'
  - why: >-
      The commands are queued before another request can run. Only Retry-After can see a later time, which is still
      before the response, so the wait is long enough.
    mutants:
      - 'orders/limiter.py enforce | now = time.time() | shared by all calls'
  - why: No score is as low as 1, since each is a current Unix time.
    mutants:
      - 'orders/limiter.py enforce | pipe.zremrangebyscore(key, 0, now - WINDOW) | 1 instead of 0'
  - why: FastAPI discards the headers of `response` when the 429 is raised.
    mutants:
      - 'orders/limiter.py enforce | response.headers["X-RateLimit-Remaining"] = str(partner.limit - count) | moved up by one statement'
  - why: The client works without being entered, and its connections end with the process.
    mutants:
      - 'orders/main.py lifespan | async with stock, redis: | stock not entered'
