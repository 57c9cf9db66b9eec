fails: [test_never_oversold]
hint: Let the primary key decide
