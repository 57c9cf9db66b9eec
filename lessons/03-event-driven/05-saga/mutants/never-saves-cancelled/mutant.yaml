# Leaves a refused order `cancelling` in the database, so each restart undoes it again.
fails: [test_refused]
hint: Save `done` or `cancelled` when an order ends
