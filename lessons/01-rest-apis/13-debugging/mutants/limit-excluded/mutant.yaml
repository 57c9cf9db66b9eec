# Charges 9 for exactly 2,000 g.
fails: [test_postage]
hint: "exactly 2,000 g"
