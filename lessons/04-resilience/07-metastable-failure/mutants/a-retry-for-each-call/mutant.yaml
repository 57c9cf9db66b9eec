# Each call earns a whole retry, so payments gets twice as many requests.
fails: [test_recovers, test_another_trigger, test_bad_days]
hint: catches up too slowly
