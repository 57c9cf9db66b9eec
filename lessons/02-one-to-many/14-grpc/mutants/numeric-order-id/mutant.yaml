# Declares the order's ID as a number.
fails:
  [
    test_declared,
    test_server,
    test_rest_api,
    test_errors,
    test_deadline,
    test_repeats,
    test_warehouses
  ]
hint: "names and types"
