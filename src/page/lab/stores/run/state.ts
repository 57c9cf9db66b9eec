import type { StoreApi } from 'zustand/vanilla'
import type {
  BootProgress,
  ClockState,
  HttpRequest,
  Inspection,
  Lab,
  LabEvent,
  Pace,
  RunRequest,
  RunSummary,
  SourceProblem,
  Stop,
  TableChoice,
  WorldCommand,
} from '../../../shared/stores/contract.ts'
import type { Dial } from '../browse/sockets.ts'
import type { PastMoment } from './time-travel.ts'
import type { AbandonedRun } from './abandoned-run.ts'
import type { PastRun } from './past-run.ts'
import type { Fallback, LabPorts } from '../ports.ts'
import type { BlockedReload } from '../../../../lab/reload/reload-plan.ts'
import type { Reload } from './reload-progress.ts'
import type { Failure } from './failures.ts'

export type Speed = Extract<Pace, { mode: 'paced' | 'max' }>
type RunStatus = 'idle' | 'warming' | 'starting' | 'running' | 'paused' | 'ended' | 'failed'

export interface RunState {
  status: RunStatus
  /** The progress of loading the engine, until it is ready. */
  boot: BootProgress | null
  failure: Failure | null
  /** The chosen runtime is unavailable, and the page's own is used instead. */
  fallback: Fallback | null
  /**
   * The lab that compose.yaml defines: the run's version during a run, otherwise the workspace's. Null if the file has
   * problems.
   */
  lab: Lab | null
  /**
   * The workspace's lab when it last had no problems; the starter's until the workspace has been read. Dashboards are
   * drawn from it.
   */
  edited: Lab | null
  /** The problems in the present compose.yaml. Nothing starts while there are any. */
  problems: readonly SourceProblem[]
  /**
   * compose.yaml or another file that defines the lab has changed since this run started. The change takes effect with
   * the next Run.
   */
  stale: boolean
  /** Services that still run their last working version, because their new code does not parse. */
  held: readonly BlockedReload[]
  /** The latest edit's way into the running lab; null if there is none. */
  reload: Reload | null
  /** '' before the first run. */
  runId: string
  /** The request that started the run; null before the first run. */
  began: RunRequest | null
  /** The previous run, if it can be brought back. */
  replaced: PastRun | null
  /**
   * The services can go back to an earlier moment. Actions of a learner who looks at the past then apply at that
   * moment.
   */
  canGoBack: boolean
  /** The runs that the learner left by going back, since the last press of Run; the newest is last. */
  left: readonly AbandonedRun[]
  /** Files whose version in the services is that of the moment to which they went back, not the editor's. */
  earlier: readonly string[]
  /** The event at which this run and the next ones pause by themselves; null if none is set. */
  stopsAt: { words: string; at: Stop } | null
  seed: number
  /** The requested pace; `clock.pace` is the engine's actual one. */
  pace: Pace
  /** The pace at which a paused run will continue. Equals `pace` while the run is not paused. */
  speed: Speed
  clock: ClockState
  /** Append-only, and the same array during a run. Subscribe to `version`, then read. */
  events: readonly LabEvent[]
  /** An experiment controls the clock with the pace `until`. Reaching that time does not pause the run. */
  driven: boolean
  /** The page is hidden, or nobody has touched it for a while. The lab runs as before, but is drawn less often. */
  isUnattended: boolean
  /** Grows with every batch of events. */
  version: number
  summary: RunSummary | null

  /** Loads the engine ahead of the first run. Safe to call often. */
  warm(): Promise<void>
  /** Starts a run with the workspace's present files, and stops the previous one first. */
  start(): Promise<void>
  stop(): Promise<void>
  /** Replays the previous run up to its end, and continues from there. */
  bringBack(): Promise<void>
  /** Takes the services back to an earlier moment, and continues from there. The present run is added to `left`. */
  goTo(moment: PastMoment): void
  /** Restarts the services that contain an edited file at once, and resolves with their names. */
  applyEdits(): Promise<readonly string[]>
  /** Sends a command into the run. Returns false if nothing runs. */
  send(command: WorldCommand): boolean
  /**
   * Sends an HTTP request as the learner's own client. Returns its id, or '' if nothing runs. The further requests of a
   * burst have the ids `ID+1`, `ID+2` and so on.
   */
  request(request: Omit<HttpRequest, 'id'>, times?: number): string
  /** Sends a query to a database, in the learner's own session. Returns false if nothing runs. */
  query(process: string, sql: string, database?: string): boolean
  /** Reads the tables of a database as they are now, whichever moment is in view. The run does not change. */
  inspect(process: string, table: TableChoice): Promise<Inspection>
  /** Connects to a service of the lab as a program on the learner's machine would. Returns null if nothing runs. */
  dial: Dial
  /** What the debugger needs to replay this lab's runs and checks. */
  replays: { ports: Pick<LabPorts, 'runtime' | 'loadWorld'> & Partial<Pick<LabPorts, 'links'>>; lessonId: string }
  setPace(pace: Pace): void
  /** Chooses how fast time passes. A paused run stays paused, and continues at this pace. */
  setSpeed(speed: Speed): void
  /** Pauses the run, or continues at its previous pace. */
  togglePause(): void
  /** Runs one kernel step while paused; with `toEvent`, as many as lead to the next event. */
  step(toEvent?: boolean): void
  stopAt(stop: RunState['stopsAt']): void
  setUnattended(isUnattended: boolean): void
  /** Sets the seed for the next run. */
  setSeed(seed: number): void
}

export type RunStore = StoreApi<RunState>

/** Run was pressed and the lab has no events yet: the engine is loading, or the first program is starting. */
export const isStarting = ({ status, events }: Pick<RunState, 'status' | 'events'>): boolean =>
  status === 'starting' || (status === 'running' && events.length === 0)

/** A sitting runs through minutes of virtual time as fast as it can. */
export const isSkipping = ({ began, pace, status }: Pick<RunState, 'began' | 'pace' | 'status'>): boolean =>
  began?.forwardOnly === true && pace.mode === 'until' && status === 'running'

/** [U27] The lab for which the page is laid out, so that nothing moves when compose.yaml is read or has a typo. */
export const getLayoutLab = ({ lab, edited }: RunState): Lab | null => lab ?? edited

export const isSpeed = (pace: Pace): pace is Speed => pace.mode === 'paced' || pace.mode === 'max'

export const isLive = ({ status }: Pick<RunState, 'status'>): boolean => status === 'running' || status === 'paused'

export const statusAt = (pace: Pace): RunStatus => (pace.mode === 'paused' ? 'paused' : 'running')

export const STOPPED_CLOCK: ClockState = { now: 0, steps: 0, pace: { mode: 'paused' }, idle: true }

const REAL_TIME: Speed = { mode: 'paced', speed: 1 }

export const initialState = ({ seed, pace = REAL_TIME, starterLab }: { seed: number; pace?: Pace; starterLab?: Lab }) =>
  ({
    status: 'idle',
    boot: null,
    failure: null,
    fallback: null,
    lab: null,
    edited: starterLab ?? null,
    problems: [],
    stale: false,
    held: [],
    reload: null,
    runId: '',
    began: null,
    replaced: null,
    canGoBack: false,
    left: [],
    earlier: [],
    stopsAt: null,
    seed,
    pace,
    speed: isSpeed(pace) ? pace : REAL_TIME,
    clock: STOPPED_CLOCK,
    events: [],
    driven: false,
    isUnattended: false,
    version: 0,
    summary: null,
  }) satisfies Partial<RunState>
