# Lists the errors that it has seen, and a timeout is not among them.
fails: [test_no_stock]
hint: Stock can also stay silent.
