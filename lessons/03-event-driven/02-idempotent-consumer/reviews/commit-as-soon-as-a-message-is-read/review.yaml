title: Commit as soon as a message is read
description: >-
  Committing first keeps the consumer's lag low while prices is slow.
verdict: >-
  If billing crashes after the commit and before the write, Kafka does not deliver the message
  again, and the order is never billed. Recognising duplicates does not help against loss.
bug:
  lines:
    - '- await bill_with_retry(prices, json.loads(message.value))'
    - '+ await bill_with_retry(prices, event)'
  proof:
    - wait: 5
    - inject: slow-prices
    - send: order-a-teapot
    - wait: 1
    - restart: billing
    - clear: faults
    - wait: 20
    - send: what-the-customer-owes
puzzle:
  id: free-teapot
  order: 9
  goal: Get a teapot for free.
  story: >-
    Orders publishes each order to Kafka. Billing reads it, asks for the price, and adds 45 to your
    account. After a crash, Kafka delivers again whatever billing has not committed.
  moves:
    Order a teapot: {send: order-a-teapot}
    Crash and restart orders: {restart: orders}
    See what you owe: {send: what-the-customer-owes}
    Crash and restart billing: {restart: billing}
    Respond 3 s late: {inject: slow-prices}
    Return 503: {inject: prices-fail}
    Wait 1 s: {wait: 1}
    Wait 10 s: {wait: 10}
  solution: [Return 503, Order a teapot, Wait 10 s, Crash and restart billing]
  hints:
    - A commit tells Kafka that a message is done. Is it done at that point?
    - Hold billing up with a fault in prices. Order, wait until billing has read the order, and then crash it.
  from: async def read(
  until: def store(
  line: await consumer.commit()
  explanation: >-
    Billing commits a message before it has done the work. After a crash in between, Kafka does not
    deliver it again, and the order is never billed. Commit last, and recognise duplicates instead.
