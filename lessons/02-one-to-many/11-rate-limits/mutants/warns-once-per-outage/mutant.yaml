# Logs only a partner's first uncounted request in each outage.
fails: [test_without_redis]
hint: "for every request"
