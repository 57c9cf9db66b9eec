harmless:
  - why: The query reads one more order, which `page_of` cuts off. The page and its link are the same.
    mutants:
      - 'orders/main.py list_orders | query = select(Order).order_by(col(Order.id).desc()).limit(limit + 1) | 2 instead of 1'
