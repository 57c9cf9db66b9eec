harmless:
  - why: Any other error then gives a degraded response too, which the text allows.
    mutants:
      - 'orders/main.py payment_of | except (TimeoutError, httpx2.HTTPError, ValueError): | catches every error'
  - why: The text mentions a 200 that is not JSON only in a tip, and says that the checks never send one.
    mutants:
      - 'orders/main.py payment_of | except (TimeoutError, httpx2.HTTPError, ValueError): | does not catch ValueError'
  - why: The function ends after the `except` block, and so returns None anyway.
    mutants:
      - 'orders/main.py payment_of | return None | does nothing about the error'
