import { toDefendedId, type Readiness } from '../../contract/school-defences.ts'
import type { LessonStanding } from '../../contract/school.ts'
import type { Learner } from '../classes/learners.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import type { Facts } from '../grades/facts.ts'
import { hasPassedDeadline } from '../grades/release.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import type { School } from '../school.ts'
import { findReopening, hasBegun, isRunning, listOutlines, type SittingOutline } from './sittings.ts'

/** Where one learner stands in a defence. */
export interface Candidacy {
  user: string
  /** In the lesson that is defended, and in the defence. */
  lesson: { standing: LessonStanding; facts: Facts | undefined }
  defence: { standing: LessonStanding; facts: Facts | undefined }
  /** The newest first. */
  begun: SittingOutline[]
  next: SittingOutline | undefined
}

const sort = (sittings: readonly SittingOutline[]) => ({
  begun: sittings.filter(hasBegun),
  next: sittings.find((one) => !hasBegun(one)),
})

/** In a transaction, give that as the school's `db`. */
export const loadCandidacy = async (
  school: School,
  class_id: string,
  lesson: string,
  user: string,
): Promise<Candidacy> => ({
  user,
  lesson: await loadExplainedStanding(school, class_id, user, toDefendedId(lesson)),
  defence: await loadExplainedStanding(school, class_id, user, lesson),
  ...sort(await listOutlines(school.db, { class_id, lesson, user_id: user })),
})

export async function listCandidacies(
  { db, syllabus }: School,
  class_id: string,
  lesson: string,
): Promise<(Candidacy & { learner: Learner })[]> {
  const ids = [toDefendedId(lesson), lesson]
  const entries = ids.map((id) => syllabus.get(id)!)
  const { rows } = await computeClassGrades(db, class_id, entries)
  const sittings = Map.groupBy(await listOutlines(db, { class_id, lesson }), ({ user_id }) => user_id)
  return rows.map(({ learner, facts, standings }) => {
    const standingIn = (i: number) => ({ standing: standings[i]!, facts: facts.get(ids[i]!) })
    const own = sort(sittings.get(learner.id) ?? [])
    return { user: learner.id, learner, lesson: standingIn(0), defence: standingIn(1), ...own }
  })
}

/** [DF22] Why there is nothing to draw for a candidate; null if there is. */
export function findReasonNotToDraw({ lesson, defence: { standing }, begun }: Candidacy): Readiness | null {
  if (begun.some(isRunning) || begun.length >= (standing.attemptsAllowed ?? Infinity)) return 'used'
  if (standing.isExcused || standing.isRetired) return 'excused'
  if (lesson.standing.best !== null) return null
  return lesson.standing.waiting > 0 ? 'grading' : 'missing'
}

/** [DF30] Whether a candidate is sitting the defence, may continue it, or has an attempt and time for it. */
export function canStillSit(one: Candidacy, now: number): boolean {
  if (one.begun.some((sitting) => isRunning(sitting) || findReopening(sitting, now))) return true
  const [{ due }, reason] = [one.defence.standing, findReasonNotToDraw(one)]
  return reason !== 'used' && reason !== 'excused' && (due === null || !hasPassedDeadline(due, now))
}

export const getPointsByHand = ({ defence: { standing } }: Candidacy): number | null =>
  standing.isOverridden ? standing.points : null

export const readinessOf = (one: Candidacy): Readiness =>
  findReasonNotToDraw(one) ?? one.next?.obstacle ?? (one.next?.challenge_ids ? 'ready' : 'drawing')
