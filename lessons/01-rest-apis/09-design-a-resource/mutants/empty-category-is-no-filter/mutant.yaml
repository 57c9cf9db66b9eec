# Returns every product for an empty category.
fails: [test_filter]
hint: "test with `is None`"
