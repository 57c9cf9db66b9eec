# Saves only how an order ends. After a restart, it does the steps again that it has just undone.
fails: [test_decided]
hint: Save that before the first DELETE
