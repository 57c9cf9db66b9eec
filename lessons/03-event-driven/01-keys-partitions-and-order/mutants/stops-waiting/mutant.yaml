# Waits for each update, but reads on if the board is slow.
fails: [test_keeps_the_order]
hint: stopped waiting for a slow update
