import { fallibleCallSchema } from '../../contract/faults-process.ts'
import { isModelFact } from '../../contract/model-events.ts'
import type {
  Clock,
  ProcessInput,
  ProcessOutput,
  ProcessSpec,
  StepResult,
  TcpTimers,
  Work,
} from '../../contract/process.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import type { ProcessLimits } from '../../process/pyodide-process.ts'

/**
 * Calls from the kernel's thread to the guests' thread: one at a time, each with one reply. `image` and `left` are
 * numbers that identify objects kept in the guests' thread.
 */
export type GuestCall =
  /** `asks`: the process may send requests, each of which is a reply to the step that is running. */
  | { do: 'create'; process: number; spec: ProcessSpec; limits: ProcessLimits; asks: boolean }
  /** Answers a request: the step goes on. */
  | { do: 'answer'; process: number; text: string }
  | { do: 'step'; process: number; now: Ns; inputs: ProcessInput[]; clock: Clock | undefined }
  | { do: 'checkpoint' | 'restore' | 'takesBack'; process: number; image: number }
  | { do: 'leave'; process: number; left: number }
  | { do: 'kill'; process: number }

export interface GuestReply {
  result?: unknown
  error?: string
  ask?: string
}

type Kind = 'number' | 'string' | 'bytes'
/** Outputs that only simulated servers produce, which are never guests. */
type OfServers = 'bus' | 'database' | 'hit' | 'alert' | 'samples' | 'function' | 'environment' | 'print'
/**
 * The required fields of a guest's outputs. They are validated because a guest may have taken over its whole thread.
 */
const FIELDS: Record<Exclude<ProcessOutput['kind'], OfServers>, Record<string, Kind>> = {
  listen: { port: 'number' },
  unlisten: { port: 'number' },
  resolve: { id: 'number', name: 'string' },
  connect: { fd: 'number', host: 'string', port: 'number' },
  send: { fd: 'number', bytes: 'bytes' },
  shutdown: { fd: 'number' },
  close: { fd: 'number' },
  abort: { fd: 'number' },
  pause: { fd: 'number' },
  resume: { fd: 'number' },
  drain: { fd: 'number' },
  timers: { fd: 'number' },
  stdout: { text: 'string' },
  stderr: { text: 'string' },
  worked: {},
  observed: { text: 'string' },
  problem: { code: 'string', message: 'string' },
  blocked: { since: 'number', what: 'string' },
  recorded: { interpreter: 'number', note: 'string' },
  breakpoint: { file: 'string', line: 'number' },
  switched: { file: 'string', line: 'number', visit: 'number', other: 'string' },
  fallible: {},
  model: {},
  eval: { id: 'string', outcome: 'string', text: 'string' },
  checked: { code: 'number', output: 'string' },
  file: { path: 'string' },
  exit: { code: 'number', cause: 'string', detail: 'string' },
}

const isOf = (kind: Kind, value: unknown): boolean =>
  kind === 'bytes'
    ? value instanceof Uint8Array
    : kind === 'number'
      ? Number.isFinite(value)
      : typeof value === 'string'

/** Probes without a pause between them would keep virtual time from passing. */
function isTimers(timers: unknown): boolean {
  const { keepAlive, userTimeout, synRetries } = (timers ?? {}) as Partial<TcpTimers>
  const isAtLeast = (least: number, value: number | undefined): boolean =>
    Number.isSafeInteger(value) && value! >= least
  const isProbing =
    isAtLeast(SECOND, keepAlive?.idle) && isAtLeast(SECOND, keepAlive?.interval) && isAtLeast(1, keepAlive?.probes)
  return (keepAlive === null || isProbing) && isAtLeast(0, userTimeout) && isAtLeast(1, synRetries)
}

function isOutput(output: unknown): output is ProcessOutput {
  const { kind, bytes, fact, timers, work } = (output ?? {}) as {
    kind?: unknown
    bytes?: unknown
    fact?: unknown
    timers?: unknown
    work?: Partial<Work> | null
  }
  if (typeof kind !== 'string' || !Object.hasOwn(FIELDS, kind)) return false
  if (work !== undefined && !(isOf('number', work?.fd) && isOf('number', work?.at))) return false
  if (kind === 'model' && !isModelFact(fact)) return false
  if (kind === 'fallible' && !fallibleCallSchema.safeParse(fact).success) return false
  if (kind === 'timers' && !isTimers(timers)) return false
  if (kind === 'file' && bytes !== null && !(bytes instanceof Uint8Array)) return false
  return Object.entries(FIELDS[kind as keyof typeof FIELDS]).every(([name, wanted]) =>
    isOf(wanted, (output as Record<string, unknown>)[name]),
  )
}

/** Validates the result of a step. An invalid one throws, which ends the process like an error of its interpreter. */
export function readStep(result: unknown): StepResult {
  const { outputs, deadline, ticks } = (result ?? {}) as Partial<StepResult>
  const isStep =
    Array.isArray(outputs) &&
    outputs.every(isOutput) &&
    (deadline === null || Number.isFinite(deadline)) &&
    (ticks === undefined || Number.isFinite(ticks))
  if (!isStep) throw new Error('it sent an invalid response')
  return result as StepResult
}
