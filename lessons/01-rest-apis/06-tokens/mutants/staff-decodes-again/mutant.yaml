# Decodes the token a second time, without the `try`: 500 for an expired staff token.
fails: [test_wrong_tokens]
hint: must check the token before it believes the role
