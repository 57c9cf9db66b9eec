harmless:
  - why: Any other error then gives a degraded response too, which the text allows.
    mutants:
      - 'orders/main.py payment_of | except (TimeoutError, httpx2.HTTPError, ValueError): | catches every error'
  - why: The text says that a 200 from payments is always valid.
    mutants:
      - 'orders/main.py payment_of | except (TimeoutError, httpx2.HTTPError, ValueError): | does not catch ValueError'
  - why: The function ends after the `except` block, and so returns None anyway.
    mutants:
      - 'orders/main.py payment_of | return None | does nothing about the error'
