import type { InvocationKind } from '../../../contract/functions.ts'
import type { Ns } from '../../../lib/time.ts'
import type { Explained } from '../../explain-once.ts'
import type { Calls } from '../../http/call.ts'
import type { Requests } from '../../http/serve.ts'
import type { Bucket } from './token-bucket.ts'
import type { Host } from './environments.ts'
import type { Fleet, Limits } from './fleet.ts'
import type { RetryState } from './retries.ts'

/**
 * A request for the function. `fd`: the connection on which its caller waits; null if nobody does. `url`: it came to
 * the function's URL.
 */
export interface Invocation {
  id: string
  how: InvocationKind
  body: Uint8Array
  headers: [name: string, value: string][]
  version: string
  fd: number | null
  url?: { origin: string }
  /** Its caller has asked for the end of the log. */
  wantsLog?: true
}

/**
 * An event in the function's own queue. `tries`: all of them, with those that found no environment. `last`: what came
 * of the last one that did.
 */
export interface QueuedEvent extends RetryState {
  invocation: Invocation
  tries: number
  last?: Result
}

/** Something on its way to a queue, a topic or another function. */
export interface Delivery {
  id: string
  to: string
}

/** What a function made of a request. `error`: its type, such as Sandbox.Timedout; `body` is the error as JSON then. */
export interface Result {
  body: Uint8Array
  error?: string
  /** The end of the log, if the caller wants it. */
  log?: string
}

/**
 * An execution environment. `preparing`: its code is fetched; `late`: it starts again, because 10 s were not enough.
 * `since`: when its phase began, but for a start when that began. `timer`: when the phase has lasted too long.
 * `isProvisioned`: it belongs to the provisioned concurrency.
 */
export interface Environment {
  name: string
  number: number
  phase: 'preparing' | 'starting' | 'late' | 'busy' | 'idle'
  since: Ns
  timer?: number
  isProvisioned: boolean
  /** What it starts for or works on. */
  invocation?: Invocation
  /** How long it took to start, until its first request has ended. */
  initMs?: number
}

/** The whole state of a function's platform as plain data. */
export interface State extends Host, Explained {
  /** The function's names in requests, of which the first is its own. */
  names: string[]
  /** The address of AWS's other services, for destinations. */
  aws: string
  limits: Limits
  fleet: Fleet
  /** The learner knows that the lab's own limit throttles it. */
  isCapped: boolean
  /** Of requests whose callers wait. */
  rate: Bucket
  /** By name. */
  environments: Map<string, Environment>
  /**
   * Events that nobody has tried yet, in their order, and those that are being worked on or wait for a retry.
   * `isBlocked`: none was free for the last one.
   */
  events: { unread: Map<string, QueuedEvent>; taken: Map<string, QueuedEvent>; isBlocked: boolean }
  requests: Requests
  calls: Calls<Delivery>
}

/** What survives a restart: the events. */
export type Disk = QueuedEvent[]
