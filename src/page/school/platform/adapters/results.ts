import { selectRequiredLessons } from '../../../../contract/course-editions.ts'
import type { LessonCard } from '../../../../contract/lesson.ts'
import type { LessonProgress } from '../../../shared/stores/ports.ts'
import { isComplete, type ProgressState } from '../../../shared/stores/progress/progress.ts'
import { hashLessonId, type ResumeData, type StoredResult } from './resume-data.ts'
import type { Standing } from './session.ts'

type Results = ProgressState['byLesson']

/** The highest score of unfinished work. It still is below 100 when a platform keeps two decimals. */
const ALMOST = 0.9999

const shareOf = (best: LessonProgress | undefined): number =>
  isComplete(best) ? 1 : Math.min(1, (best?.points ?? 0) / (best?.pointsMax || 1))

/** Returns the share of all points in the required lessons. Lessons that the learner has not opened count as 0. */
export function computePlatformStanding(all: readonly LessonCard[], results: Results): Standing {
  const cards = selectRequiredLessons(all)
  if (cards.length > 0 && cards.every(({ id }) => isComplete(results[id]))) return { score: 1, isComplete: true }
  const earned = cards.reduce((sum, { id, points }) => sum + points * shareOf(results[id]), 0)
  const possible = cards.reduce((sum, { points }) => sum + points, 0)
  return { score: Math.min(ALMOST, earned / (possible || 1)), isComplete: false }
}

/** Returns the results to store. Those of lessons that this edition lacks stay, in case a later one has them again. */
export function resultsToStore(
  cards: readonly LessonCard[],
  results: Results,
  stored: ResumeData,
): ResumeData['results'] {
  const own = cards.flatMap(({ id }): [string, StoredResult][] => {
    const best = results[id]
    return best === undefined || best.total === 0 ? [] : [[hashLessonId(id), { ...best, passed: best.passed.length }]]
  })
  return new Map([...stored.results, ...own])
}

/** The lessons that were split from this one, and those that were split from them. */
const listLaterHalves = (id: string, cards: readonly LessonCard[]): LessonCard[] =>
  cards.filter(({ splitFrom }) => splitFrom === id).flatMap((half) => [half, ...listLaterHalves(half.id, cards)])

/** Returns the platform's results in these lessons. */
export function readStoredResults(stored: ResumeData, cards: readonly LessonCard[]): LessonProgress[] {
  return cards.flatMap(({ id, points }) => {
    const result = stored.results.get(hashLessonId(id))
    if (result === undefined) return []
    // The names of the checks would take too much room, and the page shows only their number.
    // [D24] But a result from before a split, which is known by its points, has to name what has moved.
    const moved = result.pointsMax > points ? listLaterHalves(id, cards) : []
    const passed = Array.from({ length: result.passed }, (_, i) => moved[i]?.movedCheck ?? `check ${i + 1}`)
    return [{ ...result, lessonId: id, passed }]
  })
}

/** An equal result is not better: the page's own has more detail. */
export function isBetter(other: LessonProgress, results: Results): boolean {
  const own = results[other.lessonId]
  return other.total > 0 && !isComplete(own) && (isComplete(other) || !own?.total || other.points > own.points)
}
