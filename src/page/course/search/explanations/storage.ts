import type { Explanation } from './explanation.ts'

/** Messages of SQLModel, SQLAlchemy and aiokafka. */
export const STORAGE: Explanation[] = [
  {
    title: 'IntegrityError',
    phrases: ['IntegrityError', 'constraint failed', 'violates … constraint', 'UniqueViolation'],
    meaning:
      'The database rejected a row that violates a constraint: a duplicate key, a missing value or an unknown foreign key.',
    cause:
      'A retry or a redelivered message inserted the same row again, or two requests both checked before either inserted.',
    fix: 'Keep the constraint. Catch `IntegrityError`, call `session.rollback()`, and then return the existing row or status 409.',
  },
  {
    title: 'No such table or column',
    phrases: [
      'no such table',
      'no such column',
      'has no column named',
      'relation … does not exist',
      'column … does not exist',
    ],
    meaning: 'A statement names a table or a column that the database does not have.',
    cause:
      '`create_all()` did not run, or ran before the model was imported. It never adds a column to an existing table.',
    fix: 'Declare the model with `table=True`, and then call `SQLModel.metadata.create_all(engine)` at start-up. Change an existing table with a migration.',
  },
  {
    title: 'An instance is not bound to a Session',
    phrases: ['DetachedInstanceError', 'not bound to a Session'],
    meaning: 'An attribute of a row had to be loaded from the database, but the row’s session had closed.',
    cause: '`commit()` expires every attribute, and the row was read after its `with Session(…)` block.',
    fix: 'Call `session.refresh(row)` after the commit, inside the block, or open the session with `expire_on_commit=False`.',
  },
  {
    title: 'The database is locked',
    phrases: ['database is locked', 'database locked'],
    meaning:
      'SQLite allows one writer at a time, and another connection held the lock for longer than this one would wait.',
    cause: 'A transaction stayed open during an `await` or a call to another service, or was never ended.',
    fix: 'Commit or roll back before you wait for anything, and open every session in a `with` block.',
  },
  {
    title: 'Kafka: unable to bootstrap',
    phrases: ['KafkaConnectionError', 'Unable to bootstrap', 'Unable connect to', 'NoBrokersAvailable'],
    meaning: 'The client could not reach any broker in `bootstrap_servers`.',
    cause: 'The address is `localhost`, Kafka is still starting, or the link to it is cut.',
    fix: 'Use the broker’s name from the Compose file, as in `kafka:9092`. Retry `start()`, or wait with `depends_on` and a health check.',
  },
  {
    title: 'Kafka: not supported type for a value or key',
    phrases: ['Not supported type for'],
    meaning: 'Kafka carries only bytes, and the producer was given something else.',
    cause: 'A dictionary, a model or a string was sent without being encoded.',
    fix: 'Send `json.dumps(event).encode()` and `key=str(id).encode()`, or give the producer a `value_serializer` and a `key_serializer`.',
  },
  {
    title: 'Kafka: CommitFailedError',
    phrases: ['CommitFailedError', 'Commit cannot be completed', 'UnknownMemberIdError', 'Heartbeat session expired'],
    meaning:
      'The group reassigned this consumer’s partitions before it committed, so its messages will be delivered again.',
    cause:
      'The consumer was silent for too long, because it blocked the event loop, took too long over a batch or lost its link.',
    fix: 'Avoid blocking calls, and fetch fewer messages at a time. Catch the error and carry on, with a handler that is safe to repeat.',
  },
  {
    title: 'Kafka: a topic or coordinator is not available yet',
    phrases: ['not found in cluster metadata', 'GroupCoordinatorNotAvailableError', 'UnknownTopicOrPartitionError'],
    meaning:
      'The broker does not yet have the topic, or a coordinator for the consumer group. The client retries by itself.',
    cause: 'A new broker creates both on first use, so a few of these lines at start-up are harmless.',
    fix: 'If the lines keep appearing, compare the topic’s name in the producer and the consumer, and create it if the broker does not do so automatically.',
  },
]
