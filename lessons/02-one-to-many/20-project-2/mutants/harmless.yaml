harmless:
  - why: After any other error, the order stays reserved as well.
    mutants:
      - 'services/charging.py attempt | except httpx2.HTTPError as error: | catches every error'
  - why: The status is stored. The response may say `reserved`, as it does if the card is charged afterwards.
    mutants:
      - 'services/ledger.py update | order.sqlmodel_update(changes) | left out'
  - why: api still waits longer than sales does for the provider. A deadline is required only from milestone 4.
    mutants:
      - 'services/orders.py <module> | base_url=os.environ["SALES_URL"], cookies=no_cookies, timeout=10 | no timeout'
      - 'services/orders.py <module> | base_url=os.environ["SALES_URL"], cookies=no_cookies, timeout=10 | 100 instead of 10'
      - 'services/orders.py <module> | base_url=os.environ["SALES_URL"], cookies=no_cookies, timeout=10 | without timeout'
  - why: This call raises only transport errors.
    mutants:
      - 'services/orders.py forward | except httpx2.HTTPError: | catches every error'
      - 'services/orders.py forward | except httpx2.HTTPError: | catches only TransportError'
  - why: The contract allows 502, 503 and 504 alike.
    mutants:
      - 'services/orders.py forward | raise HTTPException(503, "orders are unavailable") from None | 504 instead of 503'
      - 'services/orders.py forward | raise HTTPException(502, "orders are unavailable") | 503 instead of 502'
  - why: The text lets api return the status and body of a selling side that responds.
    mutants:
      - 'services/orders.py forward | if response.is_server_error: | does not refuse'
  - why: The endpoint returns a Response, which has its own status.
    mutants:
      - 'services/orders.py place | @router.post("/orders", status_code=201) | 202 instead of 201'
      - 'services/orders.py place | @router.post("/orders", status_code=201) | without status_code'
  - why: sales sets no cookie, so the empty jar is a precaution. A test of milestone 6 covers it.
    mutants:
      - 'services/orders.py <module> | no_cookies = CookieJar(DefaultCookiePolicy(allowed_domains=[])) | without allowed_domains'
      - 'services/orders.py <module> | base_url=os.environ["SALES_URL"], cookies=no_cookies, timeout=10 | without cookies'
