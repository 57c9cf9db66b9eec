import { isFailure } from '../contract/check-outcome.ts'
import type { Files } from '../contract/files.ts'
import { buildStarterFiles } from '../contract/milestones.ts'
import { overlay } from '../course/lesson/overlay.ts'
import type { Grade, GradedLesson, GradeLimits, Grader } from './grader.ts'
import { WITHHELD_CHECKS } from '../contract/withheld.ts'
import { summariseGradedChecks } from './results.ts'

/** What became of a lesson's own solution when it was graded like a submission. */
export interface Proof {
  /** The lesson's maximum, with its withheld checks; null if they could not run. */
  pointsMax: number | null
  /** A sentence for each check that the solution fails, or for why the checks could not run. */
  failures: string[]
  /** The machine failed, so another attempt may succeed. */
  isTransient: boolean
}

export const NOT_FOR_SITTINGS = 'A drill or an exam is graded by its tasks, so its withheld checks are not used.'

export const hasWithheldChecks = ({ lesson }: GradedLesson): boolean =>
  Object.keys(lesson.checks).some((file) => file.startsWith(WITHHELD_CHECKS))

/** Whether a lesson is graded with checks or seeds that its author has not tried. */
export const needsProof = (graded: GradedLesson): boolean =>
  !graded.lesson.sitting &&
  (hasWithheldChecks(graded) || graded.seeds.some((seed) => !graded.lesson.seeds.includes(seed)))

export const buildSolvedFiles = ({ lesson }: GradedLesson): Files => overlay(buildStarterFiles(lesson), lesson.solution)

/** [GR8] Grades a lesson's solution with the withheld checks and seeds. A check that it fails is probably wrong. */
export async function proveWithheld(grader: Grader, graded: GradedLesson, limits: GradeLimits): Promise<Proof> {
  if (graded.lesson.sitting) return { pointsMax: null, failures: [NOT_FOR_SITTINGS], isTransient: false }
  return gradeToProof(await grader.grade(graded, buildSolvedFiles(graded), '', limits))
}

/** Takes the grade of the solution. */
export function gradeToProof({ problem, pointsMax, checks, isTransient }: Grade): Proof {
  if (problem !== '')
    return { pointsMax: null, failures: [`The checks could not run: ${problem}`], isTransient: isTransient ?? false }
  const failures = summariseGradedChecks(checks)
    .filter(({ passed }) => !passed)
    .map(({ id, message }) => {
      const runs = checks.filter((one) => one.id === id)
      const seeds = runs.filter(isFailure).map(({ seed }) => seed)
      const where = seeds.length < runs.length ? ` on ${seeds.length === 1 ? 'seed' : 'seeds'} ${seeds.join(', ')}` : ''
      return `The solution fails ${id}${where}: ${message}`
    })
  return { pointsMax, failures, isTransient: false }
}
