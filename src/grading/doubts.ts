import type { Attempt, GradingRules } from './attempts.ts'
import type { Grade } from './grader.ts'
import { formatTruncatedList } from './intake/unused-inputs.ts'
import { gradeToProof } from './withheld-proof.ts'

/**
 * [GR14] Why a grade may be wrong. Its learner reads `problem`, so that names no other learner and nothing withheld.
 * `advice` tells the instructor the cause and the way out, and is the same for all attempts that share the cause.
 */
interface Doubt {
  problem: string
  advice?: string
}

type Solution = Pick<Attempt, 'lesson' | 'key' | 'graded'>

/** Returns the attempts that get no grade although their checks have run. `solutions`: graded with what is withheld. */
export function findDoubts(
  attempts: readonly Attempt[],
  grades: ReadonlyMap<string, Grade>,
  { decisions }: GradingRules,
  solutions: readonly Solution[],
): Map<Attempt, Doubt> {
  const open = attempts.filter(
    ({ learner, lesson, key }) => !decisions.isSettled(learner, lesson) && !grades.get(key)!.isUngraded,
  )
  const ofSolutions = new Map(solutions.map((one) => [one.graded, doubtWithheld(one, grades.get(one.key)!)]))
  const copies = findCopiedSittings(open, grades, decisions.byHand)
  return new Map(
    open.flatMap((attempt): [Attempt, Doubt][] => {
      const doubt =
        ofSolutions.get(attempt.graded) ??
        (decisions.unmatched(attempt.lesson, 'overrides').length > 0 ? UNMATCHED_OVERRIDE : undefined) ??
        copies.get(attempt) ??
        doubtFiles(attempt, grades.get(attempt.key)!, decisions.byHand) ??
        doubtLateness(attempt) ??
        (attempt.doubt === undefined ? undefined : { problem: attempt.doubt })
      return doubt ? [[attempt, doubt]] : []
    }),
  )
}

/** [GR8] A check that the solution fails is probably wrong, and would reward or punish the wrong people. */
function doubtWithheld({ lesson }: Solution, grade: Grade): Doubt | undefined {
  const { failures } = gradeToProof(grade)
  if (failures.length === 0) return undefined
  return {
    problem: "the instructor has yet to correct the lesson's checks",
    advice: `${lesson}: ${failures.join('\n')}\nCorrect the withheld checks or seeds, and grade again.`,
  }
}

/** The line may have been meant for anybody. It is reported even if nobody is left to doubt. */
const UNMATCHED_OVERRIDE: Doubt = { problem: 'the instructor has yet to confirm the grades of this lesson' }

const doubtLateness = ({ lesson, latenessDoubt }: Attempt): Doubt | undefined =>
  latenessDoubt === ''
    ? undefined
    : { problem: 'the instructor has yet to confirm whether it was on time', advice: `${lesson}: ${latenessDoubt}` }

/** Work that has all the points has lost nothing by the edits that did not count. */
export const mayHaveLostEdits = ({ points, pointsMax }: Grade, discarded: readonly string[]): boolean =>
  discarded.length > 0 && points < pointsMax

function doubtFiles({ lesson, resembles, discarded }: Attempt, grade: Grade, byHand: string): Doubt | undefined {
  const { points, pointsMax } = grade
  // A learner may build on their solution of an earlier lesson, so only work that earns nothing is taken for a mix-up.
  if (resembles !== undefined && points === 0)
    return { problem: `it looks like work for ${resembles}, and earns no points in ${lesson}` }
  if (!mayHaveLostEdits(grade, discarded)) return undefined
  return {
    problem: `the lesson does not count changes to ${formatTruncatedList(discarded)}, and without them the work earns ${points} of ${pointsMax} points`,
    advice: `${lesson}: some work changes files that the lesson does not count. Unlock those files in the lesson, ask for a resubmission, or set the points ${byHand}.`,
  }
}

/** The hash of a sitting's log covers the nanosecond of every action, so two people cannot earn points with the same. */
function findCopiedSittings(
  attempts: readonly Attempt[],
  grades: ReadonlyMap<string, Grade>,
  byHand: string,
): Map<Attempt, Doubt> {
  const sittings = attempts.filter(({ key }) => (grades.get(key)!.sitting?.points ?? 0) > 0)
  const same = Map.groupBy(sittings, ({ lesson, key }) => `${lesson} ${grades.get(key)!.sitting!.hash}`)
  return new Map(
    [...same.values()].flatMap((copies): [Attempt, Doubt][] => {
      const names = [...new Set(copies.map(({ learner }) => learner.name))]
      const doubt = {
        problem: 'somebody else has submitted the same sitting',
        advice: `${copies[0]!.lesson}: ${names.join(' and ')} have submitted the same sitting. Remove the copy, or give 0 points ${byHand} to whoever did not sit it.`,
      }
      return names.length > 1 ? copies.map((attempt) => [attempt, doubt]) : []
    }),
  )
}
