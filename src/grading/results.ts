import { isFailure } from '../contract/check-outcome.ts'
import type { LineRange } from '../contract/location.ts'
import type { ExplainedTotal } from '../contract/scheme.ts'
import type { GradedAttempt } from './best-attempt.ts'
import type { GradedCheck } from './grader.ts'
import type { UnusedInput } from './intake/unused-inputs.ts'
import type { SimilarityMatch } from './similarity.ts'

/** A learner's grade in a lesson. */
export interface Standing {
  learner: string
  /** Present if the learner's real name is known. */
  person?: { name: string; email?: string; id?: string }
  lesson: string
  points: number
  pointsMax: number
  /** Only if a school's marks or bonus are part of the grade. `checked` is the grade without them, for certificates. */
  checked?: { points: number; pointsMax: number }
  bonus?: number
  /** The attempt that counts. There is none if the instructor has given points without one. */
  best?: GradedAttempt
  attempts: GradedAttempt[]
  /**
   * SHA-256 of the file in evidence/, with which anybody can run the checks of the best attempt again; '' if none ran.
   */
  evidence: string
  /** Present if `points` are the instructor's. */
  override?: { points: number; comment: string }
  comment?: string
}

/** A submission that has no grade. `lesson` is '' if that is unknown. `isTransient`: the machine failed. */
export interface UngradedSubmission {
  learner: string
  lesson: string
  place: string
  problem: string
  isTransient?: true
}

/** A learner who has no grade in a lesson, and no submission that waits for one. */
interface Absence {
  learner: string
  lesson: string
  comment?: string
}

/** The results of a class. */
export interface Results {
  course: { title: string; version: string }
  /** The course's edition, unless it is the first (contract/course-editions.ts). */
  edition?: string
  /** [D14] The id of the edition that graded each lesson. */
  lessonEditions?: Record<string, string>
  /** The version of Faultline. */
  faultline: string
  /** The lessons for which something was submitted, in the course's order. */
  lessons: { id: string; title: string; pointsMax: number; weight?: number }[]
  learners: string[]
  standings: Standing[]
  ungraded: UngradedSubmission[]
  missing: Absence[]
  excused: Absence[]
  /** [GR12] Only if grading.yaml has a scheme, or for a school's download. */
  totals?: ({ learner: string } & ExplainedTotal)[]
  unused: UnusedInput[]
  /** What the instructor has to resolve, besides `ungraded`. */
  problems: string[]
  /** What the instructor should know. */
  notes: string[]
  similar: SimilarityMatch[]
  /** [G73] Only with `--locate`. The most common comes first. */
  places?: CommonPlace[]
}

/** Learners whose failed checks pass after a change in the same part of a lesson. */
export interface CommonPlace {
  lesson: string
  /** Its name in the model solution; '' for code outside any definition, and null if no place was found. */
  name: string | null
  learners: { learner: string; located: LineRange[] }[]
}

/** A check, with its outcome over all seeds. */
export type CheckSummary = Omit<GradedCheck, 'seed' | 'outcome' | 'hash'> & { passed: boolean }

export function summariseGradedChecks(checks: readonly GradedCheck[]): CheckSummary[] {
  const counted = checks.filter(({ outcome }) => outcome !== 'skipped')
  return [...Map.groupBy(counted, ({ id }) => id).values()].map((seeds) => {
    const { seed: _seed, outcome: _outcome, hash: _hash, ...check } = seeds.find(isFailure) ?? seeds[0]!
    return { ...check, passed: !seeds.some(isFailure) }
  })
}

/** A check that several learners failed. The most common comes first. */
export interface Mistake {
  lesson: string
  check: string
  title: string
  hint: string
  learners: string[]
}

export function commonMistakes(standings: readonly Standing[]): Mistake[] {
  const failed = standings.flatMap(({ learner, lesson, best }) =>
    (best ? listAttemptMistakes(best) : []).map((check) => ({ learner, lesson, ...check })),
  )
  return [...Map.groupBy(failed, ({ lesson, id, hint }) => JSON.stringify([lesson, id, hint])).values()]
    .map((same) => ({
      lesson: same[0]!.lesson,
      check: same[0]!.id,
      title: same[0]!.title,
      hint: same[0]!.hint,
      learners: same.map(({ learner }) => learner),
    }))
    .sort(
      (a, b) =>
        b.learners.length - a.learners.length || (a.lesson + a.check + a.hint < b.lesson + b.check + b.hint ? -1 : 1),
    )
}

/** A service that did not start is one mistake, however many checks needed it. */
export function listAttemptMistakes({
  grade: { checks, notStarted, problem },
}: Pick<GradedAttempt, 'grade'>): { id: string; title: string; hint: string; message?: string }[] {
  const failed = summariseGradedChecks(checks).filter(
    ({ passed, message }) => !passed && message !== notStarted?.message,
  )
  return [
    ...(notStarted ? [{ id: 'not-started', title: `${notStarted.service} did not start`, hint: '' }] : []),
    ...(problem === '' ? [] : [{ id: 'not-finished', title: 'The checks did not finish', hint: '' }]),
    ...failed,
  ]
}
