# A 500 is no failure for this breaker.
fails: [test_every_kind_of_failure]
hint: Every status from 500 on
