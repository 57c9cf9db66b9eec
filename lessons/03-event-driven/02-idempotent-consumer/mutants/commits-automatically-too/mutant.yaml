# Commits after the work, but leaves the automatic commits on, which come every 5 s.
fails: [test_prices_fail]
hint: enable_auto_commit=False
