# Serves the cached teapot for Teapot, which the catalogue does not know.
fails: [test_shared]
hint: "into the key unchanged"
