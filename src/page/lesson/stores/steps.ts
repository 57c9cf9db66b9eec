import { listStepChecks } from '../../../contract/check-names.ts'
import { metConditions, fold } from '../../../views/reducers/index.ts'
import { describeWait } from '../../../views/reducers/describe-wait.ts'
import type { Miss } from '../../../views/reducers/step-conditions.ts'
import { hasNamedPassed, summariseChecks } from '../../shared/stores/progress/check-summary.ts'
import type { Condition } from '../../../contract/lesson-steps.ts'
import { onChange } from '../../lab/stores/follow-runs.ts'
import type { LessonStores } from '../../lab/stores/lesson-stores.ts'

type Followed = Pick<LessonStores, 'lesson' | 'run' | 'checks' | 'workspace'>

export interface Wait {
  step: string
  /** Continues "waits for". */
  what: string
}

/**
 * Calls `tick` for each exercise of the lesson once all its conditions have been met, in one run or in several. `wait`
 * gets the unfinished exercises for which something has happened since the last one was finished.
 */
export function followSteps(
  { lesson, run, checks, workspace }: Followed,
  tick: (step: string) => void,
  wait: (waits: Wait[]) => void,
): () => void {
  const steps = lesson.steps ?? []
  const all = steps.flatMap(({ id, when }) => when.map((condition) => ({ id, condition })))
  const conditions = all.map(({ condition }) => condition)
  const reducer = metConditions(conditions)
  const met = new Set<number>()
  let log = fold(reducer, run.getState().events)

  /** The conditions that have been met or missed since the last exercise was finished. */
  const recent = new Map<number, Miss | undefined>()
  const known = new WeakSet<Miss>()
  const listOpen = (id: string): number[] => all.flatMap((one, i) => (one.id === id && !met.has(i) ? i : []))

  const listWaits = (): Wait[] =>
    steps.flatMap((step) => {
      const open = listOpen(step.id)
      const next = open.find((i) => recent.get(i)) ?? open[0]
      // A coding step shows the outcome of its checks instead.
      const isCoding = step.when.some(({ on }) => on === 'check')
      if (next === undefined || isCoding || !all.some(({ id }, i) => id === step.id && recent.has(i))) return []
      return { step: step.id, what: describeWait(conditions[next]!, recent.get(next), lesson) }
    })

  const look = (found: Iterable<number>, misses: Iterable<[number, Miss]> = []): void => {
    const newlyMet = [...found].filter((i) => !met.has(i))
    const newlyMissed = [...misses].filter(([i, miss]) => !met.has(i) && !known.has(miss))
    if (newlyMet.length + newlyMissed.length === 0) return
    const advanced = new Set(newlyMet.map((i) => all[i]!.id))
    for (const [i, miss] of newlyMissed) {
      known.add(miss)
      // An exercise may send the same request twice, and expect two outcomes.
      recent.set(i, advanced.has(all[i]!.id) ? undefined : miss)
    }
    for (const i of newlyMet) {
      met.add(i)
      recent.set(i, undefined)
    }
    const finished = steps.filter(({ id }) => advanced.has(id) && listOpen(id).length === 0)
    if (finished.length > 0) recent.clear()
    for (const { id } of finished) tick(id)
    wait(listWaits())
  }
  const lookFor = (isMet: (condition: Condition) => boolean): void =>
    look(conditions.flatMap((condition, i) => (isMet(condition) ? [i] : [])))

  const readLog = (): void => {
    const view = log.at(run.getState().events.length)
    look(view.met, view.misses)
  }
  const readFiles = (): void => {
    const { isChanged } = workspace.getState()
    lookFor((condition) => condition.on === 'file' && isChanged(condition.path))
  }
  const readChecks = (): void => {
    const { status, results, step } = checks.getState()
    if (status !== 'done') return
    const summaries = summariseChecks(results)
    const passes = (name: string | null) =>
      summaries.length > 0 &&
      (name === null
        ? !step && summaries.every(({ outcome }) => outcome === 'passed')
        : hasNamedPassed(summaries, name))
    lookFor((condition) => condition.on === 'check' && passes(condition.name))
    // [U70] The learner has been told that this step is done, whatever else it waits for.
    if (step?.names.every(passes)) tick(step.id)
    if (passes(null)) for (const one of steps) if (listStepChecks(one).length > 0) tick(one.id)
  }
  readLog()
  readFiles()
  readChecks()
  const leave = [
    onChange(
      run,
      (state) => state.events,
      (events) => {
        log = fold(reducer, events)
      },
    ),
    onChange(run, (state) => state.version, readLog),
    onChange(workspace, (state) => state.files, readFiles),
    onChange(checks, (state) => state.status, readChecks),
  ]
  return () => {
    for (const stop of leave) stop()
  }
}
