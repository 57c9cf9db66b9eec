fails:
  - test_concerts
  - test_paging
  - test_orders
  - test_access
  - test_never_oversold
  - test_survives_a_crash
  - test_has_a_pod
  - test_runs_in_the_cluster
  - test_replicas_agree
  - test_releases_api
  - test_releases_the_rest
  - test_replaces_a_hung_pod
  - test_outage_restarts_nothing
  - test_has_a_workflow
  - test_promises
hint: "remove `replicas: 0`"
