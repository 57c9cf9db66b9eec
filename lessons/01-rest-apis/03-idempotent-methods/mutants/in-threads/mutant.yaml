fails: [test_the_same_order_twice]
hint: other requests can interrupt it
