# Deletes the lock even if it has expired, and another request has taken it.
fails: [test_loader_fails]
hint: "only if it is yours"
