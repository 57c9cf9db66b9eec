# Weighs nine cups as one.
fails: [test_postage]
hint: "as often as it appears"
