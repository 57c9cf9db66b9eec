title: Extract the reservation of stock
description: >-
  Reserving stock gets a function of its own, which cancellations will need too.
verdict: >-
  The stock is reduced before it is checked, and raising an exception undoes nothing. One refused
  order leaves the stock negative, so every later order fails as well.
bug:
  lines:
    - '+ STOCK[item] = left - quantity'
    - '+ if STOCK[item] < 0:'
  proof:
    - send: order-fifty-teapots
    - send: POST http://orders:8001/orders
      json: {item: teapot}
puzzle:
  id: sold-out
  order: 1
  goal: Make it refuse to sell a teapot that it has.
  story: >-
    A small shop has five teapots on its shelf. Its orders service refuses any order that it cannot
    fill. Get it to refuse one that it could.
  moves:
    Order one teapot: {send: POST http://orders:8001/orders, json: {item: teapot, quantity: 1}}
    Order minus one teapot: {send: POST http://orders:8001/orders, json: {item: teapot, quantity: -1}}
    Order fifty teapots: {send: order-fifty-teapots}
    Order an elephant: {send: order-an-elephant}
    List the orders: {send: GET http://orders:8001/orders}
  solution: [Order fifty teapots, Order one teapot]
  hints:
    - A refused order should change nothing. Does it?
    - Order far too many teapots, and then just one.
  from: def reserve(
  line: STOCK[item] = left - quantity
  explanation: >-
    The stock is reduced before it is checked, and raising an exception undoes nothing. One refused
    order leaves the stock negative, so every later order fails too. Check first, and then change.
