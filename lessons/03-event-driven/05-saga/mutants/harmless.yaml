harmless:
  - why: The task first waits for the database, and the client is open by then.
    mutants:
      - 'orders/main.py lifespan | resuming = asyncio.create_task(resume()) | before the with block'
  - why: The process ends right afterwards, and unfinished sagas are resumed at the next start.
    mutants:
      - 'orders/main.py lifespan | resuming.cancel() | left out'
      - 'orders/main.py lifespan | resuming.cancel() | after the with block'
  - why: A repeated PUT may then run the saga again, which the lesson allows, even if it races with the first.
    mutants:
      - 'orders/main.py run_saga | if stored := await asyncio.to_thread(find, order.id): | before the with block'
      - 'orders/main.py run_saga | await finish(order) | after the with block'
      - 'orders/main.py find | return session.get(Order, order_id) | returns nothing'
  - why: This only saves an unchanged state once more.
    mutants:
      - 'orders/main.py finish | await save(order) | after the if block'
      - 'orders/main.py finish | await save(order) | after the if block (2)'
  - why: The state is still saved, and the response still sent, only after the compensations.
    mutants:
      - 'orders/main.py finish | order.state = "cancelled" | moved up by one statement'
