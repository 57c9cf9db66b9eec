# Counts each attempt, but the retries of a call go on while the breaker is open.
fails: [test_stops_calling]
hint: inside the loop
