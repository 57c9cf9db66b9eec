harmless:
  - why: The polls are still 0.2 s apart, and a pickup still takes less than 1.5 s.
    mutants:
      - 'orders/main.py book_pickup | pickup = ( | moved up by one statement'
