# Shares one session between all requests.
fails: [test_stock, test_orders, test_all_or_nothing, test_rush, test_no_deadlock, test_list, test_crowd]
hint: "its own session"
