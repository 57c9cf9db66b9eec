import { selectRequiredLessons } from '../../contract/course-editions.ts'
import type { LessonCard } from '../shared/stores/contract.ts'
import type { PathName } from '../shared/stores/settings.ts'
import { hasOwnRecord, isOnPath } from './path-name.ts'

export type CoursePart = LessonCard['part'] & { cards: LessonCard[] }

export function groupByPart(cards: readonly LessonCard[]): CoursePart[] {
  const parts = new Map<string, CoursePart>()
  for (const card of sortLessonCards(cards)) {
    const part = parts.get(card.part.id) ?? { ...card.part, cards: [] }
    part.cards.push(card)
    parts.set(card.part.id, part)
  }
  return [...parts.values()]
}

export const sortLessonCards = (cards: readonly LessonCard[]): LessonCard[] =>
  [...cards].sort((a, b) => a.part.order - b.part.order || a.order - b.order)

/** A lesson's place in the course. */
export interface LessonPosition {
  part: CoursePart
  /** Counted among the `of` required lessons of its part, from 1. It is 0 for an optional lesson. */
  number: number
  of: number
  /** The learner's path, on which its neighbours are. */
  path?: PathName
  previous: LessonCard | undefined
  next: LessonCard | undefined
}

/** Whether a lesson is the last of its part. The part's review comes next, unless the part has only this lesson. */
export const isFollowedByReview = ({ number, of, path = 'all' }: LessonPosition): boolean =>
  !hasOwnRecord(path) && number === of && number > 1

/**
 * [U45] Says where a lesson is among those of its part that are on the path, or on the whole of a path with its own record. Returns ''
 * if it is not in the course.
 */
export function placeText(cards: readonly LessonCard[], id: string, name: PathName): string {
  const card = cards.find((one) => one.id === id)
  if (card === undefined) return ''
  if (card.isOfClass) return 'For your class'
  const counted = selectRequiredLessons(
    sortLessonCards(cards).filter((one) => isOnPath(one, name) && (hasOwnRecord(name) || one.part.id === card.part.id)),
  )
  if (counted.includes(card)) return `Lesson ${counted.indexOf(card) + 1} of ${counted.length}`
  return card.isFurther ? 'Further study' : card.isOptional ? 'Optional' : 'Not on your path'
}

/**
 * Returns a lesson's place in the course; null if it is not in the course, such as a folder. Its neighbours are
 * those on `path`.
 */
export function findLessonPosition(cards: readonly LessonCard[], id: string, path = cards): LessonPosition | null {
  const ordered = sortLessonCards(path)
  const at = ordered.findIndex((card) => card.id === id)
  const part = groupByPart(cards).find((one) => one.id === ordered[at]?.part.id)
  if (part === undefined) return null
  const required = selectRequiredLessons(part.cards)
  return {
    part,
    number: required.findIndex((card) => card.id === id) + 1,
    of: required.length,
    previous: ordered[at - 1],
    next: ordered[at + 1],
  }
}
