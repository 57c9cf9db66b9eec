harmless:
  - why: The Job still creates the tables. The text asks for no response before a new cluster's first migration ends.
    mutants:
      - 'services/api.py lifespan | wait_for_tables() | left out'
  - why: The request still fails with a 5xx. The text calls a 503 for a lost database good practice, not a requirement.
    mutants:
      - 'services/api.py unavailable | return JSONResponse({"detail": "concerts are unavailable"}, 503) | returns nothing'
      - 'services/api.py unavailable | return JSONResponse({"detail": "concerts are unavailable"}, 503) | 504 instead of 503'
  - why: The pod crashes and is restarted until its database is up, which the hint in stage 1 allows as the slower way.
    mutants:
      - 'services/database.py wait_for_tables | existing = inspect(engine).get_table_names() | before the try block'
      - 'services/database.py wait_for_tables | except OperationalError as error: | does not catch the error'
  - why: A migrated database also has the table alembic_version, so the two sets are never equal.
    mutants:
      - 'services/database.py wait_for_tables | if set(SQLModel.metadata.tables) <= set(existing): | < in the condition'
  - why: The block awaits nothing, so it cannot be cancelled. Other errors still keep the pod from becoming ready.
    mutants:
      - 'services/database.py wait_for_tables | except OperationalError as error: | also catches a cancellation'
      - 'services/database.py wait_for_tables | except OperationalError as error: | catches every error'
  - why: The text asks for no particular pause between attempts at start-up, and the loop ends once the tables exist.
    mutants:
      - 'services/database.py wait_for_tables | time.sleep(1) | left out'
      - 'services/database.py wait_for_tables | time.sleep(1) | 2 instead of 1'
