harmless:
  - why: The table turns any other failure into `CarrierUnavailable`, and `Undeliverable` is raised outside the `try`.
    mutants:
      - 'orders/pigeon.py book | except ( | catches every error'
  - why: >-
      The other kinds of `HTTPError` need `raise_for_status`, a redirect or a compressed body, and none of these occurs.
    mutants:
      - 'orders/pigeon.py book | httpx2.HTTPError, | catches only TransportError'
  - why: The status becomes 200. Any 2xx acknowledges an event, and the invariants ask for no more.
    mutants:
      - 'orders/webhooks.py receive | @router.post("/webhooks/pigeon", status_code=204) | without status_code'
  - why: Adding a known ID again changes nothing, and a 404 still skips the line.
    mutants:
      - 'orders/webhooks.py receive | handled.add(message_id) | after the if block'
