harmless:
  - why: The request still fails with a 5xx. The text calls a 503 for a lost database good practice, not a requirement.
    mutants:
      - 'services/api.py unavailable | return JSONResponse({"detail": "concerts are unavailable"}, 503) | returns nothing'
      - 'services/api.py unavailable | return JSONResponse({"detail": "concerts are unavailable"}, 503) | 504 instead of 503'
  - why: The pod crashes and is restarted until its database is up, which the hint in stage 1 allows as the slower way.
    mutants:
      - 'services/database.py create_tables | except DBAPIError as error: | does not catch the error'
      - 'services/database.py create_tables | SQLModel.metadata.create_all(engine) | before the try block'
  - why: The block awaits nothing, so it cannot be cancelled. Other errors still keep the pod from becoming ready.
    mutants:
      - 'services/database.py create_tables | except DBAPIError as error: | also catches a cancellation'
      - 'services/database.py create_tables | except DBAPIError as error: | catches every error'
  - why: The text asks for no particular pause between attempts at start-up, and the loop ends once the tables exist.
    mutants:
      - 'services/database.py create_tables | time.sleep(1) | left out'
      - 'services/database.py create_tables | time.sleep(1) | 2 instead of 1'
  - why: One request fails on a broken connection, and the pool then replaces them all, well within the 30 s of the text.
    mutants:
      - 'services/database.py <module> | os.environ["DATABASE_URL"], hide_parameters=True, pool_pre_ping=True | without pool_pre_ping'
  - why: No caller can tell. A failed statement could then log a card, which no check of this milestone provokes.
    mutants:
      - 'services/database.py <module> | os.environ["DATABASE_URL"], hide_parameters=True, pool_pre_ping=True | without hide_parameters'
