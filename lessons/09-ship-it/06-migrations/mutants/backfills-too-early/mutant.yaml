# Misses the orders that version 1 takes after the first Job.
fails: [test_backfill, test_release, test_during_a_report]
hint: "once v1 is gone"
