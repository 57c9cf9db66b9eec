harmless:
  - why: SQLModel does not validate a table model, so the database still numbers the row.
    mutants:
      - 'orders/main.py Outbox | number: int | None = Field(default=None, primary_key=True) | without default'
  - why: The process ends right afterwards, and the task with it. Unsent events stay in the outbox.
    mutants:
      - 'orders/main.py lifespan | relaying.cancel() | left out'
      - 'orders/main.py lifespan | relaying.cancel() | after the with block'
  - why: The relay is cancelled only when the process ends, and unsent events stay in the outbox.
    mutants:
      - 'orders/main.py relay | except (KafkaError, SQLAlchemyError) as error: | also catches a cancellation'
  - why: The relay is meant to outlive any error.
    mutants:
      - 'orders/main.py relay | except (KafkaError, SQLAlchemyError) as error: | catches every error'
  - why: The relay pauses before each round instead of after it, at the same pace.
    mutants:
      - 'orders/main.py relay | await asyncio.sleep(PAUSE) | moved up by one statement'
