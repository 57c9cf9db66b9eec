# Expects that the stock service is gone or has errors, and not that it hangs.
fails: [test_sold_out]
hint: a timeout is one of them
