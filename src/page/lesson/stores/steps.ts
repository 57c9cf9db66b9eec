import { listStepChecks } from '../../../contract/check-names.ts'
import { metConditions, fold } from '../../../views/reducers/index.ts'
import { hasNamedPassed, summariseChecks } from '../../shared/stores/progress/check-summary.ts'
import type { Condition } from '../../../contract/lesson-steps.ts'
import { onChange } from '../../lab/stores/follow-runs.ts'
import type { LessonStores } from '../../lab/stores/lesson-stores.ts'

type Followed = Pick<LessonStores, 'lesson' | 'run' | 'checks' | 'workspace'>

/** Calls `tick` for each exercise of the lesson once all its conditions have been met, in one run or in several. */
export function followSteps({ lesson, run, checks, workspace }: Followed, tick: (step: string) => void): () => void {
  const steps = lesson.steps ?? []
  const all = steps.flatMap(({ id, when }) => when.map((condition) => ({ id, condition })))
  const conditions = all.map(({ condition }) => condition)
  const reducer = metConditions(conditions)
  const met = new Set<number>()
  let log = fold(reducer, run.getState().events)

  const look = (found: Iterable<number>): void => {
    const before = met.size
    for (const i of found) met.add(i)
    if (met.size === before) return
    for (const { id } of steps) if (all.every((step, i) => step.id !== id || met.has(i))) tick(id)
  }
  const lookFor = (isMet: (condition: Condition) => boolean): void =>
    look(conditions.flatMap((condition, i) => (isMet(condition) ? [i] : [])))

  const readLog = (): void => look(log.at(run.getState().events.length).met)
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
