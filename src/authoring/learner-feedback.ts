import { failureText } from '../contract/failure-text.ts'
import type { CheckResult } from '../contract/grade.ts'
import { filterFailed } from './results.ts'

/** A failed check as the page shows it to a learner. */
export interface LearnerFeedback {
  title: string
  message: string
  hint: string
}

/**
 * Returns what learners with these results read: each failed check once, with the result of its first seed. A hidden
 * check shows only its hint.
 */
export function listLearnerFeedback(results: CheckResult[]): LearnerFeedback[] {
  return [...Map.groupBy(filterFailed(results), ({ id }) => id).values()].map(([first]) => {
    return { title: first!.hidden ? 'Hidden check' : first!.title, ...failureText(first!) }
  })
}
