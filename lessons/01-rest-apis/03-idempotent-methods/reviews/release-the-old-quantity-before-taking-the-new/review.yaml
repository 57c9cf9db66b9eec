title: Release the old quantity before taking the new
description: >-
  `put_order` no longer needs to compute a difference: it gives back what the order held, and takes
  what it asks for.
verdict: >-
  If the second `take` raises a 409, the old quantity has already gone back into stock, although the
  order still holds it. Each refused change creates stock that does not exist.
bug:
  lines:
    - '+ take(old["item"], -old["quantity"])'
  proof:
    - send: PUT http://orders:8001/orders/o-1
      json: {item: teapot, quantity: 50}
    - send: see-the-stock
puzzle:
  id: thin-air
  order: 7
  goal: Make it sell more teapots than exist.
  story: >-
    There are six teapots in the world. Order o-1 holds one, and five are in stock. Customers may
    change their orders. Get the shop to promise seven or more.
  moves:
    See the stock: {send: see-the-stock}
    List the orders: {send: list-the-orders}
    Order a teapot: {send: POST http://orders:8001/orders, json: {item: teapot}}
    Change o-1 to 1 teapot: {send: PUT http://orders:8001/orders/o-1, json: {item: teapot, quantity: 1}}
    Change o-1 to 6 teapots: {send: PUT http://orders:8001/orders/o-1, json: {item: teapot, quantity: 6}}
    Change o-1 to 50 teapots: {send: PUT http://orders:8001/orders/o-1, json: {item: teapot, quantity: 50}}
    Cancel o-1: {send: cancel-order-o-1}
  solution: [Change o-1 to 6 teapots, Change o-1 to 50 teapots, Order a teapot]
  hints:
    - Look at the stock before and after a change that the shop refuses.
    - Put all six into o-1, ask for fifty instead, and then order another.
  from: '@app.post("/orders"'
  until: def save(
  line: take(old["item"], -old["quantity"])
  explanation: >-
    A change has two steps: give back the old quantity, and take the new one. If the second is
    refused, the first has still happened, and the order keeps its teapots. Take only the difference.
