fails: [test_provider_fails]
hint: may have moved the money
