import reviews from 'virtual:reviews'
import type { StorePorts } from '../../../shared/stores/ports.ts'
import { createDailyReview, type DailyReview } from '../stores/daily-review.ts'
import type { AppStores } from '../../../shell/stores/stores.ts'

export const openDailyReview = ({ cards, progress }: AppStores, ports: StorePorts): DailyReview =>
  createDailyReview(
    { cards, reviews, loadLesson: (id) => ports.verifier!.loadLesson(id, async () => 0) },
    progress,
    ports,
  )
