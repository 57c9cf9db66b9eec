# Returns the row after the commit, when SQLModel has forgotten what was in it.
fails: [test_both_copies]
hint: SQLModel forgets what it knew about the row
