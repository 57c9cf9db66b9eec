# Reads the role without checking the signature, so everybody can be staff.
fails: [test_wrong_tokens]
hint: must check the token before it believes the role
