# Leaves a finished order `new` in the database, so each restart repeats its steps.
fails: [test_delivered]
hint: Save `done` or `cancelled` when an order ends
