title: Narrow the try block to the call
description: >-
  A `try` should cover as little as possible, so reading the response moves below it.
verdict: >-
  `raise_for_status` is now outside the `try`. A 503 from payments becomes a 500 from orders,
  instead of an order with an unknown payment.
bug:
  lines:
    - '- response.raise_for_status()'
    - '+ response.raise_for_status()'
  proof:
    - inject: payments-returns-503
    - send: show-an-order
