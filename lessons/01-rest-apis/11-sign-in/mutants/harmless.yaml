harmless:
  - why: The default is 64 MiB, and the text asks for at least 1 MiB.
    mutants:
      - 'orders/accounts.py <module> | hasher = PasswordHash([Argon2Hasher(memory_cost=settings.HASH_MEMORY)]) | without memory_cost'
  - why: HS256 is PyJWT's default.
    mutants:
      - 'orders/accounts.py sign_in | access_token=jwt.encode(claims, settings.TOKEN_KEY, algorithm="HS256"), | without algorithm'
