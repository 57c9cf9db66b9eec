harmless:
  - why: The block raises no HTTPException of its own, so whatever it raises is a failed call to stock.
    mutants:
      - 'orders/main.py is_in_stock | except httpx2.HTTPError, ValueError, KeyError, TypeError: | catches every error'
  - why: The text accepts any 5xx if stock's response is unreadable.
    mutants:
      - 'orders/main.py is_in_stock | except httpx2.HTTPError, ValueError, KeyError, TypeError: | does not catch ValueError'
      - 'orders/main.py is_in_stock | except httpx2.HTTPError, ValueError, KeyError, TypeError: | does not catch KeyError'
      - 'orders/main.py is_in_stock | except httpx2.HTTPError, ValueError, KeyError, TypeError: | does not catch TypeError'
  - why: The text lets a 504 stand in for a 503.
    mutants:
      - 'orders/main.py is_in_stock | raise HTTPException(503, "stock is unavailable right now") from None | 504 instead of 503'
  - why: The PUT that loses a race to create an order gets a 500, which the text allows.
    mutants:
      - 'orders/main.py put_order | except IntegrityError: | does not catch the error'
      - 'orders/main.py put_order | return store(order_id, new) | does nothing about the error'
      - 'orders/main.py put_order | return store(order_id, new) | returns nothing (2)'
  - why: Storing is idempotent, so one more attempt does no harm. If that fails too, the PUT gets its 5xx.
    mutants:
      - 'orders/main.py put_order | except IntegrityError: | catches every error'
