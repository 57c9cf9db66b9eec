harmless:
  - why: The two differ only for an error of exactly 0.01, which the difference of two 32-bit prices cannot be.
    mutants:
      - 'orders/main.py switch_model | if abs(price - example["price"]) > TOLERANCE: | >= in the condition'
