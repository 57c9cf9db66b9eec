import * as z from 'zod/mini'
import type { School } from '../school.ts'
import { identifyProduct } from './product.ts'
import type { Figure } from './score.ts'
import { fetchAllPages, SCOPES, toServiceUrl } from './services.ts'
import type { Mismatch, Platform } from './tables.ts'

const TYPE = 'application/vnd.ims.lis.v2.resultcontainer+json'
const numberField = z.nullish(z.coerce.number())
const pageSchema = z.array(
  z.object({ userId: z.coerce.string(), resultScore: numberField, resultMaximum: numberField }),
)
/** A platform may round a score to two decimal places of its own maximum. */
const ROUNDING = 0.0051

/** What the instructor reads beside the names of the learners. */
export const MISMATCH_TEXTS: Record<Mismatch, string> = {
  cut: 'The platform has capped the grade at the maximum, so bonus points are missing there. Moodle keeps them once its administrator turns on “Unlimited grades” in the general settings for grades. Then send all grades again.',
  other:
    'The platform shows a different grade from the school. Moodle does that if the grade was typed or imported there, until you clear “Overridden”, or if the column has a multiplier or an offset. Correct the grade on either side, and send all grades again.',
  unconfirmed:
    'The grade is above the maximum, and the platform did not say whether it has kept the bonus points. Compare it with the platform’s gradebook.',
}

/** A learner's place in a platform's gradebook. */
export interface Cell {
  platform: Platform
  url: string
  subject: string
}

/**
 * [SC168] Reads back what a platform has made of a score. Moodle reports success when it cuts a bonus, and when it
 * keeps a grade that was typed there. Canvas does neither. Others may apply a score later, so only a bonus is checked.
 */
export async function findMismatch(school: School, cell: Cell, figure: Figure | null): Promise<Mismatch | null> {
  const product = identifyProduct(cell.platform)
  const isAboveMaximum = figure !== null && figure.scoreGiven > figure.scoreMaximum
  if (product === 'canvas' || (product === 'other' && !isAboveMaximum)) return null
  try {
    const { resultScore = null, resultMaximum } = (await readResult(school, cell)) ?? {}
    if (figure === null || resultScore === null) return figure === null && resultScore === null ? null : 'other'
    const maximum = resultMaximum ?? 1
    const isClose = (expected: number): boolean => Math.abs(resultScore - expected) < ROUNDING
    if (isClose((figure.scoreGiven / figure.scoreMaximum) * maximum)) return null
    return isAboveMaximum && isClose(maximum) ? 'cut' : 'other'
  } catch (err) {
    // The score has arrived, so this is no reason to send it again.
    school.log.warn({ err, url: cell.url }, 'a score was not read back')
    return isAboveMaximum ? 'unconfirmed' : null
  }
}

async function readResult(school: School, { platform, url, subject }: Cell) {
  const address = new URL(toServiceUrl(url, 'results'))
  address.searchParams.set('user_id', subject)
  const request = { url: address.href, scope: SCOPES.readResults, type: TYPE }
  const pages = await fetchAllPages(school, platform, request, pageSchema, 'a list of results')
  return pages.flat().find(({ userId }) => userId === subject)
}
