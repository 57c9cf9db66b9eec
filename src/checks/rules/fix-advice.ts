import type { Finding } from '../../contract/swarm.ts'

const LESSONS = {
  errors: { id: '01-rest-apis/02-errors', title: 'Validation and errors' },
  postgres: { id: '01-rest-apis/10-postgresql', title: 'Store it in PostgreSQL' },
  locks: { id: '01-rest-apis/15-locks-and-queries', title: 'Lock rows' },
  client: { id: '02-one-to-many/01-http-client', title: 'Call another service' },
  loop: { id: '02-one-to-many/05-blocking-the-loop', title: 'Do not block the loop' },
  database: { id: '02-one-to-many/06-database', title: 'A database per service' },
  queues: { id: '03-event-driven/00-queues', title: 'Work queues and back-pressure' },
  consumer: { id: '03-event-driven/02-idempotent-consumer', title: 'At least once: the idempotent consumer' },
  outbox: { id: '03-event-driven/04-outbox', title: 'The transactional outbox' },
  timeouts: { id: '04-resilience/01-timeouts', title: 'A timeout for every call' },
  retries: { id: '04-resilience/02-retries', title: 'Retry, with backoff and jitter' },
}

const fix = (lesson: keyof typeof LESSONS, advice: string) => ({ advice, lesson: LESSONS[lesson] })

/** What to do about each kind of finding, and the lesson that teaches it. */
export const FIX_ADVICE = {
  'client-error': fix('client', 'Respond with 502 or 503 when a dependency fails, so that clients know to retry.'),
  swallowed: fix('outbox', 'Report the failure to the client, or store the work and retry it until it succeeds.'),
  'late-commit': fix(
    'postgres',
    'Commit before you respond. FastAPI runs background tasks, and the code after a dependency’s yield, after the response.',
  ),
  'two-steps': fix(
    'outbox',
    'Make both changes in one transaction. If one is a message or a call, store it in an outbox, and send it from there.',
  ),
  'in-memory': fix('database', 'Store the data in a database, or in a file on a volume, before you respond.'),
  celery: fix(
    'queues',
    'Set task_acks_late and task_reject_on_worker_lost, and make sure that the task is safe to run twice.',
  ),
  rq: fix('queues', 'Enqueue the job with retry=Retry(...), and make sure that it is safe to run twice.'),
  'early-ack': fix('queues', 'Acknowledge a message only after the work is done.'),
  'unsafe-retry': fix('retries', 'Send the same idempotency key with each attempt, and let the receiver check it.'),
  redelivery: fix('consumer', 'Record the message’s id in the same transaction as its effect, and skip known ids.'),
  timeout: fix('timeouts', 'Give the call a timeout.'),
  blocking: fix('loop', 'Await an asynchronous client, or declare the handler with def so that it runs in a thread.'),
  'stale-pool': fix('locks', 'Test a pooled connection before you use it. In SQLAlchemy, set pool_pre_ping=True.'),
  reconnect: fix('retries', 'Reconnect when the connection is lost, with a pause between attempts.'),
  exit: fix('retries', 'Catch the error and reconnect, or give the service a restart policy.'),
  'clean-up': fix('outbox', 'After an error, roll back, release any lock, and keep background loops running.'),
  race: fix('locks', 'Make the check and the write atomic: use a lock, or a constraint whose error you handle.'),
  exception: fix('errors', 'Check for this case, and respond with a 4xx status that says what is wrong.'),
  error: fix('errors', 'Fix the line that fails. If the request is invalid, respond with a 4xx status instead.'),
  'failed-task': fix(
    'outbox',
    'Fix the line that fails. If the task reads a new row, send the task only after the commit.',
  ),
  outage: fix('client', 'This is not a bug in itself, but 503 would tell clients that a retry may help.'),
} satisfies Record<string, Pick<Finding, 'advice' | 'lesson'>>

export type FixAdviceId = keyof typeof FIX_ADVICE
