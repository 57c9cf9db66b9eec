# Expects that a reservation lowers the number at once. orders does not need that.
fails: [test_allows_harmless_changes, test_notices_new_requirement, test_notices_missing_id]
hint: how stock counts is the other team's work
