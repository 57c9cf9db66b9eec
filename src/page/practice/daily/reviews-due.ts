import { formatDay, MINUTES, postponedText } from './stores/schedule.ts'
import type { Plan } from '../review/stores/history.ts'
import { countText } from '../../../views/reducers/units.ts'

interface ReviewsText {
  figure: string
  detail: string
  isDue: boolean
}

/** It names a backlog only after today's ten minutes, because at first it would be a reproach. */
export function reviewsText({ today, more, postponed, done, next }: Plan): ReviewsText {
  if (today.length > 0) {
    const minutes = today.reduce((sum, { kind }) => sum + MINUTES[kind], 0)
    return {
      figure: `${countText(today.length, 'item')} for today`,
      detail: `About ${countText(minutes, 'minute')}.`,
      isDue: true,
    }
  }
  if (postponed > 0) return { figure: 'Today’s ten minutes are done', detail: postponedText(postponed), isDue: false }
  const day = next && formatDay(next)
  const detail =
    more.length > 0
      ? 'You can review more tomorrow.'
      : day
        ? `The next review is on ${day}.`
        : 'What you learn appears here for review, just before you are likely to forget it.'
  return { figure: done > 0 ? 'Done for today' : 'Nothing is due', detail, isDue: false }
}
