# Does not commit the delete, so each round sends every event again.
fails: [test_killed_anywhere, test_tells_once]
hint: otherwise it is sent again
