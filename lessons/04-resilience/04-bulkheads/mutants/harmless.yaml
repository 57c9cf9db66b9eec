harmless:
  - why: Waiting for a semaphore raises no error other than the `TimeoutError`.
    mutants:
      - 'orders/main.py ask | except TimeoutError: | catches every error'
