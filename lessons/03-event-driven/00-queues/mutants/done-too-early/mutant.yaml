# Calls task_done before it sends the mail, so join does not wait for the last one.
fails: [test_stop]
hint: only after `confirm` has ended
