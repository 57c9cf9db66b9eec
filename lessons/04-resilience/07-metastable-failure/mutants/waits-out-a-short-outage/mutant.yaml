# A timeout as long as the last outage. The next outage is longer.
fails: [test_another_trigger]
hint: a longer one still starts the loop
