# Takes the owner of a new order from the header if there is one.
fails: [test_other_orders]
hint: Take the name only from the token.
