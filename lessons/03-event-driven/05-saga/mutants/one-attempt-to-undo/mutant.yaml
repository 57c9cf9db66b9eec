# Sends each DELETE once, whatever the outcome.
fails: [test_no_refund_yet, test_several, test_repeated]
hint: "A compensation must not be lost"
