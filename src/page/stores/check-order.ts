import type { CheckOrder } from '../../contract/grade.ts'
import { codingSteps } from '../../course/diff/coding-steps.ts'
import type { CheckResult, Lesson } from './contract.ts'

interface Situation {
  /** The results of the last Check. */
  results: readonly CheckResult[]
  /** The checks of the step that the learner asks for, or asked for last. */
  asked: string[] | undefined
  /** The ids of the steps that are ticked. */
  done: readonly string[]
}

/** [G48] Orders the checks by how likely the learner is to wait for them. */
export function orderChecks(lesson: Lesson, { results, asked, done }: Situation): CheckOrder {
  const failures = results.filter(({ outcome }) => outcome === 'failed' || outcome === 'error')
  const firstSeed = lesson.seeds.find((seed) => failures.some((failure) => failure.seed === seed))
  const early = asked ?? codingSteps(lesson).find(({ id, checks }) => checks?.length && !done.includes(id))?.checks
  return {
    ...(failures.length > 0 && { first: [...new Set(failures.map(({ id }) => id))] }),
    ...(firstSeed !== undefined && { firstSeed }),
    ...(early && { early }),
    ...(lesson.milestone && { late: lesson.milestone.inherited }),
  }
}
