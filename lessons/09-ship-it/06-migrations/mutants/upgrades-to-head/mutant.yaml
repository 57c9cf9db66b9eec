# The first Job runs all three revisions.
fails:
  [
    test_expand,
    test_both_versions,
    test_backfill,
    test_release,
    test_during_a_report
  ]
hint: "own revision"
