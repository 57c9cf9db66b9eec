import type { Standing, UngradedSubmission } from '../../src/grading/results.ts'
import type { Submission } from './class.ts'

/** What results.json says. */
export interface Written {
  results: Standing[]
  ungraded: UngradedSubmission[]
}

/** Returns the problems in a class's results, one per line: who is missing, and who did not get the required grade. */
export function misgraded(handedIn: readonly Submission[], { results, ungraded }: Written): string[] {
  const standings = new Map(results.map((standing) => [`${standing.learner} ${standing.lesson}`, standing]))
  const starters = new Map<string, { points: number; fails: string }>()
  const kinds = new Map<string, string>()
  const wrong: string[] =
    results.length + ungraded.length === handedIn.length
      ? []
      : [`${results.length + ungraded.length} results for ${handedIn.length} submissions`]
  // The starters come first, because others are compared with them.
  for (const { learner, lesson, kind, expected } of [...handedIn].sort(
    (a, b) => Number(b.kind === 'starter') - Number(a.kind === 'starter'),
  )) {
    const standing = standings.get(`${learner} ${lesson}`)
    const who = `${JSON.stringify(learner)} (${lesson}, ${kind})`
    if (expected.is === 'ungraded') {
      if (!ungraded.some((one) => one.learner === learner && one.lesson === lesson))
        wrong.push(`${who} must be listed as not graded`)
      continue
    }
    if (!standing?.best) {
      wrong.push(`${who} is lost`)
      continue
    }
    const {
      points,
      pointsMax,
      best: {
        grade: { checks, problem },
      },
    } = standing
    const fails = [
      ...new Set(
        checks.filter(({ outcome }) => outcome !== 'passed').map(({ id }) => id.slice(id.lastIndexOf('::') + 2)),
      ),
    ]
      .sort()
      .join(', ')
    if (kind === 'starter') starters.set(lesson, { points, fails })
    const starter = starters.get(lesson)
    if (!starter) throw new Error(`the class needs a starter of ${lesson}`)
    const isAsExpected = {
      right: () => points === pointsMax && problem === '',
      wrong: () => expected.is === 'wrong' && fails === [...expected.fails].sort().join(', '),
      starter: () => fails === starter.fails,
      worse: () => points < pointsMax && (points <= starter.points || (expected.is === 'worse' && expected.mayGain)),
    }[expected.is]()
    if (!isAsExpected)
      wrong.push(
        `${who} has ${points} of ${pointsMax} points${problem ? ` (${problem})` : ''}; it fails ${fails || 'nothing'}, and must be ${JSON.stringify(expected)}`,
      )
    const same = kinds.get(`${lesson} ${kind}`) ?? fails
    kinds.set(`${lesson} ${kind}`, same)
    if (fails !== same) wrong.push(`${who} fails ${fails || 'nothing'}, others like it ${same || 'nothing'}`)
  }
  return wrong
}
