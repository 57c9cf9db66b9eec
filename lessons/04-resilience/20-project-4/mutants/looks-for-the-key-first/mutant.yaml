fails: [test_resent_order]
hint: under a unique constraint
