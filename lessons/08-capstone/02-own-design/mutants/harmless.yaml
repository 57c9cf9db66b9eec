harmless:
  - why: The brief leaves the pauses open, provided that they stay below five minutes and 20 calls a minute.
    mutants:
      - 'orders/main.py <module> | FIRST_PAUSE = 1.0 | 10.0 instead of 1.0'
      - 'orders/main.py <module> | LONGEST_PAUSE = 20.0 | 200.0 instead of 20.0'
      - 'orders/main.py finish | await asyncio.sleep(random.uniform(pause / 2, pause)) | 3 instead of 2'
      - 'orders/main.py finish | pause = min(2 * pause, LONGEST_PAUSE) | 3 instead of 2'
  - why: Any timeout will do that gives the bank its 0.8 s. The client's default is 5 s.
    mutants:
      - 'orders/main.py <module> | client = httpx2.AsyncClient(timeout=3) | 4 instead of 3'
      - 'orders/main.py <module> | client = httpx2.AsyncClient(timeout=3) | without timeout'
  - why: The client opens on first use, and its connections close when the process ends.
    mutants:
      - 'orders/main.py lifespan | async with client: | client not entered'
  - why: The tasks first run at the next suspension, when the client has been entered.
    mutants:
      - 'orders/main.py lifespan | for order in await asyncio.to_thread(find_unfinished): | before the with block'
  - why: Tasks are cancelled only at shutdown. They end with the process, and the next one resumes their orders.
    mutants:
      - 'orders/main.py lifespan | task.cancel() | left out'
      - 'orders/main.py finish | except (httpx2.HTTPError, SQLAlchemyError) as error: | also catches a cancellation'
  - why: A waiting task is always referenced by a timer or a thread's future, so it is not collected.
    mutants:
      - 'orders/main.py start | tasks.add(task) | left out'
  - why: Finished tasks stay in memory, which the brief does not limit and no caller can see.
    mutants:
      - 'orders/main.py start | task.add_done_callback(tasks.discard) | left out'
  - why: Retrying after any error is what the brief asks for.
    mutants:
      - 'orders/main.py finish | except (httpx2.HTTPError, SQLAlchemyError) as error: | catches every error'
  - why: The first attempt starts at most 1 s later, so the parcel still leaves within five seconds.
    mutants:
      - 'orders/main.py finish | await asyncio.sleep(random.uniform(pause / 2, pause)) | moved up by one statement'
  - why: The argument affects only slashes, and the route matches no ID that contains one.
    mutants:
      - 'orders/main.py escaped | return quote(order_id, safe="") | without safe'
  - why: No caller can tell. It changes only what a failed statement writes to the log.
    mutants:
      - 'orders/main.py <module> | engine = create_engine("sqlite:////data/orders.db", hide_parameters=True) | without hide_parameters'
