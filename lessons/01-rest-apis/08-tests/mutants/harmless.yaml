harmless:
  - why: Seven teapots exceed the stock of five as six do, and another test tries exactly one too many.
    mutants:
      - 'orders/test_main.py test_refused_order | too_many = {"item": "teapot", "quantity": 6} | 7 instead of 6'
