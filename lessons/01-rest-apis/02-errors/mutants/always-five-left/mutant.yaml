# The message has a fixed number, which is right only for the teapots of a new shop.
fails: [test_not_enough_in_stock]
hint: The number in the message changes with each item and each order.
