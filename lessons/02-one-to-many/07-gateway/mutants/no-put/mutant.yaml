# Leaves out PUT, because no service has one today.
fails: [test_requests]
hint: Pass on all four methods
