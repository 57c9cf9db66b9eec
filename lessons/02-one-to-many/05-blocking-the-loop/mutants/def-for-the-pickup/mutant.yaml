# Awaits the deliveries, and lets each pickup wait in a thread: good for forty callers.
fails:
  - test_while_pickups_are_booked
hint: network needs no thread
