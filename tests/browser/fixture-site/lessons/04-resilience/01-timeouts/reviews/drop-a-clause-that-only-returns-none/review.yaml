title: Drop a clause that only returns None
description: >-
  A function returns `None` at its end anyway, so `suppress` can replace the `except`.
verdict: >-
  `suppress` is outside the timeout's block, which is where the `TimeoutError` is raised. All three
  kinds of error still lead to `None`, and so to the degraded response.
