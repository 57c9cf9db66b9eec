import { SECOND } from '../../lib/time.ts'
import { computeSittingEnd } from './ending.ts'
import { MINUTE, scheduleReleases, type Plan } from './plan.ts'

/** The rules of a sitting of so many `minutes`, once it has `extra` ones. */
export const rulesWithExtraTime = <R extends { budget: number }>(rules: R, minutes: number, extra: number): R => ({
  ...rules,
  budget: rules.budget + Math.ceil((rules.budget * extra) / minutes),
})

/**
 * [SC37] A sitting with extra time. Its tasks arrive as they always do, so time can be added while it runs. Whatever is
 * measured against the clock grows in proportion, and is rounded up: the moment by which each repair is in time, and
 * the error budget. So someone who needs a quarter longer for everything, and has a quarter more time, loses no mark.
 */
export function withExtraTime(plan: Plan, minutes: number): Plan {
  if (minutes === 0) return plan
  const limit = plan.limit + minutes * MINUTE
  const shareOf = (amount: number): number => (amount * minutes) / (plan.limit / MINUTE)
  return {
    ...plan,
    limit,
    rules: rulesWithExtraTime(plan.rules, plan.limit / MINUTE, minutes),
    tasks: plan.tasks.map((task) => {
      const secondsUntilDue = (task.mailed + task.minutes * MINUTE) / SECOND
      return { ...task, minutes: task.minutes + Math.ceil(shareOf(secondsUntilDue) / 60) }
    }),
    script: [
      ...plan.script,
      ...plan.tasks.flatMap((task) =>
        scheduleReleases(task, computeSittingEnd(limit)).slice(
          scheduleReleases(task, computeSittingEnd(plan.limit)).length,
        ),
      ),
    ],
  }
}
