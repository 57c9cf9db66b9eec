harmless:
  - why: The contract leaves the bodies of errors to the learner. Only milestone 2 forbids tracebacks.
    mutants:
      - 'services/concerts.py add | raise HTTPException(409, "a concert cannot change") from None | shows the traceback to the caller'
      - 'services/orders.py place | raise HTTPException(409, "too few seats are left") from None | shows the traceback to the caller'
  - why: The 409 is raised as an exception, which ignores the status that was set before.
    mutants:
      - 'services/concerts.py add | response.status_code = 200 | moved up by one statement'
  - why: The extra rows only show whether another page follows.
    mutants:
      - 'services/concerts.py browse | found = session.exec(query.limit(limit + 1)).all() | 2 instead of 1'
  - why: An index changes only the speed of a query.
    mutants:
      - 'services/ledger.py Order | concert: str = Field(index=True) | without index'
