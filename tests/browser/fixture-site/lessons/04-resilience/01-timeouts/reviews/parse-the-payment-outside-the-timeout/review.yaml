title: Parse the payment outside the timeout
description: >-
  Only the call can be slow, so only the call stays in the block. `wait_for` says that in one line.
verdict: >-
  `get` returns only once it has read the whole body, so `wait_for` still limits the whole call. It
  cancels the call and raises `TimeoutError`, as the block did.
