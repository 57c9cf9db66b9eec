# Keeps the slot after an unexpected exception.
fails: [test_gives_places_back]
hint: "finally"
