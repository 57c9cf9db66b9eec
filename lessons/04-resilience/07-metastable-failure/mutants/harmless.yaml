harmless:
  - why: >-
      The text leaves the design open, and only a hint suggests numbers. With this budget, the shop still recovers in
      time and retries an occasional failure.
    mutants:
      - 'orders/main.py <module> | MAX_RETRIES = 5 | 6 instead of 5'
      - 'orders/main.py earn | self.tenths = min(10 * MAX_RETRIES, self.tenths + 1) | 2 instead of 1'
      - 'orders/main.py spend | if self.tenths < 10: | <= in the condition'
  - why: Each call earns before it spends, and `earn` cuts the budget down to its capacity.
    mutants:
      - 'orders/main.py __init__ | self.tenths = 10 * MAX_RETRIES | 100 instead of 10'
