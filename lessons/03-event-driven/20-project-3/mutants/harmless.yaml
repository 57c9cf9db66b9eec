harmless:
  - why: The event and the email still come well within their time limits.
    mutants:
      - 'services/delivery.py main | mail = httpx2.AsyncClient(base_url=os.environ["MAIL_URL"], timeout=3) | 4 instead of 3'
      - 'services/delivery.py main | mail = httpx2.AsyncClient(base_url=os.environ["MAIL_URL"], timeout=3) | without timeout'
      - 'services/delivery.py deliver | await asyncio.sleep(2) | 3 instead of 2'
      - 'services/relay.py run | await asyncio.sleep(2) | 3 instead of 2'
      - 'services/relay.py run | await asyncio.sleep(2) | moved up by one statement'
      - 'services/relay.py run | await asyncio.sleep(1) | 2 instead of 1'
      - 'services/relay.py run | await asyncio.sleep(1) | moved up by one statement'
  - why: The call raises no other error.
    mutants:
      - 'services/delivery.py deliver | except httpx2.HTTPError as error: | catches every error'
  - why: Only a log line is lost. The email is still retried after a pause.
    mutants:
      - 'services/delivery.py deliver | log.warning("email for %s failed: %r", event["order"], error) | does nothing about the error'
  - why: It matters only for a graceful stop, about which this milestone promises nothing.
    mutants:
      - 'services/delivery.py deliver | except httpx2.HTTPError as error: | also catches a cancellation'
      - 'services/relay.py run | except Exception as error: | also catches a cancellation'
      - 'services/sales.py lifespan | relaying.cancel() | left out'
      - 'services/sales.py lifespan | relaying.cancel() | after the with block'
  - why: The given broker has no replicas, so its own confirmation is all there is.
    mutants:
      - 'services/relay.py run | bootstrap_servers=os.environ["KAFKA"], acks="all" | without acks'
  - why: The next round has a new producer, which publishes every waiting event. The text does not ask to close the old
      one.
    mutants:
      - 'services/relay.py run | finally: | cleans up only after a success'
      - 'services/relay.py run | await producer.stop() | not awaited'
      - 'services/relay.py run | await producer.stop() | left out'
  - why: The text asks the relay to retry, and does not limit how often it connects to Kafka or queries the outbox.
    mutants:
      - 'services/relay.py run | await asyncio.sleep(2) | not awaited'
      - 'services/relay.py run | await asyncio.sleep(2) | left out'
      - 'services/relay.py run | await asyncio.sleep(1) | not awaited'
      - 'services/relay.py run | await asyncio.sleep(1) | left out'
  - why: The relay does not use the client for payments.
    mutants:
      - 'services/sales.py lifespan | relaying = asyncio.create_task(relay.run()) | before the with block'
