import type { Finding } from './swarm.ts'

/** What holds for any system (SPEC E30), as reports word it. */
export const GENERAL_RULES = new Map<Finding['rule'], string>([
  ['lost-write', 'An acknowledged write is not lost'],
  ['lost-task', 'An accepted task is finished, even if its worker is killed'],
  ['twice', 'Nothing takes effect twice'],
  ['client-error', 'An outage is not reported as the client’s error'],
  ['no-timeout', 'Every HTTP call has a timeout'],
  ['blocked', 'No handler blocks the event loop'],
  ['recovery', 'The system recovers once a fault is cleared'],
  ['race', 'Concurrent requests give the same results as sequential ones'],
  ['exception', 'No exception goes unhandled while everything is healthy'],
])
