harmless:
  - why: With four attempts, the backoff never exceeds 0.4 s, so neither cap is reached.
    mutants:
      - 'orders/main.py <module> | CAP = 1.0 | 10.0 instead of 1.0'
  - why: The text asks for a retry when there is no response, for any reason.
    mutants:
      - 'orders/main.py try_once | except (TimeoutError, httpx2.HTTPError): | catches every error'
  - why: >-
      The other kinds of `HTTPError` need `raise_for_status`, a redirect or a compressed body, and none of these occurs.
    mutants:
      - 'orders/main.py try_once | except (TimeoutError, httpx2.HTTPError): | catches only TransportError'
  - why: The function ends after the `except` block, and so returns None anyway.
    mutants:
      - 'orders/main.py try_once | return None | does nothing about the error'
