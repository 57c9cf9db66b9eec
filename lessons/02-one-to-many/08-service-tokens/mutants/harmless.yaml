harmless:
  - why: >-
      The block only decodes the token and never awaits. Whatever it raises, the token is not accepted with that key.
    mutants:
      - 'payments/main.py find_caller | except jwt.InvalidTokenError: | also catches a cancellation'
      - 'payments/main.py find_caller | except jwt.InvalidTokenError: | catches every error'
