# Gives HTTPX2 the 0.8 s, which then count once for connecting and once for reading.
fails: [test_orders_is_fixed]
hint: begins again for each step
