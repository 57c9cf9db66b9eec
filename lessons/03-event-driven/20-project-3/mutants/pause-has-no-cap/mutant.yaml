fails: [test_mail_trouble]
hint: cap the pause
