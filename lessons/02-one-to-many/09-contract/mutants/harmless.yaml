harmless:
  - why: stock has fewer than a million teapots, so any larger number is sold out too.
    mutants:
      - 'stock/test_for_orders.py test_sold_out | wanted = {"item": "teapot", "pieces": 1_000_000} | 10000000 instead of 1000000'
