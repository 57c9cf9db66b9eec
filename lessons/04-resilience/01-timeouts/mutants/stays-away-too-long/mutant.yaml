# Does not call payments for 10 s after a failure.
fails: [test_recovers_by_itself]
hint: stays away from payments for too long
