import { createEmptyCard, fsrs, Rating } from 'ts-fsrs'
import type { CourseReviews } from '../../../../contract/review.ts'
import { crc32 } from '../../../../lib/crc32.ts'
import type { LessonProgress } from '../../../shared/stores/ports.ts'
import { isComplete } from '../../../shared/stores/progress/progress.ts'
import { groupReviewAttempts, type Attempt, type Item, type Plan } from '../../review/stores/history.ts'

export const DAILY_MINUTES = 10
/** Estimates. */
export const MINUTES = { pull: 3, question: 1, own: 3 }

/** Whole days only, because the review is daily. Without fuzz, every device works out the same schedule. */
const scheduler = fsrs({ enable_short_term: false, enable_fuzz: false })
const RATINGS = {
  missed: Rating.Again,
  again: Rating.Again,
  hard: Rating.Hard,
  good: Rating.Good,
  easy: Rating.Easy,
} as const

/** An item that the learner may get. Without attempts, it is new. */
export type Scheduled = Item & { attempts: Attempt[] }

/** [RV5] A pull request shows its lesson's solution, so it waits until the learner has passed that. */
export function reachedItems(reviews: CourseReviews, results: readonly LessonProgress[]): Scheduled[] {
  return results.flatMap((result) => {
    const { lessonId } = result
    const history = groupReviewAttempts(result)
    const pulls = (isComplete(result) && Object.hasOwn(reviews, lessonId) ? reviews[lessonId]! : []).map(
      ({ name }): Scheduled =>
        history.find((one) => one.kind === 'pull' && one.name === name) ?? {
          lessonId,
          kind: 'pull',
          name,
          attempts: [],
        },
    )
    return [...history.filter(({ kind }) => kind === 'question'), ...pulls]
  })
}

/** Every challenge on the learner's own code is a new one, so these items have no due date. */
export const isOwn = ({ kind }: Item): boolean => kind === 'own'

/** The start of the local day, in ms since 1970. */
export const dayOf = (time: number): number => new Date(time).setHours(0, 0, 0, 0)

/** When an item with these attempts is due, in ms since 1970. */
export function dueOf(attempts: readonly Attempt[]): number {
  let card = createEmptyCard(attempts[0]!.at)
  for (const { at, grade } of attempts) card = scheduler.next(card, at, RATINGS[grade]).card
  return card.due.getTime()
}

/**
 * [RV14] What is due comes first, because its day was promised. New pull requests fill the time that is left.
 * [DF17] If there is time, it ends with a challenge on the code that has had none for longest.
 */
export function planDailyReview(all: readonly Scheduled[], now: number): Plan {
  const isToday = ({ at, grade }: Attempt): boolean => grade !== 'missed' && dayOf(at) === dayOf(now)
  const done = all.filter(({ attempts }) => attempts.some(isToday))
  const items = all.filter((item) => !isOwn(item))
  const known = items
    .filter(({ attempts }) => attempts.length > 0)
    .map((item) => ({ item, day: dayOf(dueOf(item.attempts)) }))
    .sort((a, b) => a.day - b.day)
  const isDue = ({ item, day }: (typeof known)[number]): boolean => day <= dayOf(now) && !done.includes(item)
  const due = known.filter(isDue).map(({ item }) => item)
  // Mixes the lessons, in the same way on every device.
  const rank = ({ lessonId, name }: Item): number => crc32(new TextEncoder().encode(`${lessonId} ${name}`))
  const fresh = items.filter(({ attempts }) => attempts.length === 0).sort((a, b) => rank(a) - rank(b))
  const lastOf = ({ attempts }: Scheduled): number => attempts.at(-1)?.at ?? 0
  const own = done.some(isOwn) ? [] : all.filter(isOwn).sort((a, b) => lastOf(a) - lastOf(b) || rank(a) - rank(b))

  const plan: Plan = {
    today: [],
    more: [],
    postponed: 0,
    done: done.length,
    next: known.find((one) => !isDue(one))?.day ?? null,
  }
  let left = DAILY_MINUTES - done.reduce((sum, { kind }) => sum + MINUTES[kind], 0)
  for (const item of [...due, ...own.slice(0, 1), ...fresh]) {
    const { lessonId, kind, name } = item
    const fits = MINUTES[kind] <= left
    if (fits) left -= MINUTES[kind]
    else if (due.includes(item)) plan.postponed++
    plan[fits ? 'today' : 'more'].push({ lessonId, kind, name })
  }
  plan.today.sort((a, b) => Number(isOwn(a)) - Number(isOwn(b)))
  return plan
}

/** Formats a day as "Thursday 7 January". */
export const formatDay = (day: number): string =>
  new Date(day).toLocaleDateString('en-GB', { weekday: 'long', day: 'numeric', month: 'long' })

/** [RV14] Names the items that are due, but did not fit into today. */
export const postponedText = (count: number): string =>
  `${count === 1 ? '1 more item is' : `${count} more items are`} due, and will be shown first tomorrow.`
