# Asks for a token, but still believes the header if there is one.
fails: [test_other_orders]
hint: Take the name only from the token.
