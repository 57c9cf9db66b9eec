import type { Act } from './acts.ts'
import { findDrawableValues, type DrawableValue } from './drawn-values.ts'
import { writeCheck, type CheckMetadata, type Fidelity } from './write-check.ts'

export interface FittedCheck extends Fidelity {
  text: string
  /** The solution passes it. If not, it is the plainest form, for the author to correct. */
  passes: boolean
}

/** Each value costs a run. */
const MAX_DRAWN_VALUES = 6

const FORMS = [
  { pauses: false, fields: true },
  { pauses: true, fields: true },
  { pauses: false, fields: false },
  { pauses: true, fields: false },
]

/**
 * [AU9] Writes the strictest check that the solution passes, and draws each value that the solution turns out to accept
 * in any form. A check starts from a fresh lab, so it may need the `earlier` acts that the author has left out. `passes`
 * runs a check on the solution.
 */
export async function fitCheck(
  acts: readonly Act[],
  earlier: readonly Act[],
  about: CheckMetadata,
  passes: (text: string) => Promise<boolean>,
): Promise<FittedCheck> {
  const failed = new Set<string>()
  async function attempt(fidelity: Fidelity): Promise<FittedCheck> {
    const text = writeCheck(acts, about, fidelity)
    if (!failed.has(text) && !(await passes(text))) failed.add(text)
    return { ...fidelity, text, passes: !failed.has(text) }
  }
  const forms = FORMS.flatMap((form) => [[], earlier].map((setUp) => ({ ...form, setUp })))
  for (const form of forms) {
    let best = await attempt({ ...form, drawn: [] })
    if (!best.passes) continue
    const drawables: DrawableValue[] = findDrawableValues([...form.setUp, ...acts]).slice(0, MAX_DRAWN_VALUES)
    for (const one of drawables) {
      const next = await attempt({ ...form, drawn: [...best.drawn, one] })
      if (next.passes) best = next
    }
    return best
  }
  return attempt({ ...forms[0]!, drawn: [] })
}
