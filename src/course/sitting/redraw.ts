import type { SittingRecord, SittingRules } from '../../contract/sitting.ts'
import { filterActiveTasks } from './draw-tasks.ts'
import { planSitting, type Plan, type SittingLesson } from './plan.ts'
import { computeSittingEdition } from './rules.ts'

/** `isEarlier`: the sitting was drawn before some of today's tasks were added or retired. `sitting`: what drew it. */
interface Redrawn {
  plan: Plan
  sitting: SittingRules
  isEarlier: boolean
}

/**
 * [Z16] Draws a stored sitting again without the archive of editions, which a site does not have. A new task changes
 * what most seeds draw, so this also tries the tasks as they were before each change. Returns null if none fit.
 */
export function redrawSitting(
  lesson: SittingLesson,
  record: Pick<SittingRecord, 'seed' | 'day' | 'edition'>,
): Redrawn | null {
  const today = lesson.sitting
  const days = new Set(today.tasks.flatMap(({ added, retired }) => [added ?? [], retired ?? []].flat()))
  const earlier = [...days].sort().reverse()
  for (const sitting of [today, ...earlier.flatMap((day) => rulesBefore(day, today))]) {
    if (filterActiveTasks(sitting.tasks).length < sitting.count) continue
    const plan = planSitting({ ...lesson, sitting }, record)
    if (computeSittingEdition(plan) === record.edition) return { plan, sitting, isEarlier: sitting !== today }
  }
  return null
}

/** A kind is as old as its first task. Nothing dates the limit on services, so the rules are given with and without. */
function rulesBefore(day: string, { always = [], tasksWithServices, ...rules }: SittingRules): SittingRules[] {
  const tasks = rules.tasks
    .filter(({ added = '' }) => added < day)
    .map(({ retired, ...task }) => (retired !== undefined && retired < day ? { ...task, retired } : task))
  const kinds = always.filter((wanted) => filterActiveTasks(tasks).some(({ kind }) => kind === wanted))
  const then = { ...rules, tasks, ...(kinds.length > 0 && { always: kinds }) }
  return tasksWithServices === undefined ? [then] : [then, { ...then, tasksWithServices }]
}
