import type { Edition } from '../../contract/edition.ts'
import type { Lesson, LessonInEdition } from '../../contract/lesson.ts'
import { NO_REPORT, type SittingRules, type Task } from '../../contract/sitting.ts'

type StoredTask = NonNullable<Edition['sitting']>['tasks'][number]

/** Returns the lesson under the terms of an edition. Its text stays the current one. */
export function applyEdition(
  { sitting: today, locked: _locked, ...lesson }: Lesson,
  { id, asked, sitting, mails = {}, ...edition }: Edition,
): LessonInEdition {
  const solution = Object.fromEntries(asked.map((path) => [path, lesson.solution[path] ?? '']))
  const applied = { ...lesson, ...edition, edition: id, solution }
  if (sitting === undefined) return applied
  const { minutes, tasks, ...rules } = sitting
  const { daily = false, solutions = false, badge = false } = today ?? {}
  const whole = tasks.map((task) => ({ ...withModelAnswers(task, today), mail: mails[task.name]! }))
  return { ...applied, minutes, sitting: { ...rules, daily, solutions, badge, tasks: whole } }
}

/** Today's model solution and report fit a task only if it still breaks the same thing. */
function withModelAnswers({ culprit, ...task }: StoredTask, today?: SittingRules): Omit<Task, 'mail'> {
  const faultOf = ({ name, bug, deploy }: Pick<Task, 'name' | 'bug' | 'deploy'>) => JSON.stringify([name, bug, deploy])
  const { solution = [], report = NO_REPORT } = today?.tasks.find((one) => faultOf(one) === faultOf(task)) ?? {}
  return { ...task, solution, ...(culprit !== undefined && { report: { ...report, service: culprit } }) }
}
