# The queue has moved from the pool to the semaphore.
fails:
  - test_refuses_when_full
  - test_gives_places_back
hint: Nothing limits the wait
