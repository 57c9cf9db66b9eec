import { listEditionsOf1_1 } from './editions-of-1-1.ts'
import type { LessonInEdition } from '../../contract/lesson.ts'

/** What a piece of work reveals about the edition on which it was done. */
interface Clues<L> {
  /** The id that it names, if any. */
  edition: string | undefined
  /** Whether it can have been done on this edition, judging by its files. */
  fits(lesson: L): boolean
}

/**
 * [Z10] Finds the edition of a piece of work, for the page, the grader and the school. `editions` has the current one
 * first, and then the latest. If the work names one of them, no other will do. Otherwise this returns all that fit it,
 * the likeliest first.
 */
export function findEditions<L extends Pick<LessonInEdition, 'edition' | 'isUnnamed'>>(
  { edition, fits }: Clues<L>,
  editions: readonly L[],
): L[] {
  if (edition === undefined)
    return editions.filter(fits).sort((a, b) => Number(b.isUnnamed ?? false) - Number(a.isUnnamed ?? false))
  const named = editions.find((one) => one.edition === edition)
  return (named ? [named] : editions).filter(fits)
}

/** The same for work on a lesson. Work that names no edition is from release 1.1 or before, which may have archived none. */
export function findLessonEditions(
  clues: Clues<LessonInEdition>,
  editions: readonly LessonInEdition[],
): LessonInEdition[] {
  const found = findEditions(clues, editions)
  return clues.edition !== undefined || found[0]?.isUnnamed ? found : found.flatMap(listEditionsOf1_1)
}
