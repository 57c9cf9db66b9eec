import * as fc from 'fast-check'
import type { Campus } from './campus.ts'
import { checkTerm } from './check-term.ts'
import { anyTerm, type Term } from './steps.ts'
import { Tally } from './tally.ts'

/** Throws with a shrunk term if a law fails. */
export async function checkRandomTerms(campus: Campus, numRuns: number, seed: number): Promise<Tally> {
  const tally = new Tally()
  let [played, isShrinking] = [0, false]
  // A long search, and the shrinking after it, each take minutes, so both say how far they are.
  async function check(term: Term): Promise<void> {
    try {
      await checkTerm(campus, term, tally)
      if (!isShrinking && ++played % 50 === 0) process.stdout.write(`${played} terms have kept the laws.\n`)
    } catch (error) {
      if (!isShrinking) process.stdout.write(`Term ${played + 1} breaks a law, and is being shrunk: ${error}\n`)
      isShrinking = true
      throw error
    }
  }
  // With a bias, many terms would be nearly empty.
  await fc.assert(fc.asyncProperty(fc.noBias(anyTerm), check), { numRuns, seed })
  return tally
}
