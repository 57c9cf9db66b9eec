title: Orders survives slow payments
description: >-
  Payments was slow for an hour in May, and so were we. Has that
  been fixed?

steady-state-hypothesis:
  title: Orders responds within a second
  probes:
    - type: probe
      name: order-in-time
      tolerance: [200, 500, 503]
      provider:
        type: http
        url: http://orders:8001/orders/o-1
        timeout: 1

method:
  - type: action
    name: slow-payments
    provider:
      type: python
      module: faultline.actions
      func: arm_fault
      arguments:
        id: slow-payments
        type: latency
        latency: 3000
        from_: orders
        to: payments

rollbacks:
  - type: action
    name: fast-again
    provider:
      type: python
      module: faultline.actions
      func: clear_fault
      arguments:
        id: slow-payments

runtime:
  rollbacks:
    strategy: always
