# Drops the headers of a response without a body, such as a redirect.
fails: [test_headers]
hint: "whatever the status or body"
