# After a long outage, the relay sleeps on for minutes.
fails: [test_kafka_outage]
hint: "keeps growing"
