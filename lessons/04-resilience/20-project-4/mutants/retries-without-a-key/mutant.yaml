fails: [test_provider_fails, test_charged_once, test_bad_evening]
hint: took a retry for a new charge
