harmless:
  - why: The pauses still stay within 15 s, and the calls below 30 a minute.
    mutants:
      - 'services/charging.py <module> | FIRST_PAUSE = 1 | 2 instead of 1'
      - 'services/charging.py settle | await asyncio.sleep(random.uniform(pause / 2, pause)) | 3 instead of 2'
      - 'services/charging.py settle | pause = min(2 * pause, LONGEST_PAUSE) | 3 instead of 2'
  - why: It matters only for a graceful stop, about which this milestone promises nothing. Reserved orders resume at
      the next start.
    mutants:
      - 'services/charging.py settle | except Exception as error: | also catches a cancellation'
      - 'services/sales.py lifespan | task.cancel() | left out'
  - why: The contract allows a 504 wherever it allows a 503.
    mutants:
      - 'services/orders.py forward | except TimeoutError: | catches every error'
  - why: Apart from the deadline, this call raises only transport errors.
    mutants:
      - 'services/orders.py forward | except httpx2.HTTPError: | catches every error'
      - 'services/orders.py forward | except httpx2.HTTPError: | catches only TransportError'
  - why: The tasks do not run until the lifespan waits, and by then the client is open.
    mutants:
      - 'services/sales.py lifespan | for order in ledger.search(Order.status == "reserved"): | before the with block'
  - why: sales sets no cookie, so the empty jar is a precaution. A test of milestone 6 covers it.
    mutants:
      - 'services/orders.py <module> | sales = httpx2.AsyncClient(base_url=os.environ["SALES_URL"], cookies=no_cookies) | without cookies'
  - why: The session flushes by itself before the query, so the order is still inserted first.
    mutants:
      - 'services/ledger.py store | session.flush() | left out'
      - 'services/ledger.py store | if session.exec(taken).one() > sale.seats: | moved up by one statement'
