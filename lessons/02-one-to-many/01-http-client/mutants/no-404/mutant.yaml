# 503 for an item that the shop does not sell.
fails: [test_unknown_item]
hint: Look at `response.status_code` before you call `raise_for_status()`
