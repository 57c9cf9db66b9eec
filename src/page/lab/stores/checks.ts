import { createStore, type StoreApi } from 'zustand/vanilla'
import { buildExplainOption } from '../../../contract/explain-option.ts'
import { buildStarterFiles } from '../../../contract/milestones.ts'
import type { CheckOrder, CheckRequest, CheckResult, PlannedCheck, Verdict } from '../../../contract/grade.ts'
import type { Location } from '../../../contract/location.ts'
import type { OutsideWorld } from '../../../contract/outside-world.ts'
import type { Preparation } from '../../../contract/runtime.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { gradedFiles, gradedLab, type Lab, type LabEvent, type Lesson } from '../../shared/stores/contract.ts'
import { orderChecks } from './check-order.ts'
import type { ProjectFiles } from '../../shared/stores/files.ts'
import { readValidLab, buildGradedRun } from './run/request.ts'
import { toUnreachableFailure, type Failure } from './run/failures.ts'
import type { PointOfNoReturnSearch, PointsOfNoReturn } from './points-of-no-return.ts'
import { INITIAL_CHECKS_STATE } from './initial-checks-state.ts'
import { isMachineFailure } from '../../../contract/machine-failure.ts'
import type { LabPorts } from './ports.ts'

/** [U70] A coding step, with the names of its checks. */
interface CheckedStep {
  id: string
  names: string[]
}

/** [G72] The search for the place of a mistake. */
export interface Locating {
  /** What it has shown so far. */
  location: Location | null
  isOver: boolean
  /** Why it could not go on. */
  problem?: string
}

export interface ChecksState {
  /** `blocked`: compose.yaml has problems, so there is no lab to check; the run store lists them. `interrupted`: an
   * edit has ended the run, and `results` has what was known by then. */
  status: 'idle' | 'running' | 'interrupted' | 'done' | 'blocked' | 'failed'
  /** The number of results to expect (checks times seeds); null until pytest has collected the checks. */
  expected: number | null
  /** The checks in the order of the verdict, if the runtime reports them. */
  planned: readonly PlannedCheck[]
  /** The results as they come in: one for each check and seed. */
  results: readonly CheckResult[]
  /** Set if only one step was checked. There is then no verdict on the lesson. */
  step: CheckedStep | null
  verdict: Verdict | null
  failure: Failure | null
  /** The files have changed since these results. */
  stale: boolean
  /**
   * Files that the learner changed although the lesson does not ask for it. The checks used the lesson's own versions
   * of them.
   */
  putBack: readonly string[]
  /** What was checked last; null before the first check. */
  request: CheckRequest | null
  /** Logs of the worlds in which checks failed, by `logKey`. */
  logs: ReadonlyMap<string, readonly LabEvent[]>
  /** Searches for the point of no return of failed checks, by `logKey`. */
  pointsOfNoReturn: ReadonlyMap<string, PointOfNoReturnSearch>
  /** Null unless checks have failed, and the page may look for the place. */
  locating: Locating | null

  run(step?: CheckedStep): Promise<void>
  /**
   * Searches for the last moment from which a failed check could still have passed, with the files that were checked.
   */
  findPointOfNoReturn(check: Pick<CheckResult, 'id' | 'seed'>): Promise<void>
  cancelPointOfNoReturn(check: Pick<CheckResult, 'id' | 'seed'>): void
}

export type ChecksStore = StoreApi<ChecksState>

export const logKey = (id: string, seed: number): string => `${id}@${seed}`

export interface ChecksInputs {
  lesson: Lesson
  files(): ProjectFiles
  /** The checks' files. */
  checks(): ProjectFiles
  /** Adds a project's set-up commands to its lab. */
  setUp?(lab: Lab, files: ProjectFiles): Promise<Lab>
  /** The ids of the steps that are ticked. */
  doneSteps?(): readonly string[]
  /** What the runtime may do before the learner asks. Without it, nothing is prepared. */
  preparation?(): Preparation
  /** Called once for every verdict, with the learner's files that were checked. */
  onVerdict(verdict: Verdict, files: ProjectFiles): void
  /** Called at the end of every run of all checks. `verdict` is null if there is none, or if the run was interrupted. */
  onChecked?(files: ProjectFiles, verdict: Verdict | null): void
}

