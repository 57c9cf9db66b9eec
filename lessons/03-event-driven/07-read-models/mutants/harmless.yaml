harmless:
  - why: The lesson does not say what `order` means without `version`.
    mutants:
      - 'history/main.py show_page | customer: str, order: str | None = None, version: int = 1 | 2 instead of 1'
  - why: The only other error is a failed query, for which a 503 is also an honest response.
    mutants:
      - 'history/main.py wait_for | except TimeoutError: | catches every error'
  - why: SQLModel does not validate a table model, so a missing customer is still stored as NULL.
    mutants:
      - 'history/model.py Entry | customer: str | None = Field(default=None, index=True) | without default'
  - why: A row appears on a page only once its order's event has set the price.
    mutants:
      - 'history/model.py Entry | price: int = 0 | 1 instead of 0'
  - why: Committing a session without changes does nothing.
    mutants:
      - 'history/model.py group_name | session.commit() | after the if block'
  - why: An event with the stored version is a duplicate, so it writes the same state again.
    mutants:
      - 'history/model.py apply | if topic == "orders" and event["version"] > entry.order_version: | >= in the condition'
      - 'history/model.py apply | if topic == "parcels" and event["version"] > entry.parcel_version: | >= in the condition'
  - why: The default of 10 s only makes the recovery from a crash a little slower, which the checks allow.
    mutants:
      - 'history/projector.py run | session_timeout_ms=6000, | without session_timeout_ms'
