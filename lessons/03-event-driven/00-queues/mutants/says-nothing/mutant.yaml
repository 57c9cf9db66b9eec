# Catches the error, and tells nobody.
fails: [test_bad_address]
hint: Print the exception that you catch.
