import { selectRequiredLessons } from '../../contract/course-editions.ts'
import type { LessonCard } from '../shared/stores/contract.ts'
import { isComplete } from '../shared/stores/progress/progress.ts'
import type { LessonProgress } from '../shared/stores/ports.ts'
import { countText } from '../../views/reducers/units.ts'
import type { PathName } from '../shared/stores/settings.ts'
import { isFollowedByReview, sortLessonCards, findLessonPosition, type LessonPosition } from './lesson-position.ts'
import { hasOwnRecord, isOnPath, RECORD_IDS } from './path-name.ts'

export const filterCoreLessons = (cards: readonly LessonCard[]): LessonCard[] =>
  selectRequiredLessons(cards).filter(({ isFurther }) => !isFurther)

/**
 * [D26] The core lessons that the learner has not passed, and does not need: they have tested out of their parts. A pass
 * with the solution tests out of nothing.
 */
export function listTestedOutLessons(
  cards: readonly LessonCard[],
  byLesson: Readonly<Record<string, LessonProgress>>,
): LessonCard[] {
  const parts = cards
    .filter(({ id, testsOut }) => testsOut && isComplete(byLesson[id]) && byLesson[id]!.aid !== 'solution')
    .map(({ part }) => part.id)
  return filterCoreLessons(cards).filter(({ id, part }) => parts.includes(part.id) && !isComplete(byLesson[id]))
}

/** [U45] The lessons of the learner's path, which progress counts and Continue and Next lead through, and the `current` one. */
export function getLearnerPath(
  cards: readonly LessonCard[],
  byLesson: Readonly<Record<string, LessonProgress>>,
  name: PathName,
  current = '',
): LessonCard[] {
  // A path's own record needs each of its lessons.
  const skipped = hasOwnRecord(name) ? [] : listTestedOutLessons(cards, byLesson)
  return cards.filter((card) => card.id === current || (isOnPath(card, name) && !skipped.includes(card)))
}

/** A lesson's place in the course, with its neighbours on the learner's path. */
export function findPositionOnPath(
  cards: readonly LessonCard[],
  id: string,
  byLesson: Readonly<Record<string, LessonProgress>>,
  name: PathName,
): LessonPosition | null {
  const place = findLessonPosition(cards, id, getLearnerPath(cards, byLesson, name, id))
  return place && { ...place, path: name }
}

/**
 * Returns the lesson that Continue opens: the one where the learner stopped, or the first unfinished one if that is
 * done. A lesson that was only looked at does not count, unless it is the very first, and nothing else is begun.
 * `edited`: the lessons that have edits, which need not have a result.
 */
export function nextLesson(
  cards: readonly LessonCard[],
  last: string,
  byLesson: Readonly<Record<string, LessonProgress>>,
  edited: readonly string[] = [],
): LessonCard | undefined {
  const ordered = sortLessonCards(cards)
  const open = (card: LessonCard) => !isComplete(byLesson[card.id])
  const isBegun = (card: LessonCard) =>
    byLesson[card.id] !== undefined ||
    edited.includes(card.id) ||
    (card === ordered[0] && Object.keys(byLesson).length + edited.length === 0)
  const left = ordered.find((card) => card.id === last && isBegun(card))
  if (left !== undefined && open(left)) return left
  const due = selectCountedLessons(ordered).filter(open)
  const after = left === undefined ? [] : ordered.slice(ordered.indexOf(left) + 1)
  return after.find((card) => due.includes(card)) ?? due[0] ?? left ?? ordered[0]
}

/** Where a learner goes next, and how the page names it. */
export interface NextDestination {
  path: string
  title: string
  note: string
  button: string
}

/** What follows the last lesson of a path. */
export const getPathEnd = (name: PathName = 'all'): NextDestination => ({
  title: 'You have reached the end',
  note: '',
  ...(hasOwnRecord(name)
    ? { path: `/part/${RECORD_IDS[name]}/review`, button: 'What you have learned' }
    : { path: '/certificate', button: 'Your certificate' }),
})

