# Passes on the body of a POST, and no other.
fails: [test_requests]
hint: Not only a POST has a body.
