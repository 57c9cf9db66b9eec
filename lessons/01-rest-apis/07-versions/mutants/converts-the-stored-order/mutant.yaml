# Stores the euros in the order when the old app opens it, so the new app can no longer show it.
fails: [test_old_app]
hint: Both versions share the stored order, so do not change it.
