# Expects that prices is gone or has errors, and not that it hangs.
fails: [test_no_price]
hint: a timeout is one of them
