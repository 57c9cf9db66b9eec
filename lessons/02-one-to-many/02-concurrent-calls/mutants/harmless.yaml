harmless:
  - why: >-
      The only other error is an unreadable body, for which the text asks for nothing. Treating it as a failed call is
      reasonable, and a cancellation still gets through.
    mutants:
      - 'orders/main.py ask_for_reviews | except httpx2.HTTPError: | catches every error'
      - 'orders/main.py show_product | except* httpx2.HTTPError: | catches every error'
