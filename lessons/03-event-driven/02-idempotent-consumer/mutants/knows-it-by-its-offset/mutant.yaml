fails: [test_counts, test_killed_anywhere, test_read_again, test_published_twice]
hint: "Each event adds"
