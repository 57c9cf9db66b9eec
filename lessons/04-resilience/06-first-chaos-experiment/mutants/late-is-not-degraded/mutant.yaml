# Returns a text instead of None after the timeout, so the order does not say that it is degraded.
fails: [test_orders_is_fixed]
hint: tells the caller that the payment is missing
