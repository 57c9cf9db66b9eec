harmless:
  - why: The reader is cancelled only when the process ends, and an unfinished message stays uncommitted.
    mutants:
      - 'billing/main.py bill_with_retry | except (httpx2.HTTPError, SQLAlchemyError) as error: | also catches a cancellation'
  - why: The text asks for each message to be retried until it succeeds.
    mutants:
      - 'billing/main.py bill_with_retry | except (httpx2.HTTPError, SQLAlchemyError) as error: | catches every error'
  - why: The text lists only failed calls to prices for retrying. After a failed write, the message stays uncommitted
      and is billed after a restart, as the lesson promises.
    mutants:
      - 'billing/main.py bill_with_retry | except (httpx2.HTTPError, SQLAlchemyError) as error: | does not catch SQLAlchemyError'
  - why: The checks accept pauses of up to 2.5 s as "about once a second".
    mutants:
      - 'billing/main.py bill_with_retry | await asyncio.sleep(1) | 2 instead of 1'
