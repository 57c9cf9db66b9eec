harmless:
  - why: A random number is practically never exactly 0.2.
    mutants:
      - 'shipping/main.py recycle_connections | if random.random() < 0.2: | <= in the condition'
