# Chooses a page's orders, and loads them after an await, by when one may be gone.
fails: [test_cancelled_orders]
hint: "at every `await`"
