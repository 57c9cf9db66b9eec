# Expects that a service is gone or hangs, and not that it breaks the connection.
fails: [test_no_response]
hint: A connection can also break after it was made.
