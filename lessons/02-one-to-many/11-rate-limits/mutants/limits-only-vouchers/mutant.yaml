# Leaves the products without a limit.
fails: [test_quota, test_headers, test_fails_open, test_without_redis]
hint: "for both endpoints"
