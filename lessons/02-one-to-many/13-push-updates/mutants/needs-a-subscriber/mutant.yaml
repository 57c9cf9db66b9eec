# Raises a KeyError for an order that nobody follows.
fails: [test_hub, test_live]
hint: "no subscribers"
