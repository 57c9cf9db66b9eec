# Retries after a timeout, and not after a refused connection.
fails: [test_gives_up]
hint: as you do after a timeout
