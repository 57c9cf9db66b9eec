harmless:
  - why: >-
      Every failure in the text's table is a TransportError. The gateway follows no redirects, which leaves only a
      corrupt compressed body, and the text says nothing about that.
    mutants:
      - 'gateway/main.py forward | except httpx2.HTTPError: | catches only TransportError'
