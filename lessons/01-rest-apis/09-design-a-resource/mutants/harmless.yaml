harmless:
  - why: The purchase price is at least 1, so a price below 1 still gets a 422, for selling at a loss.
    mutants:
      - 'orders/products.py ProductBase | price: int = Field(ge=1) | no ge limit'
