# Keeps only the last value of a name that comes twice in the query.
fails: [test_requests]
hint: A name can come twice after the question mark
