# Forgets the list of all orders.
fails: [test_wrong_tokens, test_staff]
hint: Write a dependency that raises a 403
