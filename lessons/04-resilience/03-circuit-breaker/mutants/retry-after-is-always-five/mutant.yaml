# Tells every caller to wait 5 s, also just before the trial.
fails: [test_refuses_at_once]
hint: has to get smaller
