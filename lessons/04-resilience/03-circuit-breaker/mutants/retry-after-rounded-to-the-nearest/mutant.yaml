# Makes 2 s of 2.4 s, so some callers come back too early.
fails: [test_refuses_at_once]
hint: Round up
