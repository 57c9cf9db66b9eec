# Every refused call puts off the trial, so a busy service never recovers.
fails:
  - test_refuses_at_once
  - test_recovers
hint: do not record it
