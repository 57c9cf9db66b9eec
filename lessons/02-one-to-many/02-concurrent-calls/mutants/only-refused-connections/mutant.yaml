# Forgets that a connection can break after it has been opened.
fails: [test_no_reviews]
hint: "Catch `httpx2.HTTPError` and `ValueError` inside the task"
