title: Share the lookup of an order
description: >-
  Showing and cancelling an order both look it up, so they now share `find`.
verdict: >-
  `find` raises a 404, so a repeated DELETE now fails. A client whose first response was lost
  retries, and is told of an error although its order was cancelled. An API may choose 404 from the
  start, but this one has returned 204 until now, and its clients rely on that.
bug:
  lines:
    - '+ order = find(order_id)'
    - '- if order_id in ORDERS:'
  proof:
    - send: cancel-order-o-1
    - send: cancel-order-o-1
