harmless:
  - why: The client's own iterator closes the response in a finally block, so the bill still stops.
    mutants:
      - 'assistant/main.py answer | async with stream: | stream not entered'
  - why: Any other exception then ends the stream with `error` too, which the text allows.
    mutants:
      - 'assistant/main.py answer | except APIError as error: | catches every error'
  - why: The lesson's scripted model does not reason, so only a real provider would bill more. The starter has this line.
    mutants:
      - 'assistant/main.py answer | reasoning_effort="none", | without reasoning_effort'
