import { isFailure } from '../contract/check-outcome.ts'
import type { Files } from '../contract/files.ts'
import type { CheckResult, Verdict } from '../contract/grade.ts'
import { computeVerdict } from '../checks/grade/verdict.ts'
import { sha256 } from '../node/system/files.ts'

/** Unseen seeds have nine digits, which sets them apart from the seeds that people choose. */
const FIRST = 100_000_000
const COUNT = 900_000_000

/**
 * [G36] The seed of the data that nobody has seen before these files were written. It follows from the files, so a
 * grade can be repeated, and writing that data into them changes it. White space does not count, so that a file gets
 * the same grade however it was saved.
 */
export function deriveUnseenSeed(files: Files): number {
  const bare = Object.keys(files)
    .sort()
    .map((name) => [name, typeof files[name] === 'string' ? files[name].replaceAll(/\s/g, '') : files[name]])
  return FIRST + (Number.parseInt(sha256(JSON.stringify(bare)).slice(0, 12), 16) % COUNT)
}

/**
 * Tells a learner why a check that passed in the page fails here. Nobody has tried a check on this data either, so it
 * counts only if the lesson's own solution passes it: `ofSolution` runs the checks with these ids on that.
 */
export async function withUnseenFailures(
  verdict: Verdict,
  unseenSeed: number,
  ofSolution: (ids: string[]) => Promise<Verdict>,
): Promise<Verdict> {
  const failed = verdict.results.filter(isFailure)
  const onlyUnseen = failed.filter(({ id }) => failed.every((one) => one.id !== id || one.seed === unseenSeed))
  if (verdict.error !== '' || onlyUnseen.length === 0) return verdict
  const solution = await ofSolution(onlyUnseen.map(({ id }) => id))
  if (solution.error !== '') return { ...verdict, error: solution.error }
  const results = verdict.results.map((result): CheckResult => {
    if (!onlyUnseen.includes(result)) return result
    const isFair = !solution.results.some((one) => one.id === result.id && one.seed === unseenSeed && isFailure(one))
    return isFair
      ? { ...result, message: `With different data from the lesson's (seed ${unseenSeed}): ${result.message}` }
      : { ...result, outcome: 'skipped', message: `The lesson's own solution fails this check on seed ${unseenSeed}.` }
  })
  return computeVerdict(results, '')
}
