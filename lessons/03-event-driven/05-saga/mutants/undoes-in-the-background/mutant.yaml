# Returns the 409 at once, and undoes the steps afterwards.
fails: [test_refused]
hint: refused before the money was back
