title: Take entries out of the outbox in one query
description: >-
  The relay read the entries and then deleted them one by one. `take_all` does both in one
  transaction.
verdict: >-
  Entries are now deleted before Kafka has confirmed them. If Kafka is unreachable and orders
  restarts, the events are gone, and the orders are never shipped.
bug:
  lines:
    - '+ for entry in await asyncio.to_thread(take_all):'
    - '+ def take_all() -> list[Outbox]:'
    - '- session.delete(entry)'
    - '+ session.delete(entry)'
    - '- await asyncio.to_thread(delete, entry)'
  proof:
    - inject: cut-the-link-to-kafka
    - send: place-o-1
    - wait: 2
    - restart: orders
    - clear: faults
    - restart: orders
    - wait: 10
    - send: all-parcels
puzzle:
  id: lost-parcel
  order: 10
  goal: Make it accept an order that never ships.
  story: >-
    Orders stores each order together with an event, in a table called the outbox. Every 0.1 s, a
    relay sends those events to Kafka, and shipping packs a parcel for each. No crash or outage
    should lose one.
  moves:
    Place order o-1: {send: place-o-1}
    List the orders: {send: all-orders}
    Crash and restart orders: {restart: orders}
    Cut the link from orders: {inject: cut-the-link-to-kafka}
    List the parcels: {send: all-parcels}
    Crash and restart shipping: {restart: shipping}
    Wait 1 s: {wait: 1}
  solution: [Cut the link from orders, Place order o-1, Wait 1 s, Crash and restart orders]
  hints:
    - Is there a time when an event is neither in the outbox nor in Kafka? Can you make it last?
    - Cut the link and place the order. Wait until the relay has taken the event, and then crash orders.
  from: def store(
  line: session.delete(entry)
  explanation: >-
    The relay deletes an event before Kafka has confirmed it, so for a while it exists only in
    memory. A crash at that time loses it. Send first and delete afterwards: a duplicate is harmless.
