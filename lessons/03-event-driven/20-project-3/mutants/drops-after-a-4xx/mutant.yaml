fails: [test_mail_trouble]
hint: Even a 4xx is temporary
