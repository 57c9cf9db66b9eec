title: Use the client's own timeout
description: >-
  HTTPX2 has a timeout built in, so the block around the call and its import can go.
verdict: >-
  HTTPX2's timeout limits each read, not the whole call. A response that trickles in never trips it,
  and the caller waits far beyond the budget.
bug:
  lines:
    - '+ f"/payments/{order_id}", timeout=PAYMENTS_BUDGET'
    - '- async with asyncio.timeout(PAYMENTS_BUDGET):'
  proof:
    - send: slow-the-ledger-down
    - send: show-an-order
