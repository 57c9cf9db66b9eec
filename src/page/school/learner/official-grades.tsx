import type { ReactNode } from 'react'
import { createStore } from 'zustand/vanilla'
import type { OwnStanding } from '../../../contract/school-learner.ts'
import { countText } from '../../../views/reducers/index.ts'
import type { LessonCard } from '../../shared/stores/contract.ts'
import type { AppStores } from '../../shared/stores/app-stores.ts'
import type { LessonProgress } from '../../shared/stores/ports.ts'
import { awaitsGrade, awaitsRelease, canImprove, isPassedButNotHandedIn } from '../stores/standings.ts'
import type { LessonMark } from '../../shared/school-slots.ts'
import { Badge } from '../../design/index.ts'
import { dateText, gradeText } from '../grade-text.ts'
import styles from './learner.module.css'

/** [SC19] What a list of lessons shows to a learner: their grades in the present class, and not their runs of Check. */

type ByLesson = Readonly<Record<string, LessonProgress>>

/** The stores with the official points in place of those of Check, so that every tick, bar and sum follows them. */
export function officialStores(stores: AppStores, standings: readonly OwnStanding[], checked: ByLesson): AppStores {
  const byLesson: Record<string, LessonProgress> = {}
  const cards = stores.cards.map((card) => {
    const own = standings.find(({ lesson }) => lesson === card.id)
    const pointsMax = own?.isExcused ? 0 : (own?.pointsMax ?? card.points)
    const passed = own?.isPassed || own?.isExcused ? ['grade'] : []
    if (card.id in checked || passed.length > 0 || (own?.points ?? null) !== null || own?.waiting)
      byLesson[card.id] = { lessonId: card.id, passed, total: 1, points: own?.points ?? 0, pointsMax }
    return { ...card, points: pointsMax }
  })
  return { ...stores, cards, progress: createStore(() => ({ ...stores.progress.getState(), byLesson })) }
}

/** The lessons that have passed Check, but are not handed in. An exam hands itself in. */
export const listUnsubmittedLessons = (
  cards: readonly LessonCard[],
  standings: readonly OwnStanding[],
  checked: ByLesson,
): OwnStanding[] =>
  standings.filter(
    (one) =>
      cards.some(({ id, isExam }) => id === one.lesson && !isExam) && isPassedButNotHandedIn(one, checked[one.lesson]),
  )

export function buildLessonMarks(
  cards: readonly LessonCard[],
  standings: readonly OwnStanding[],
  checked: ByLesson,
  unsent: readonly OwnStanding[],
  edited: readonly string[] = [],
): Record<string, LessonMark> {
  const markOf = ({ id, points }: LessonCard): LessonMark => {
    const own = standings.find(({ lesson }) => lesson === id)
    if (own === undefined) return { share: 0, words: 'Grade not known', points: countText(points, 'point'), note: null }
    return {
      share: Math.min(1, (own.points ?? 0) / own.pointsMax),
      words: stateOf(own, id in checked || edited.includes(id)),
      points: hasGrade(own) ? gradeText(own) : countText(own.pointsMax, 'point'),
      note: <Note standing={own} isUnsent={unsent.includes(own)} />,
    }
  }
  return Object.fromEntries(cards.map((card) => [card.id, markOf(card)]))
}

const hasGrade = ({ points, isExcused }: OwnStanding): boolean => points !== null || isExcused

function stateOf(standing: OwnStanding, isBegun: boolean): string {
  if (standing.isSitting) return 'Running'
  if (standing.isPassed) return 'Passed'
  if (hasGrade(standing)) return 'Graded'
  if (awaitsGrade(standing)) return 'Handed in'
  return isBegun ? 'Begun' : 'Not started'
}

function badgeOf(standing: OwnStanding, isUnsent: boolean): ReactNode {
  const { isSitting, waiting, isLate, isExcused, isOverridden, submissions } = standing
  if (isSitting) return <Badge meaning="degraded">Running: continue it</Badge>
  if (isUnsent)
    return (
      <Badge meaning="degraded">
        {submissions.length === 0 ? 'Passed, not handed in' : 'Passed since you handed in'}
      </Badge>
    )
  if (waiting > 0) return <Badge>Waiting for its grade</Badge>
  if (standing.doubt !== '') return <Badge meaning="degraded">Handed in, no grade yet</Badge>
  if (awaitsRelease(standing)) return <Badge>Handed in, results pending</Badge>
  return isLate && !isExcused && !isOverridden && <Badge>Handed in late</Badge>
}

function Note({ standing, isUnsent }: { standing: OwnStanding; isUnsent: boolean }) {
  const date = !standing.isOpen || canImprove(standing) ? dateText(standing) : ''
  const badge = badgeOf(standing, isUnsent)
  if (!badge && date === '') return null
  return (
    <span className={styles.note}>
      {badge} {date}
    </span>
  )
}
