title: Handle a failed email where it is sent
description: >-
  The worker's loop no longer needs to know about HTTP.
verdict: >-
  `confirm` handles an error response, but not a refused connection or a timeout. One such exception
  ends the worker without a word, and no email is ever sent again.
bug:
  lines:
    - '- except httpx2.HTTPError as error:'
    - '+ if response.is_error:'
    - '- await confirm(order)'
    - '+ await confirm(order)'
  proof:
    - inject: post refuses connections
    - send: order-a-teapot
    - wait: 1
    - clear: faults
    - send: order-a-teapot
    - wait: 2
    - send: all-emails
puzzle:
  id: silent-worker
  order: 5
  goal: Stop its emails for good.
  story: >-
    Orders confirms each order by email, through a queue and the post service. Losing an email while
    post is in trouble is acceptable. Make it send no more, even after every fault is cleared.
  moves:
    Order a teapot: {send: order-a-teapot}
    Order with a bad address: {send: order-with-a-bad-address}
    Sixty orders at once: {send: sixty-orders-at-once}
    List the emails: {send: all-emails}
    Return 503: {inject: post returns 503}
    Respond 3 s late: {inject: post responds 3 s late}
    Refuse connections: {inject: post refuses connections}
    Wait 5 s: {wait: 5}
  solution: [Refuse connections, Order a teapot]
  hints:
    - A single task runs `work`. What would end its loop?
    - '`confirm` copes with an error response. Place an order when there is no response at all.'
  from: '@app.post("/orders"'
  line: await confirm(order)
  explanation: >-
    `confirm` handles an error response, but a refused connection raises an exception. That ends the
    only worker without a word, while the service goes on taking orders and reports itself healthy.
