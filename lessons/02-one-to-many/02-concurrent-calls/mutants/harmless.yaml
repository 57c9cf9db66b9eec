harmless:
  - why: No other error can occur, and a cancellation still gets through.
    mutants:
      - 'orders/main.py ask_for_reviews | except httpx2.HTTPError, ValueError: | catches every error'
      - 'orders/main.py show_product | except* httpx2.HTTPError, ValueError: | catches every error'
  - why: The lesson asks for this only of the reviews. It leaves open what a page does if a price is not JSON.
    mutants:
      - 'orders/main.py show_product | except* httpx2.HTTPError, ValueError: | does not catch ValueError'
