# Looks at the budget before the wait, and takes the retry after it. Meanwhile, others see the same retry.
fails: [test_no_storm]
hint: as soon as you have seen it
