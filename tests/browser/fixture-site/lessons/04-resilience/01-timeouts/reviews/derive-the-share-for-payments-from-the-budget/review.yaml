title: Derive the share for payments from the budget
description: >-
  The two constants could drift apart. One is now computed from the other.
verdict: >-
  The margin has to be subtracted. Orders now waits 1.2 s for payments, so its fallback comes after
  its own callers have given up.
bug:
  lines:
    - '+ PAYMENTS_BUDGET = BUDGET + MARGIN'
  proof:
    - inject: slow-payments
    - send: show-an-order
