title: Use a UUID as the idempotency key
description: >-
  The bank's documentation recommends UUIDs as keys, and they need no escaping.
verdict: >-
  `charge` runs again for each attempt, and draws a new key each time. When the bank's response is
  lost, the retry charges the card a second time.
bug:
  lines:
    - '- headers={"Idempotency-Key": escaped(order.id)},'
    - '+ return {"Idempotency-Key": key}'
    - '+ key = str(uuid4())'
    - '+ headers=bank_headers(),'
  proof:
    - inject: lose-the-responses-of-the-bank
    - send: place-o-1
    - wait: 5
    - clear: faults
    - wait: 20
    - send: all-charges
puzzle:
  id: charge-twice
  order: 6
  featured: true
  goal: Make it charge twice.
  story: >-
    Orders stores an order, and then charges the card in the background. It waits 3 s for the bank,
    and retries until it succeeds. The bank takes 0.8 s, and ignores a charge whose
    `Idempotency-Key` it has seen before.
  moves:
    Place order o-1: {send: place-o-1}
    Show order o-1: {send: show-o-1}
    Crash and restart orders: {restart: orders}
    List the charges: {send: all-charges}
    Refuse connections: {inject: bank refuses connections}
    Return 503: {inject: bank returns 503}
    Lose the responses: {inject: lose-the-responses-of-the-bank}
    Wait 5 s: {wait: 5}
  solution: [Lose the responses, Place order o-1, Wait 5 s]
  hints:
    - Orders retries when it thinks that a charge has failed. Can it be wrong about that?
    - Let the bank take the money without orders hearing of it. Then give orders time to retry.
  from: async def finish(
  until: async def ship(
  line: key = str(uuid4())
  explanation: >-
    Each attempt draws a new key, so the bank takes a retry for a new charge. Without a response,
    orders cannot know whether the money has moved. The key must come from the order, such as its ID.
