# Keeps the caller's name in shared state across an await.
fails: [test_other_orders]
hint: "Requests overlap"
