import type { FunctionSettings, Outcome } from '../../../contract/functions.ts'
import type { Ns } from '../../../lib/time.ts'
import type { Requests } from '../../http/serve.ts'
import type { ServerIo } from '../../server.ts'

/**
 * How a platform uses execution environments. Nothing is returned at once: what becomes of an environment is News,
 * which the server hands to `heard` in assign-requests.ts. An environment serves one request at a time.
 */
export interface Environments {
  /** How many the lab can run at a time, whatever the function's settings allow. */
  readonly most: number
  /** Starts one; `ready`, `failed` or `gone` follows. `isProvisioned`: it belongs to the provisioned concurrency. */
  start(io: ServerIo, host: Host, name: string, isProvisioned: boolean): void
  /** Gives a request to one that is ready; `answered`, `failed` or `gone` follows. */
  invoke(io: ServerIo, host: Host, name: string, work: Work): void
  /** Ends one, whatever it does. No news follows. */
  end(io: ServerIo, host: Host, name: string): void
}

/** What a platform's environments need of its state. */
export interface Host {
  /** The name of the function's service. */
  readonly name: string
  readonly settings: FunctionSettings
  readonly arn: string
  /** Timers of modelled environments, by their names. */
  timers: Map<string, number>
  /** The others by their names, and what they have sent over the runtime API. */
  runtimes: Map<string, Runtime>
  api: Requests
}

/**
 * An environment with a program. `next`: the connection on which it waits for a request. `work`: the request that it
 * has, or that waits for it.
 */
interface Runtime {
  next: number | null
  work: Work | null
  isReady: boolean
}

/**
 * A request for a function. `deadline`: when its time is up, by the server's own clock. `headers`: those of the runtime
 * API that come from the caller.
 */
interface Work {
  id: string
  body: Uint8Array
  deadline: Ns
  headers: [name: string, value: string][]
}

/**
 * What has become of an environment, or of the request that it worked on. `usedMb`: the most memory that it has used so
 * far.
 */
export type EnvironmentUpdate = { environment: string } &
  /** It has started, and waits for a request. */
  (
    | { kind: 'ready' }
    | { kind: 'answered'; body: Uint8Array; usedMb?: number }
    /**
     * The handler raised an error, or the program could not start. `body` is the error as JSON, as the caller gets it.
     * The environment lives on after an error of the handler.
     */
    | { kind: 'failed'; type: string; message: string; body: Uint8Array; usedMb?: number }
    /** Its process has ended by itself. `detail`: how, as in "Runtime exited with error: exit status 1". */
    | { kind: 'gone'; outcome: Extract<Outcome, 'exit' | 'memory'>; detail: string }
  )
