import type { SittingRules } from '../../../contract/sitting.ts'
import { DEFAULT_WORTH } from '../../../course/sitting/score.ts'
import { countText } from '../../../views/reducers/units.ts'

/** [U61] Says that a repair within the time for speed need not be in time for the customers. */
export function separateMarks({ budget, worth = DEFAULT_WORTH }: Pick<SittingRules, 'budget' | 'worth'>): string {
  return (
    `A quick fix earns ${countText(worth.inTime, 'point')}. Separately, you earn ${countText(worth.budget, 'point')} ` +
    `if at most ${countText(budget, 'ordinary customer')} ${budget === 1 ? 'is' : 'are'} let down by an error or a wrong result. ` +
    'An incident can exceed that limit well before the deadline for a quick fix, so even a quick fix can miss these points.'
  )
}
