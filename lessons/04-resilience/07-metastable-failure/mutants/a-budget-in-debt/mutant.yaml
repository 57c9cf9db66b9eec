# Pays for refused retries, too. After an outage, it cannot afford one for a long time.
fails: [test_single_failures]
hint: go below zero
