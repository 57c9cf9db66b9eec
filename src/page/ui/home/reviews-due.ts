import type { AppStores, LessonProgress } from '../../stores/index.ts'
import { formatDay, MINUTES, type Plan } from '../../stores/review/schedule.ts'
import { countText } from '../../../views/reducers/units.ts'

interface ReviewsText {
  figure: string
  detail: string
  isDue: boolean
}

/** Plans the review as its own page does, so that both count the same items. */
export async function describeReviews(
  { dailyReview, loadLesson }: AppStores,
  byLesson: Readonly<Record<string, LessonProgress>>,
): Promise<ReviewsText> {
  // Without results there is nothing to plan, and no need to download the reviews.
  if (Object.keys(byLesson).length === 0) return reviewsText({ today: [], more: [], done: 0, next: null })
  const plan = await (
    await dailyReview!()
  ).plan(async ({ lessonId, name }) => {
    const { extractQuestionHtml } = await import('../lesson/missed-questions.ts')
    return extractQuestionHtml(await loadLesson(lessonId), name) !== null
  })
  return reviewsText(plan)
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
