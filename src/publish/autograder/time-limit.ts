import { GRADED_RUNS, RANDOM_RUNS } from '../../contract/grade.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { computeTimeoutSeconds, type GradedLesson } from '../../grading/grader.ts'
import { TRAITS, type Platform } from './platforms.ts'

/** The time for a submission's checks, as `faultline grade` allows by default. */
export const DEFAULT_GRADING_SECONDS = 300
/** The time for downloads, start-up and the report. */
const OVERHEAD = 120

/**
 * [AG6] Chooses the number of runs with random faults, so that the grader stops a submission before the platform
 * does: a platform's own timeout leaves the learner without feedback. `minutes` is what the platform must allow.
 */
export function timeLimit(
  graded: Pick<GradedLesson, 'lesson' | 'seeds'>,
  platform: Platform,
): { randomRuns: number; minutes: number } {
  const { name, minutes: allowed } = TRAITS[platform]
  const minutesFor = (randomRuns: number): number =>
    Math.ceil((computeTimeoutSeconds(graded, { seconds: DEFAULT_GRADING_SECONDS, randomRuns }) + OVERHEAD) / 60)
  const randomRuns = [GRADED_RUNS, 500, 200, 100, 50, RANDOM_RUNS].find((runs) => minutesFor(runs) <= allowed)
  if (randomRuns !== undefined) return { randomRuns, minutes: minutesFor(randomRuns) }
  throw new UsageError(
    `a submission for ${graded.lesson.id} can take ${minutesFor(RANDOM_RUNS)} minutes to grade, ` +
      `and ${name} allows ${allowed}. Collect the submissions and use faultline grade instead (docs/teaching/GRADING.md).`,
  )
}
