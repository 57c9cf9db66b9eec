import type { WorldCommand, Pace } from '../../src/contract/commands.ts'
import type { LabEvent } from '../../src/contract/events.ts'
import type { CheckRequest, CheckResult, Verdict } from '../../src/contract/grade.ts'
import type { RunRequest } from '../../src/contract/run.ts'
import type { BisectRequest, PointOfNoReturn } from '../../src/contract/point-of-no-return.ts'
import type {
  BisectListener,
  BootProgress,
  CheckListener,
  ExecRequest,
  Preparation,
  TravelTarget,
  RunListener,
  RunSummary,
  SandboxRuntime,
} from '../../src/contract/runtime.ts'

/** An event without its position in the log. */
export type Unnumbered<E> = E extends LabEvent ? Omit<E, 'seq'> : never

export interface FakeRun {
  request: RunRequest
  commands: WorldCommand[]
  paces: Pace[]
  steps: number
  /** The moments to which the run was asked to return. */
  places: TravelTarget[]
  stopped: boolean
  /** Adds seq and t, and passes the events to the listener. */
  emit(...events: Unnumbered<LabEvent>[]): void
  clock(now: number, pace?: Pace): void
  /** Reports that the run has returned to the requested moment. */
  returned(events: number): void
  end(reason: string, detail?: string): void
}

export interface FakeRuntime extends SandboxRuntime {
  runs: FakeRun[]
  checks: CheckRequest[]
  /** The prepared checks; null if one was discarded. */
  prepared: (CheckRequest | null)[]
  /** What it may do for the latest of them. */
  preparation(): Preparation | undefined
  /** Returns the last run that was started. */
  last(): FakeRun
}

export interface FakeOptions {
  /** The runs can go back in time. */
  returns?: boolean
  warm?(onProgress?: (progress: BootProgress) => void): Promise<void>
  /** Called with each run when it starts, to simulate the lab's own events. */
  onStart?(run: FakeRun): void
  onCommand?(run: FakeRun, command: WorldCommand): void
  startError?: () => Error | undefined
  check?(request: CheckRequest, listener: CheckListener): Promise<Verdict>
  bisect?(request: BisectRequest, listener: BisectListener): Promise<PointOfNoReturn | null>
  exec?(request: ExecRequest, onOutput: (stream: 'stdout' | 'stderr', text: string) => void): void | Promise<void>
}

/** A runtime that the test controls, behind the real port. */
export function fakeRuntime(options: FakeOptions = {}): FakeRuntime {
  const runs: FakeRun[] = []
  const checks: CheckRequest[] = []
  const prepared: (CheckRequest | null)[] = []
  let latest: Preparation | undefined
  return {
    runs,
    checks,
    prepared,
    preparation: () => latest,
    prepareCheck(request, preparation) {
      prepared.push(request)
      latest = request ? preparation : undefined
    },
    last: () => runs.at(-1)!,
    warm: (onProgress) => options.warm?.(onProgress) ?? Promise.resolve(),
    async start(request, listener) {
      const error = options.startError?.()
      if (error !== undefined) throw error
      const run = fakeRun(request, listener)
      runs.push(run)
      options.onStart?.(run)
      return {
        id: request.runId,
        send(command) {
          run.commands.push(command)
          options.onCommand?.(run, command)
        },
        pace: (pace) => void run.paces.push(pace),
        step: () => {
          run.steps++
        },
        ...(options.returns ? { goTo: (place: TravelTarget) => void run.places.push(place) } : {}),
        async stop() {
          run.stopped = true
          return summaryOf(request, 'stopped', '')
        },
      }
    },
    async check(request, listener) {
      checks.push(request)
      return options.check?.(request, listener) ?? { results: [], points: 0, pointsMax: 0, error: '' }
    },
    bisect: async (request, listener) => options.bisect?.(request, listener) ?? null,
    async exec(request, onOutput) {
      await options.exec?.(request, onOutput)
      return { code: 0, detail: '' }
    },
    dispose() {},
  }
}

function fakeRun(request: RunRequest, listener: RunListener): FakeRun {
  let seq = 0
  return {
    request,
    commands: [],
    paces: [],
    steps: 0,
    places: [],
    stopped: false,
    returned: (events) => {
      seq = events
      listener.returned?.(events)
    },
    emit: (...events) => listener.events(events.map((event) => ({ ...event, seq: seq++ }) as LabEvent)),
    clock: (now, pace = { mode: 'paced', speed: 1 }) => listener.clock({ now, steps: 0, pace, idle: false }),
    end: (reason, detail = '') => listener.ended(summaryOf(request, reason, detail)),
  }
}

const summaryOf = (request: RunRequest, reason: string, detail: string): RunSummary => ({
  runId: request.runId,
  hash: 'h',
  events: 0,
  virtualNs: 0,
  wallMs: 0,
  reason,
  detail,
  commands: [],
})

export function checkResult(id: string, outcome: CheckResult['outcome'], seed = 1): CheckResult {
  return {
    id,
    title: id,
    seed,
    outcome,
    points: 2,
    hidden: false,
    message: outcome === 'passed' ? '' : 'observed 3, expected 1',
    explanation: '',
    hint: '',
    events: [],
    at: 0,
    hash: 'h',
  }
}
