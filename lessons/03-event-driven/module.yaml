title: Event-driven architecture
topics: [Kafka, RabbitMQ, Dead letters, Outbox, Sagas]
opening: |
  So far, services have asked each other, and waited for the answer. But a customer who orders a teapot should not have
  to wait until the parcel is packed and the mail is sent.

  In this part, **orders** only says what has happened, and the others react when they are ready. Messages wait in a
  *broker*, Kafka or RabbitMQ, until somebody takes them. This makes the shop quicker and sturdier, and brings new
  questions. What if a message comes twice, too early, or never? You will crash your services at the worst moments,
  until no order gets lost.
