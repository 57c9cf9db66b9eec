# Reads the old request as a dict, so an order without an item gets a 500.
fails: [test_old_app]
hint: Give the old request a model in which `item` is required.
