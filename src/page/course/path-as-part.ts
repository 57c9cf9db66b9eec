import type { LessonCard } from '../shared/stores/contract.ts'
import type { PathName } from '../shared/stores/settings.ts'
import { groupByPart, sortLessonCards, type CoursePart } from './lesson-position.ts'
import { isOnPath, RECORD_IDS } from './path-name.ts'
import { PATH_TITLES } from './paths.ts'

/** A part, or a path that pages treat like one. */
export type PartOrPath = CoursePart & { path?: PathName }

/** [D27] [D31] The paths of this course that have their own record. */
export const listPathsAsParts = (all: readonly LessonCard[]): Required<Omit<PartOrPath, 'topics' | 'language'>>[] =>
  (Object.entries(RECORD_IDS) as [PathName, string][]).flatMap(([path, id]) => {
    const cards = sortLessonCards(all).filter((card) => isOnPath(card, path))
    return cards.length === 0 ? [] : { id, title: PATH_TITLES[path], order: 0, cards, path }
  })

/** The part, or the path, that an address names. */
export const findPart = (cards: readonly LessonCard[], id: string): PartOrPath | undefined =>
  [...groupByPart(cards), ...listPathsAsParts(cards)].find((part) => part.id === id)
