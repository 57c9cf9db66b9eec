# Opens after more than five failures.
fails: [test_stops_calling]
hint: opened too late
