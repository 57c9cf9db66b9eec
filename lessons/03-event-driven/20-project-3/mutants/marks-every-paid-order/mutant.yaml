fails: [test_announces_paid_orders]
hint: only the events that it has confirmed
