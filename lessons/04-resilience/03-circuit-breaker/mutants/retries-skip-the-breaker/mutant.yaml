# Sends a retry even though the breaker has opened during the backoff.
fails: [test_stops_calling]
hint: "before each attempt"
