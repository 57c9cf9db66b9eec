# Puts the name on the shared client, where another request replaces it while the body arrives.
fails: [test_who_is_asking]
hint: "not on the shared client"
