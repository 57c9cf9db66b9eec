# Keeps the reviews out of the group, so nobody cancels that call.
fails: [test_nothing_goes_on]
hint: A group only cancels its own tasks
