harmless:
  - why: These statements are independent, and all run before mailer starts consuming.
    mutants:
      - 'mailer/main.py lifespan | app.state.channel = channel = await connection.channel() | moved up by one statement'
      - 'mailer/main.py lifespan | await channel.declare_queue("mails.dead", durable=True) | moved up by one statement'
      - 'mailer/main.py lifespan | mails = await channel.declare_queue("mails", durable=True) | moved up by one statement'
  - why: The lesson requires no order or limit among emails, and each message is still settled on its own.
    mutants:
      - 'mailer/main.py lifespan | await channel.set_qos(prefetch_count=1) | not awaited'
      - 'mailer/main.py lifespan | await channel.set_qos(prefetch_count=1) | left out'
      - 'mailer/main.py lifespan | await channel.set_qos(prefetch_count=1) | 2 instead of 1'
      - 'mailer/main.py lifespan | await channel.set_qos(prefetch_count=1) | without prefetch_count'
  - why: Poison messages and permanent failures are caught first. Requeuing after anything else loses nothing.
    mutants:
      - 'mailer/main.py handle | except httpx2.HTTPError as error: | catches every error'
