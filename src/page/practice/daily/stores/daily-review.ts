import { buildStarterFiles } from '../../../../contract/milestones.ts'
import type { CourseReviews, Review } from '../../../../contract/review.ts'
import { applyHunks } from '../../../../course/diff/apply-diff.ts'
import type { Lesson, LessonCard } from '../../../shared/stores/contract.ts'
import type { ProgressStore } from '../../../shared/stores/progress/progress.ts'
import { openBench, type BenchPorts } from '../../trial/stores/bench.ts'
import { recordAttempt, type IsAsked, type Plan } from '../../review/stores/history.ts'
import { listOwnItems } from './own-challenge.ts'
import { planDailyReview, reachedItems } from './schedule.ts'
import { summariseDay, type DaySummary } from './summary.ts'
import type { OpenPull, Pulls } from '../../review/stores/grade.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'
import type { BasePorts } from '../../../shared/stores/ports.ts'

export interface DailyReview extends Pulls {
  /** False in a site without solutions, and in a course whose lessons have no reviews. */
  hasPulls: boolean
  plan(isAsked: IsAsked): Promise<Plan>
  summarise(isAsked: IsAsked): Promise<DaySummary>
}

interface Course {
  cards: readonly LessonCard[]
  reviews: CourseReviews
  /** Loads the lesson's first variant, on which its reviews are proved. */
  loadLesson(id: string): Promise<Lesson>
}

type Ports = BenchPorts & Pick<BasePorts, 'now'>

export interface ReviewApp extends AppStores {
  /** Loaded when first used. */
  dailyReview?(): Promise<DailyReview>
}

export function createDailyReview(course: Course, progress: ProgressStore, ports: Ports): DailyReview {
  const { cards, reviews } = course
  async function listItems(isAsked: IsAsked) {
    const { byLesson } = progress.getState()
    const results = cards.flatMap(({ id }) => byLesson[id] ?? [])
    const items = [...reachedItems(reviews, results), ...listOwnItems(results)]
    const exist = await Promise.all(items.map(async (item) => item.kind !== 'question' || isAsked(item)))
    return items.filter((_, i) => exist[i])
  }
  return {
    hasPulls: Object.keys(reviews).length > 0,
    plan: async (isAsked) => planDailyReview(await listItems(isAsked), ports.now()),
    summarise: async (isAsked) => summariseDay(await listItems(isAsked), reviews, ports.now()),
    record: (item, grade) => recordAttempt(progress, item, { at: ports.now(), grade }),
    async open({ lessonId, name }) {
      const review = reviews[lessonId]!.find((one) => one.name === name)!
      return openPull(review, await course.loadLesson(lessonId), ports)
    },
    release: () => ports.runtime.release?.(),
  }
}

function openPull(review: Review, lesson: Lesson, ports: Ports): OpenPull {
  const main = { ...buildStarterFiles(lesson), ...lesson.solution }
  return {
    review,
    main,
    openBench: () => openBench({ lesson, files: applyHunks(main, review.hunks), baseline: main }, ports),
  }
}
