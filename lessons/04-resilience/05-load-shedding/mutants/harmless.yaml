harmless:
  - why: The limits become nineteen and nine. The text allows other limits, and these keep every invariant.
    mutants:
      - 'orders/main.py <module> | in_flight = 0 | 1 instead of 0'
