harmless:
  - why: Only `jwt.decode` is in the block, and with a usable key it raises nothing but `InvalidTokenError`.
    mutants:
      - 'orders/main.py read_token | except jwt.InvalidTokenError: | catches every error'
