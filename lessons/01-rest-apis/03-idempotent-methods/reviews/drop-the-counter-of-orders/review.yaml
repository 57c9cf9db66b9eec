title: Drop the counter of orders
description: >-
  The dictionary already knows how many orders there are, so the counter and its import can go.
verdict: >-
  Orders can be cancelled, so the length can fall. After one cancellation, the next order gets the
  ID of an existing one, and overwrites it.
bug:
  lines:
    - '+ order_id = f"o-{len(ORDERS) + 1}"'
    - '- return save(f"o-{next(NUMBERS)}", new)'
  proof:
    - send: cancel-order-o-1
    - send: order-ten-kettles
puzzle:
  id: vanishing-order
  order: 3
  goal: Make an order vanish that nobody cancelled.
  story: >-
    The shop holds two orders: o-1 for a teapot, and o-2 for four cups. Customers can place orders
    and cancel them. No order should ever disappear in any other way.
  moves:
    List the orders: {send: list-the-orders}
    Order a kettle: {send: POST http://orders:8001/orders, json: {item: kettle}}
    Cancel o-1: {send: cancel-order-o-1}
    Cancel o-2: {send: DELETE http://orders:8001/orders/o-2}
    Cancel o-3: {send: DELETE http://orders:8001/orders/o-3}
  solution: [Cancel o-1, Order a kettle]
  hints:
    - How does a new order get its ID? Can that ID be in use?
    - Cancel an order that is not the newest, and then place one.
  from: '@app.post("/orders"'
  line: order_id = f"o-{len(ORDERS) + 1}"
  explanation: >-
    The ID comes from the number of orders, and a cancellation makes that number fall. The next order
    then gets the ID of an existing one, and overwrites it. A counter must never go back.
