# Accepts a 500 too, if it comes in time.
fails: [test_finds_the_weakness]
hint: accept only the status 200
