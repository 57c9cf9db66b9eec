harmless:
  - why: The statement opens the transaction that Alembic then uses and commits, so the timeout still applies.
    mutants:
      - 'migrations/env.py <module> | context.execute("SET LOCAL lock_timeout = ''1s''") | before the with block'
