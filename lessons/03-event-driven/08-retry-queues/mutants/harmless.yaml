harmless:
  - why: All the queues are still declared before mailer starts consuming.
    mutants:
      - 'mailer/main.py lifespan | await channel.declare_queue("mails.retry", durable=True, arguments=BACK) | moved up by one statement'
      - 'mailer/main.py lifespan | mails = await channel.declare_queue( | moved up by one statement'
  - why: The lesson asks only for a 200, and says nothing about the body of the response.
    mutants:
      - 'mailer/main.py replay | replayed = 0 | 1 instead of 0'
      - 'mailer/main.py replay | replayed = 0 | shared by all calls'
      - 'mailer/main.py replay | replayed += 1 | 2 instead of 1'
      - 'mailer/main.py replay | replayed += 1 | after the for block'
      - 'mailer/main.py replay | replayed += 1 | moved up by one statement'
  - why: In aio-pika, `reject` does not requeue by default.
    mutants:
      - 'mailer/main.py handle | await message.reject(requeue=False) | without requeue'
  - why: Messages are rejected only from `mails`, and leave it for no other reason, so either test selects the same
      entry.
    mutants:
      - 'mailer/main.py attempt_of | if death["queue"] == "mails" and death["reason"] == "rejected" | or in the condition'
