# Looks up the price itself, so an item that the shop does not sell gets a 500.
fails: [test_old_app]
hint: It returns a 422 if the shop does not sell the item.
