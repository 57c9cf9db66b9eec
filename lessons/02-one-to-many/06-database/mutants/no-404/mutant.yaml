# Does not expect that an order may be missing.
fails: [test_both_copies]
hint: Return a 404 then, as before.
