import reviews from 'virtual:reviews'
import { createDailyReview, type DailyReview } from '../stores/daily-review.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

export const openDailyReview = ({ cards, progress }: AppStores, ports: LabPorts): DailyReview =>
  createDailyReview(
    { cards, reviews, loadLesson: (id) => ports.verifier!.loadLesson(id, async () => 0) },
    progress,
    ports,
  )
