harmless:
  - why: The handler is synchronous, and nothing in it raises an exception outside `Exception`.
    mutants:
      - 'mails/main.py handler | except Exception as error: | also catches a cancellation'
