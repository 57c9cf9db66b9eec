# Never commits, because the call is not awaited.
fails: [test_counts]
hint: did not tell Kafka
