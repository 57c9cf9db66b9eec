import { isFailure } from '../../../contract/check-outcome.ts'
import type { CheckOrder } from '../../../contract/grade.ts'
import type { CheckResult, Lesson } from '../../shared/stores/contract.ts'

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
  const failures = results.filter(isFailure)
  const firstSeed = lesson.seeds.find((seed) => failures.some((failure) => failure.seed === seed))
  // `codingSteps` would bring the code that applies diffs into the first page.
  const open = lesson.steps?.filter(({ id }) => !done.includes(id))
  const names = open?.map(({ when }) => when.flatMap((one) => (one.on === 'check' && one.name) || []))
  const early = asked ?? names?.find(({ length }) => length > 0)
  return {
    ...(failures.length > 0 && { first: [...new Set(failures.map(({ id }) => id))] }),
    ...(firstSeed !== undefined && { firstSeed }),
    ...(early && { early }),
    ...(lesson.milestone && { late: lesson.milestone.inherited }),
  }
}
