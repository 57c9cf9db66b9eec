# Tries again after an answer of 5xx, and not where none came.
fails:
  - test_gets_over_a_failure
  - test_charges_once
  - test_gives_up
hint: no response within the timeout
