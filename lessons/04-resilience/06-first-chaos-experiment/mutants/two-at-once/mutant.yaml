# Slow and failing at once: which of the two was it?
fails:
  - test_breaks_one_thing
  - test_cleans_up
hint: what the cause was
