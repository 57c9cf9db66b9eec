# Moves the timeout from the call to the wait for a place.
fails: [test_gives_places_back]
hint: keeps its place for too long
