harmless:
  - why: >-
      Every failure in the text's table is a TransportError. The gateway follows no redirects, which leaves only a
      corrupt compressed body, and the text says nothing about that.
    mutants:
      - 'gateway/main.py forward | except httpx2.HTTPError: | catches only TransportError'
  - why: This matters only for a header that is not ASCII. The text does not mention those, so it allows this code.
    mutants:
      - 'gateway/main.py forward | headers=httpx2.Headers(headers, encoding="latin-1"), | without encoding'
