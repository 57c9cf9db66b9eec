# Assumes that every order with one of today's numbers comes in both versions.
fails: [test_next_year]
hint: "does not say which versions"
