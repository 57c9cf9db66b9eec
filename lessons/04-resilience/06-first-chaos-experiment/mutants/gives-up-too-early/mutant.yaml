# A zero too many: payments gets 0.08 s.
fails: [test_orders_is_fixed]
hint: gives up too early
