import type { SittingRules } from '../../../contract/sitting.ts'
import { DEFAULT_WORTH } from '../../../course/sitting/score.ts'
import { countText } from '../../../views/reducers/units.ts'

/** [U61] Says that a repair within the time for speed need not be in time for the customers. */
export function separateMarks({ budget, worth = DEFAULT_WORTH }: Pick<SittingRules, 'budget' | 'worth'>): string {
  return (
    `A quick repair earns ${countText(worth.inTime, 'point')}. Separately, you earn ${countText(worth.budget, 'point')} ` +
    `if at most ${countText(budget, 'ordinary customer')} ${budget === 1 ? 'is' : 'are'} let down. An incident may let ` +
    'down that many well before the time for a quick repair is up.'
  )
}
