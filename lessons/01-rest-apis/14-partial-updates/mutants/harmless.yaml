harmless:
  - why: The block only builds a `NewProduct`, which raises nothing but `ValidationError`.
    mutants:
      - 'orders/products.py change_product | except ValidationError as error: | catches every error'
