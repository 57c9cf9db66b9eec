fails: [test_sends_tickets]
hint: more than six tickets