/** Returns where to go after this lesson is passed: the next lesson, the review of its part, or the path's end. */
export function findNextDestination(
  all: readonly LessonCard[],
  id: string,
  byLesson: Readonly<Record<string, LessonProgress>>,
  name: PathName,
): NextDestination {
  const cards = getLearnerPath(all, byLesson, name, id)
  const place = findLessonPosition(cards, id)
  if (!hasOwnRecord(name) && place !== null && isFollowedByReview(place))
    return {
      path: `/part/${place.part.id}/review`,
      title: `Review of part ${place.part.order}`,
      note: 'Next, a few minutes',
      button: `Review part ${place.part.order}`,
    }
  const next = findFollowingLesson(cards, id, byLesson)
  if (next === undefined) return getPathEnd(name)
  return { path: `/lesson/${next.id}`, title: next.title, note: `Next, ${next.minutes} min`, button: 'Next lesson' }
}

/** Returns the first unfinished lesson after this one. If there is none, it is one that was skipped. */
export function findFollowingLesson(
  cards: readonly LessonCard[],
  id: string,
  byLesson: Readonly<Record<string, LessonProgress>>,
): LessonCard | undefined {
  const isOpen = (card: LessonCard): boolean => card.id !== id && !isComplete(byLesson[card.id])
  const unfinished = cards.filter((card) => card.id === id || isOpen(card))
  return findLessonPosition(unfinished, id)?.next ?? selectRequiredLessons(sortLessonCards(cards)).find(isOpen)
}

/** Begins a sentence about earning a certificate. */
export const waysToCertificate = (cards: readonly LessonCard[]): string =>
  `Finish ${cards.some(({ isFurther }) => isFurther) ? 'the core path' : 'every lesson'}` +
  (cards.some(({ isExam }) => isExam) ? ' or pass the exam' : '')

/** [SC103] The lessons that progress counts. A class's own are among them, although no certificate requires those. */
export function selectCountedLessons(cards: readonly LessonCard[]): LessonCard[] {
  const required = selectRequiredLessons(cards)
  return cards.filter((card) => card.isOfClass || required.includes(card))
}

/** A learner's progress in a set of lessons, without the optional ones. */
export interface Standing {
  lessons: number
  finished: number
  points: number
  pointsMax: number
  minutes: number
  /** The minutes of the lessons that are not finished. */
  minutesLeft: number
}

export function summariseProgress(
  all: readonly LessonCard[],
  byLesson: Readonly<Record<string, LessonProgress>>,
): Standing {
  const cards = selectCountedLessons(all)
  // A school's grades have decimals.
  const sum = (of: (card: LessonCard) => number) =>
    Math.round(cards.reduce((total, card) => total + of(card), 0) * 100) / 100
  return {
    lessons: cards.length,
    finished: sum(({ id }) => (isComplete(byLesson[id]) ? 1 : 0)),
    points: sum(({ id, points }) => Math.min(points, byLesson[id]?.points ?? 0)),
    pointsMax: sum(({ points }) => points),
    minutes: sum(({ minutes }) => minutes),
    minutesLeft: sum(({ id, minutes }) => (isComplete(byLesson[id]) ? 0 : minutes)),
  }
}

/** Returns "2 of 4 lessons, 31 of 73 points". Before the first point, returns only the totals. */
export function standingText({ lessons, finished, points, pointsMax }: Standing): string {
  const all = [countText(lessons, 'lesson'), countText(pointsMax, 'point')]
  return points === 0 ? all.join(', ') : `${finished} of ${all[0]}, ${points} of ${all[1]}`
}

/** Returns "7 lessons", "3 of 7" or "Finished". */
export const finishedText = ({ lessons, finished }: Standing): string =>
  finished === 0 ? countText(lessons, 'lesson') : finished === lessons ? 'Finished' : `${finished} of ${lessons}`

/** Returns "45 minutes" or, rounded, "3 hours". */
export const lengthText = (minutes: number): string =>
  minutes < 60 ? countText(minutes, 'minute') : countText(Math.round(minutes / 60), 'hour')
