# Waits for a fixed time when it stops. A full queue needs longer.
fails: [test_stop]
hint: wait until the queue is empty