export interface ChecksControl {
  store: ChecksStore
  /** Prepares the first check, which no edit may precede. */
  sandboxLoaded(hasEarlierWork: boolean): void
  filesChanged(): void
  preparationChanged(this: void): void
  dispose(): void
}

export type ChecksPorts = Pick<LabPorts, 'runtime' | 'readLab' | 'loadWorld' | 'newId' | 'timers'>

/** How long (ms) typing has to pause before the next check is prepared. */
const PREPARE_AFTER_MS = 1000
/** The same for a lesson that is still untouched. Learners who run its lab at once need the whole processor for that. */
const READING_MS = 8000

export function createChecks(inputs: ChecksInputs, ports: ChecksPorts): ChecksControl {
  const { lesson } = inputs
  /** The id of the latest check run. Results of older runs are dropped. */
  let current = ''
  let cancelPreparing = (): void => {}
  let hasScheduled = false
  /** Nobody waits for the checks of a starter, so they are not run ahead. */
  let isEdited = false
  let isDisposed = false
  /** The request that the runtime is preparing. */
  let prepared: CheckRequest | null = null
  let world: OutsideWorld | undefined
  /** Interrupts the run that the learner has asked for. */
  let interruption: AbortController | undefined
  /** Loaded when first used. */
  let pointsOfNoReturn: PointsOfNoReturn | undefined

  function showSearch({ id, seed }: Pick<CheckResult, 'id' | 'seed'>, search: PointOfNoReturnSearch | null): void {
    const next = new Map(store.getState().pointsOfNoReturn)
    if (search === null) next.delete(logKey(id, seed))
    else next.set(logKey(id, seed), search)
    store.setState({ pointsOfNoReturn: next })
  }

  function chooseOrder(asked: CheckedStep | null): CheckOrder {
    const { results, step } = store.getState()
    // A step that has failed is likely to be checked again.
    const likely = asked ?? (results.some(({ outcome }) => outcome !== 'passed') ? step : null)
    return orderChecks(lesson, { results, asked: likely?.names, done: inputs.doneSteps?.() ?? [] })
  }

  const buildRequest = (runId: string, files: ProjectFiles, lab: Lab, order: CheckOrder): CheckRequest => ({
    run: buildGradedRun(runId, files, lab, lesson),
    checks: { ...inputs.checks() },
    seeds: lesson.seeds,
    isGraded: lesson.points > 0,
    ...buildExplainOption(buildStarterFiles(lesson)),
    ...order,
  })

  function announce(request: CheckRequest | null): void {
    prepared = request
    const allowed = inputs.preparation?.() ?? 'none'
    ports.runtime.prepareCheck?.(request, allowed === 'run' && !isEdited ? 'boot' : allowed, world)
  }

  async function labToGrade(own: ProjectFiles): Promise<Lab | null> {
    const { files, putBack } = gradedFiles(lesson, own)
    const { lab } = await readValidLab(files, ports)
    if (lab && inputs.setUp) return inputs.setUp(lab, files)
    return lab && gradedLab(lesson, lab, putBack.length === 0 ? lab : (await readValidLab(own, ports)).lab)
  }

  async function prepare(): Promise<void> {
    const own = inputs.files()
    const lab = await labToGrade(own)
    world = await ports.loadWorld(lesson.id)
    if (lab === null || isDisposed || own !== inputs.files() || store.getState().status === 'running') return
    if (Object.keys(inputs.checks()).length > 0)
      announce(buildRequest(ports.newId(), gradedFiles(lesson, own).files, lab, chooseOrder(null)))
  }

  function prepareAfter(ms: number): void {
    hasScheduled = true
    cancelPreparing()
    cancelPreparing = ports.timers.after(ms, () => void prepare().catch(() => {}))
  }

  const store = createStore<ChecksState>()((set, get) => ({
    ...INITIAL_CHECKS_STATE,

    findPointOfNoReturn: async (check) => {
      const { request } = get()
      const { createPointsOfNoReturn } = await import('./points-of-no-return.ts')
      pointsOfNoReturn ??= createPointsOfNoReturn(ports, showSearch)
      if (request !== null && request === get().request)
        await pointsOfNoReturn.find(check, { request, lessonId: lesson.id })
    },
    cancelPointOfNoReturn: (check) => pointsOfNoReturn?.cancel(check),

    async run(asked) {
      const step = asked ?? null
      if (get().status === 'running') return
      cancelPreparing()
      const own = inputs.files()
      const { files, putBack } = gradedFiles(lesson, own)
      const order = chooseOrder(step)
      const runId = ports.newId()
      current = runId
      const { signal } = (interruption = new AbortController())
      const ifCurrent = (change: () => Partial<ChecksState>) => {
        if (current === runId) set(change())
      }
      set({
        status: 'running',
        expected: null,
        results: [],
        step,
        verdict: null,
        failure: null,
        stale: false,
        putBack,
        logs: new Map(),
        pointsOfNoReturn: new Map(),
        locating: null,
      })
      pointsOfNoReturn?.cancelAll()
      try {
        const lab = await labToGrade(own)
        if (lab === null) return ifCurrent(() => ({ status: 'blocked' }))
        world = await ports.loadWorld(lesson.id)
        const scoring = lesson.guards && (await import('../../../contract/guards.ts'))
        const request = { ...buildRequest(runId, files, lab, order), ...(step && { names: step.names }) }
        ifCurrent(() => ({ request }))
        // [G83] A step has only some of the checks that share the guards' points.
        let whole: PlannedCheck[] = []
        const withWorth = <T extends PlannedCheck>(some: T[]) =>
          scoring?.plannedWithGuards(some, lesson.guards, whole) ?? some
        const given = await ports.runtime.check(
          request,
          {
            signal,
            collected(expected, planned = [], all = planned) {
              whole = all
              ifCurrent(() => ({ expected, planned: withWorth(planned) }))
            },
            result: (result) => ifCurrent(() => ({ results: [...get().results, ...withWorth([result])] })),
            log: (id, worldSeed, events) =>
              ifCurrent(() => ({ logs: new Map(get().logs).set(logKey(id, worldSeed), events) })),
          },
          world,
        )
        if (current !== runId) return
        const verdict = scoring?.withGuards(given, lesson.guards) ?? given
        set({
          verdict: step ? null : verdict,
          results: step ? withWorth(verdict.results) : verdict.results,
          ...(verdict.error === '' ? { status: 'done' } : failed(verdict.error)),
        })
        if (verdict.error === '' && !step) inputs.onVerdict(verdict, own)
      } catch (error) {
        const away = toUnreachableFailure(error)
        ifCurrent(() => (away === null ? failed(getErrorMessage(error)) : { status: 'failed', failure: away }))
      } finally {
        const isDone = current === runId && get().status === 'done'
        if (!step) inputs.onChecked?.(own, isDone ? get().verdict : null)
        // After a step, the queue goes on with the others, unless the engines are needed to locate a mistake.
        if (isDone && step && inputs.preparation && get().locating === null) prepareAfter(0)
        else if (current === runId) prepared = null
      }
    },
  }))

  return {
    store,
    sandboxLoaded(hasEarlierWork) {
      isEdited ||= hasEarlierWork
      if (!hasScheduled && store.getState().status === 'idle') prepareAfter(isEdited ? PREPARE_AFTER_MS : READING_MS)
    },
    filesChanged() {
      isEdited = true
      announce(null)
      prepareAfter(PREPARE_AFTER_MS)
      const { status, stale } = store.getState()
      if (status === 'running') {
        current = ''
        interruption?.abort()
        store.setState({ status: 'interrupted', stale: true })
      } else if (status === 'blocked') store.setState({ status: 'idle' })
      else if (status !== 'idle' && !stale) store.setState({ stale: true })
    },
    preparationChanged() {
      if (prepared !== null) announce(prepared)
    },
    dispose() {
      current = ''
      isDisposed = true
      interruption?.abort()
      pointsOfNoReturn?.cancelAll()
      cancelPreparing()
      announce(null)
    },
  }
}

export const CHECKS_BROKEN = 'The checks could not run'

const failed = (detail: string): Partial<ChecksState> => ({
  status: 'failed',
  failure: {
    title: isMachineFailure(detail) ? 'Your work could not be checked' : CHECKS_BROKEN,
    detail,
    help: `${isMachineFailure(detail) ? '' : 'If your service does not start, press Run and read its log first. '}This does not count against you.`,
  },
})

/** Every check has passed on the files as they are now. */
export const hasPassed = ({
  status,
  stale,
  results,
  step,
}: Pick<ChecksState, 'status' | 'stale' | 'results'> & Partial<ChecksState>): boolean =>
  status === 'done' && !stale && !step && results.length > 0 && results.every(({ outcome }) => outcome === 'passed')
