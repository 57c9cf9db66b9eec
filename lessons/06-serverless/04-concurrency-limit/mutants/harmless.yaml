harmless:
  - why: An order that could not be queued gets a 503, whatever the reason.
    mutants:
      - 'orders/main.py handler | except (BotoCoreError, ClientError) as error: | catches every error'
  - why: A body that cannot be parsed gets a 422, whatever the reason.
    mutants:
      - 'orders/main.py item_in | except ValueError: | catches every error'
  - why: Only a hint advises short timeouts. With longer ones, the customer still gets the 503, but later.
    mutants:
      - 'orders/main.py <module> | retries={"total_max_attempts": 1}, connect_timeout=2, read_timeout=2 | 3 instead of 2'
      - 'orders/main.py <module> | retries={"total_max_attempts": 1}, connect_timeout=2, read_timeout=2 | 3 instead of 2 (2)'
      - 'orders/main.py <module> | retries={"total_max_attempts": 1}, connect_timeout=2, read_timeout=2 | without connect_timeout'
      - 'orders/main.py <module> | retries={"total_max_attempts": 1}, connect_timeout=2, read_timeout=2 | without read_timeout'
