# Each service has a breaker, but the deque belongs to the class.
fails: [test_one_for_each]
hint: counted against the carrier
