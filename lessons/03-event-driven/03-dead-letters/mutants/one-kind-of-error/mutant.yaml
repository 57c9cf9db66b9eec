# Retries after an error response; a refused connection leaves the message in mailer for good.
fails:
  - test_gets_over_it
  - test_gives_up
hint: no HTTPStatusError
