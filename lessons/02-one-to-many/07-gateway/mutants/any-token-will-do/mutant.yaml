# Removes the name from outside only if there is no token. A wrong token lets it through.
fails: [test_who_is_asking]
hint: A token can be there, and be wrong.
