title: Keep the count in a small class
description: >-
  The number of requests in flight moves into a class, which removes the `global`.
verdict: >-
  Without `finally`, a request that raises an exception never gives its slot back. Ten failed
  queries later, recommendations are refused for ever, although the service is idle.
bug:
  lines:
    - '- finally:'
    - '- in_flight -= 1'
    - '+ Load.in_flight -= 1'
    - '- yield'
    - '+ yield'
  proof:
    - send: GET http://orders:8001/products/samovar/similar
      times: 10
    - send: show-similar-products
puzzle:
  id: too-busy
  order: 4
  goal: Make it too busy to work, with nothing to do.
  story: >-
    To protect its database, this service refuses recommendations while ten requests are in flight.
    Once a rush is over, it should recover at once. The database's record of the samovar is damaged.
  moves:
    Ask about cups: {send: show-similar-products}
    Thirty ask about cups at once: {send: show-similar-products, times: 30}
    Five ask about the samovar: {send: GET http://orders:8001/products/samovar/similar, times: 5}
    Pay for a teapot: {send: pay-for-a-teapot}
    Wait 30 s: {wait: 30}
  solution: [Five ask about the samovar, Five ask about the samovar]
  hints:
    - Every request adds 1 to `in_flight`. Does every request take it away again?
    - A query for the samovar raises an exception. Cause ten of those.
  from: MAX_FOR_PAYMENTS =
  line: yield
  explanation: >-
    An exception leaves the function at `yield`, so the next line never runs, and the slot is never
    given back. After ten failed queries the service is full for ever. It needs `try` and `finally`.
