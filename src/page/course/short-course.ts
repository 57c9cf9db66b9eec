import type { LessonCard } from '../shared/stores/contract.ts'
import { groupByPart, sortLessonCards, type CoursePart } from './lesson-position.ts'
import { SHORT_COURSE } from './next-lesson.ts'

/** [D27] The short course, for pages that treat it like a part; undefined if the course has none. */
export function findShortCourse(all: readonly LessonCard[]): CoursePart | undefined {
  const cards = sortLessonCards(all).filter(({ isInShortCourse }) => isInShortCourse)
  return cards.length === 0 ? undefined : { id: SHORT_COURSE, title: 'The short course', order: 0, cards }
}

/** The part, or the short course, that an address names. */
export const findPart = (cards: readonly LessonCard[], id: string): CoursePart | undefined =>
  (id === SHORT_COURSE ? findShortCourse(cards) : undefined) ?? groupByPart(cards).find((part) => part.id === id)
