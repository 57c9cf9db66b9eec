fails: [test_browsing_survives]
hint: without their details
