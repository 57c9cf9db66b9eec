# Does not wait if the queue is empty, although the worker is still sending a mail.
fails: [test_stop]
hint: The queue is already empty while the worker sends the last mail
