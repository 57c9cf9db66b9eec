# Writes a unit into Retry-After, so programs cannot read it.
fails: [test_too_many]
hint: without a unit
