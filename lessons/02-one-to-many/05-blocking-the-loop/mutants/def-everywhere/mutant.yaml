# No `async` at all: every endpoint is a plain `def` in a thread, the quick ones too.
fails:
  - test_while_pickups_are_booked
  - test_sixty_deliveries
  - test_when_no_thread_is_left
hint: 40 threads
