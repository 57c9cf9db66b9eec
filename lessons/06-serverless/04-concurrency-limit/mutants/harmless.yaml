harmless:
  - why: An order that could not be queued gets a 503, whatever the reason.
    mutants:
      - 'orders/main.py handler | except (BotoCoreError, ClientError) as error: | catches every error'
  - why: A body that cannot be parsed gets a 422, whatever the reason.
    mutants:
      - 'orders/main.py item_in | except ValueError: | catches every error'
