harmless:
  - why: The two differ only for an error of exactly 0.01, which the difference of two 32-bit prices cannot be.
    mutants:
      - 'orders/main.py switch_model | if abs(price - example["price"]) > TOLERANCE: | >= in the condition'
  - why: >-
      The text asks for 0.01, but none of the lesson's five models has its largest error between 0.01 and 0.1, so every
      request gets the same response.
    mutants:
      - 'orders/main.py <module> | TOLERANCE = 0.01 | 0.1 instead of 0.01'
