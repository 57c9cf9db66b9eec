import type { LessonCard } from '../../src/contract/lesson.ts'
import type { LessonProgress } from '../../src/page/shared/stores/ports.ts'
import { sampleLesson } from './sample-lesson.ts'

const card = (id: string, part: number, order: number, more: Partial<LessonCard> = {}): LessonCard => ({
  ...sampleLesson,
  id,
  title: id,
  minutes: 30,
  order,
  part: { id: `p${part}`, title: `Part ${part}`, order: part },
  ...more,
})

/** A course with a primer, a short course, a core path and a test to pass in place of the first part. */
export const COURSE = [
  card('primer', 1, 0, { isOptional: true }),
  card('a', 1, 1, { isInShortCourse: true }),
  card('b', 1, 2, { isInShortCourse: true }),
  card('further', 1, 3, { isFurther: true }),
  card('test', 1, 4, { testsOut: true }),
  card('c', 2, 1),
  card('d', 2, 2, { isInShortCourse: true }),
  card('drill', 3, 1, { isInShortCourse: true, isSitting: true, daily: true }),
  card('exam', 3, 2),
]

export const passed = (...ids: string[]): Record<string, LessonProgress> =>
  Object.fromEntries(ids.map((id) => [id, { lessonId: id, passed: ['x'], total: 1, points: 1, pointsMax: 1 }]))

export const idsOf = (cards: readonly LessonCard[]): string[] => cards.map(({ id }) => id)
