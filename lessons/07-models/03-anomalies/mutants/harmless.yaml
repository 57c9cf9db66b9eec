harmless:
  - why: The text allows any threshold between 3 and 8 times the usual jump.
    mutants:
      - 'watch/detector.py <module> | LIMIT = 5 | 6 instead of 5'
      - 'watch/detector.py is_anomaly | found = jump > LIMIT * usual or same >= STUCK | >= in the condition'
