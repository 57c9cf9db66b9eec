fails: [test_orders]
hint: no pages and no limit
