import { formatDay, MINUTES, type Plan } from '../../stores/review/schedule.ts'
import { countText } from '../../../views/reducers/units.ts'

interface ReviewsText {
  figure: string
  detail: string
  isDue: boolean
}

/** It names only what fits into today, because a backlog would be a reproach. */
export function reviewsText({ today, more, done, next }: Pick<Plan, 'today' | 'more' | 'done' | 'next'>): ReviewsText {
  if (today.length > 0) {
    const minutes = today.reduce((sum, { kind }) => sum + MINUTES[kind], 0)
    return {
      figure: `${countText(today.length, 'item')} for today`,
      detail: `About ${countText(minutes, 'minute')}.`,
      isDue: true,
    }
  }
  const day = next && formatDay(next)
  const detail =
    more.length > 0
      ? 'There is more tomorrow.'
      : day
        ? `The next review is on ${day}.`
        : 'What you learn comes back here, just before you would forget it.'
  return { figure: done > 0 ? 'Done for today' : 'Nothing is due', detail, isDue: false }
}
