harmless:
  - why: SQLModel does not validate a table model, so an ID that is left out is `None` anyway.
    mutants:
      - 'orders/storage.py OrderLine | id: int | None = Field(default=None, primary_key=True) | without default'
      - 'orders/storage.py OrderLine | default=None, foreign_key="orders.id", nullable=False, index=True | without default'
      - 'orders/storage.py Order | id: int | None = Field(default=None, primary_key=True) | without default'
  - why: The exercise asks only for the foreign key, and the relationship fills it in for every line.
    mutants:
      - 'orders/storage.py OrderLine | default=None, foreign_key="orders.id", nullable=False, index=True | without nullable'
  - why: The exercise does not ask for the index, and it changes no response.
    mutants:
      - 'orders/storage.py OrderLine | default=None, foreign_key="orders.id", nullable=False, index=True | without index'
