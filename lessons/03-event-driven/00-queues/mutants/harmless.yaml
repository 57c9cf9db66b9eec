harmless:
  - why: The worker does not use the client until the first order arrives.
    mutants:
      - 'orders/main.py lifespan | working = asyncio.create_task(work()) | before the with block'
  - why: The queue has been drained, and the idle worker ends with the process.
    mutants:
      - 'orders/main.py lifespan | working.cancel() | left out'
      - 'orders/main.py lifespan | working.cancel() | after the with block'
  - why: Here put_nowait raises nothing but QueueFull.
    mutants:
      - 'orders/main.py place | except asyncio.QueueFull: | catches every error'
  - why: The worker is cancelled only once the queue is drained, when it is waiting outside the try block.
    mutants:
      - 'orders/main.py work | except httpx2.HTTPError as error: | also catches a cancellation'
  - why: The worker is meant to log any failure and move on.
    mutants:
      - 'orders/main.py work | except httpx2.HTTPError as error: | catches every error'
