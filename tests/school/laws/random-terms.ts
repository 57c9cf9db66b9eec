import * as fc from 'fast-check'
import type { Campus } from './campus.ts'
import { checkTerm } from './check-term.ts'
import { anyTerm } from './steps.ts'
import { Tally } from './tally.ts'

/** Throws with a shrunk term if a law fails. */
export async function checkRandomTerms(campus: Campus, numRuns: number, seed: number): Promise<Tally> {
  const tally = new Tally()
  // With a bias, many terms would be nearly empty.
  const property = fc.asyncProperty(fc.noBias(anyTerm), (term) => checkTerm(campus, term, tally))
  await fc.assert(property, { numRuns, seed })
  return tally
}
