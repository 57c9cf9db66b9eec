# Stores the order before it asks the stock service.
fails: [test_sold_out]
hint: An exception does not undo a `commit`.
