# A bot wakes someone up.
fails: [test_sleeps, test_few_customers, test_ends]
hint: A 4xx is the caller's mistake.
