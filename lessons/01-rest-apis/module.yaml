title: REST APIs with FastAPI
topics: [Errors, Idempotency, Pagination, Tokens, Versioning, pytest]
opening: |
  A small shop sells teapots, cups and kettles. Its service **orders** takes the orders of the customers, and you are
  about to take over its code.

  In this part, you build the API of one service with FastAPI. At first, all that matters is the right answer. Then more
  and more people depend on it: an app that sends an order twice, customers who must not see each other's orders, phones
  that never update. In the end, you write the tests that would have caught the shop's most expensive bug.

  You need to know some Python: functions, dictionaries, classes. You do not need to know anything about web services.
