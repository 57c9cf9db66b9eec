harmless:
  - why: Update 1 is always "paid", so a delivered order has a higher number than either default.
    mutants:
      - 'tracking/main.py worth_following | order_id: str, last_event_id: Annotated[int, Header()] = 0 | 1 instead of 0'
  - why: The block raises only `httpx2.HTTPError`. A cancellation is not an `Exception`, and still passes.
    mutants:
      - 'tracking/main.py worth_following | except httpx2.HTTPError: | catches every error'
      - 'tracking/main.py follow | except httpx2.HTTPError: | catches every error'
  - why: The generator ends after the `try` statement anyway.
    mutants:
      - 'tracking/main.py follow | return  # The client will reconnect. | does nothing about the error'
  - why: A text message can raise only a `ValidationError`, and the text leaves binary messages open.
    mutants:
      - 'tracking/main.py chat | except ValidationError: | catches every error'
  - why: >-
      This is the loop that the text teaches, which has no test for an empty history. That test matters only if the
      order is unknown, and orders recovers between the dependency's call and the stream's.
    mutants:
      - 'tracking/main.py follow | while True: | moved up by one statement'
  - why: >-
      The text asks for the call, but no caller can tell. Once its queue is unsubscribed, the task gets no message and
      nothing refers to it, so the garbage collector removes it and logs a warning.
    mutants:
      - 'tracking/main.py chat | sender.cancel() | left out'
