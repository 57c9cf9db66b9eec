# Retries after an error response or a failed connection; a timeout ends the task that reads.
fails: [test_prices_fail]
hint: nothing at all
