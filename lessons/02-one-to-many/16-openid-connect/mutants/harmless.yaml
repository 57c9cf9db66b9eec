harmless:
  - why: A longer `state` is just as hard to guess, and the provider accepts it.
    mutants:
      - 'portal/main.py login | "state": secrets.token_urlsafe(32), | 320 instead of 32'
