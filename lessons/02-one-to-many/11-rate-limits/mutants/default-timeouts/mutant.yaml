# Waits 5 s for a silent Redis.
fails: [test_fails_open, test_without_redis]
hint: "timeouts of 0.2 s"
