harmless:
  - why: The client works without being entered, and its connections end with the process. The text allows this.
    mutants:
      - 'orders/main.py lifespan | async with stock: | stock not entered'
      - 'orders/main.py <module> | app = FastAPI(title="orders", lifespan=lifespan) | without lifespan'
  - why: The default leaves only slashes unencoded, and a path parameter cannot contain one.
    mutants:
      - 'orders/main.py show_product | response = await stock.get(f"/items/{quote(item, safe='''')}") | without safe'
  - why: The text accepts any 5xx for a 200 whose body has no number in `pieces`.
    mutants:
      - 'orders/main.py show_product | except httpx2.HTTPError, ValueError, KeyError, TypeError: | does not catch ValueError'
      - 'orders/main.py show_product | except httpx2.HTTPError, ValueError, KeyError, TypeError: | does not catch KeyError'
      - 'orders/main.py show_product | except httpx2.HTTPError, ValueError, KeyError, TypeError: | does not catch TypeError'
