import { createStore, type StoreApi } from 'zustand/vanilla'
import type { IsAsked, Plan } from '../../review/stores/history.ts'
import type { ReviewApp } from './daily-review.ts'

interface DueReview {
  /** Today's review; null until it has been planned. */
  review: Plan | 'failed' | null
  /** Plans it again, and never rejects. */
  refresh(this: void, isAsked: IsAsked): Promise<void>
}

const NO_REVIEW: Plan = { today: [], more: [], postponed: 0, done: 0, next: null }

export const dueReviewOf = (app: ReviewApp): StoreApi<DueReview> => app.storeOf(createDueReview)

function createDueReview(app: ReviewApp): StoreApi<DueReview> {
  let rounds = 0
  /** Without results there is nothing to plan, and no need to download the reviews. */
  const plan = async (isAsked: IsAsked): Promise<Plan> =>
    (Object.keys(app.progress.getState().byLesson).length > 0 && (await (await app.dailyReview?.())?.plan(isAsked))) ||
    NO_REVIEW
  return createStore<DueReview>((set) => ({
    review: null,
    async refresh(isAsked) {
      const round = ++rounds
      const review = await plan(isAsked).catch(() => 'failed' as const)
      if (round === rounds) set({ review })
    },
  }))
}
