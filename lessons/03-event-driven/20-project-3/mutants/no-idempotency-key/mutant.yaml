fails: [test_sends_tickets, test_kafka_outage, test_mail_trouble, test_promises]
hint: depends only on the order
