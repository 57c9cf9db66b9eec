harmless:
  - why: The text asks for the rule's estimate whatever went wrong.
    mutants:
      - 'orders/main.py predict | except ( | catches every error'
  - why: >-
      The other HTTP errors need raise_for_status, a redirect or a compressed body. The solution does not call the
      first, and models sends neither of the others.
    mutants:
      - 'orders/main.py predict | httpx2.HTTPError, | catches only TransportError'
