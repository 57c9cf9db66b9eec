# Refuses an order if only one piece is left.
fails: [test_both_copies]
hint: one piece is enough
