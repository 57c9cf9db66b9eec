harmless:
  - why: >-
      The default pool fills only once 100 shadows hang. The tip on production names that starvation, and says that the
      checks do not require a remedy.
    mutants:
      - 'orders/main.py <module> | limits=httpx2.Limits(max_connections=None), | without limits'
      - 'orders/main.py <module> | limits=httpx2.Limits(max_connections=None), | without max_connections'
  - why: A shadow that fails for any reason is logged and not recorded, as the text asks.
    mutants:
      - 'orders/main.py ask_shadow | except httpx2.HTTPError as error: | catches every error'
