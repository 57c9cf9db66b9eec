# The first failure is one too many.
fails:
  - test_stops_calling
  - test_single_failures
  - test_recovers
  - test_one_for_each
hint: after a single failed call
