harmless:
  - why: The table turns any other failure into `CarrierUnavailable`, and `Undeliverable` is raised outside the `try`.
    mutants:
      - 'orders/pigeon.py book | except ( | catches every error'
  - why: >-
      The other kinds of `HTTPError` need `raise_for_status`, a redirect or a compressed body, and none of these occurs.
    mutants:
      - 'orders/pigeon.py book | httpx2.HTTPError, | catches only TransportError'
  - why: Adding a known ID again changes nothing, and a 404 still skips the line.
    mutants:
      - 'orders/webhooks.py receive | handled.add(message_id) | after the if block'
