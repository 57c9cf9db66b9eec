title: Test the status through its property
description: >-
  This replaces a bare number by one of HTTPX2's properties, and names the path.
verdict: >-
  `is_error` is true for every 4xx and 5xx. When stock fails, customers are now told that the shop
  does not sell the item, and nobody retries a 404.
bug:
  lines:
    - '+ if response.is_error:'
    - '- if response.status_code == 404:'
  proof:
    - inject: stock-has-errors
    - send: show-a-teapot
puzzle:
  id: no-teapots
  order: 2
  goal: Make the teapot shop deny that it sells teapots.
  story: >-
    To show a product, orders asks the stock service. If stock is in trouble, customers should hear
    that it is unavailable, and come back later. You can cause that trouble by injecting a fault.
  moves:
    Show a teapot: {send: show-a-teapot}
    Show an elephant: {send: show-an-elephant}
    Respond 3 s late: {inject: stock responds 3 s late}
    Refuse connections: {inject: stock refuses connections}
    Return 500: {inject: stock-has-errors}
    Crash and restart stock: {restart: stock}
  solution: [Return 500, Show a teapot]
  hints:
    - Which responses of stock count as `is_error`?
    - Let stock return 500, with no other fault active, and then ask for a teapot.
  from: '@app.get("/products/'
  line: 'if response.is_error:'
  explanation: >-
    `is_error` is true for every 4xx and 5xx, so "I am broken" is taken for "there is no such thing".
    Only a 404 from stock means that. Nobody retries a 404, and a search engine may drop the page.
