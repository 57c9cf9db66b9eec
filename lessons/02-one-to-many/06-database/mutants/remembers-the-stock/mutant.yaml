# Asks the stock service once for each item, and keeps the response for ever.
fails: [test_sold_out]
hint: An earlier response may be out of date
