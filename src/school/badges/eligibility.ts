import { selectRequiredLessons } from '../../contract/course-editions.ts'
import { toDefenceId } from '../../contract/school-defences.ts'
import { DOUBTS } from '../../contract/school-doubts.ts'
import type { LessonStanding } from '../../contract/school.ts'
import { readSelfReport } from '../../contract/self-report.ts'
import { listAchievements, getCourseTitle, isWithin, type Achievement } from '../../grading/certify/achievements.ts'
import type { Learner } from '../../grading/certify/awards.ts'
import type { Terms } from '../../grading/certify/conditions.ts'
import { shortId } from '../../grading/certify/register.ts'
import { listSupervisedScores } from '../defences/supervised-scores.ts'
import type { Call } from '../http/route.ts'
import { isHeld, withoutHeldResult } from '../grades/release.ts'
import { withoutMarks } from '../grades/standing.ts'
import { listExplainedStandings, listMemberStandings } from '../grades/standings.ts'
import { getBaseSchool } from '../lessons/class-view.ts'
import { buildIssuerProfile } from './issuer.ts'
import type { RegisteredBadge } from './register.ts'
import type { Offer } from '../../contract/school-teach.ts'
import { loadClassSettings } from '../classes/settings.ts'

/** The defaults of `faultline certify`. */
export const TERMS: Terms = { pass: 1, conditions: undefined }

export function listSchoolAchievements({ school, origin }: Pick<Call, 'school' | 'origin'>): Achievement[] {
  const lessons = [...getBaseSchool(school).course.lessons.values()].map(({ lesson }) => lesson)
  return listAchievements(getCourseTitle(lessons), selectRequiredLessons(lessons), buildIssuerProfile(origin).url)
}

/** [SC27] The caller's official grades in a class, as `faultline certify` reads them from a file of results. */
export async function loadCallerResults({ school, inClass, caller }: Call<'member'>): Promise<Learner> {
  // [SC103] Badges are the course's, whatever a class has added or withdrawn.
  const { lessons } = getBaseSchool(school).course
  const explained = await listExplainedStandings(school, inClass.id, caller.id)
  const standings = explained
    .map(({ standing }) => standing)
    .filter(({ lesson }) => lessons.has(lesson))
    .map((own) => withoutHeldResult(own, school.now()))
    .map((own) => ({ ...own, ...withoutMarks(own) }))
  const isSitting = (id: string): boolean => lessons.get(id)!.lesson.sitting !== undefined
  const bestSittings = standings.flatMap(({ lesson, best }) => (best !== null && isSitting(lesson) ? [best] : []))
  const sittings =
    bestSittings.length === 0
      ? []
      : await school.db.selectFrom('submissions').select(['id', 'grade']).where('id', 'in', bestSittings).execute()
  const saved = await school.db
    .selectFrom('saved_work')
    .select(['lesson', 'value'])
    .where('user_id', '=', caller.id)
    .where('kind', '=', 'progress')
    .execute()
  const rows = standings.flatMap(({ lesson, points, pointsMax, best, attempts, isOverridden }) => {
    if (points === null) return []
    const sitting = sittings.find(({ id }) => id === best)?.grade?.sitting
    const reported = readSelfReport(saved.find((one) => one.lesson === lesson)?.value)
    const defence = explained.find(({ standing }) => standing.lesson === toDefenceId(lesson))
    return {
      learner: caller.id,
      lesson,
      points,
      pointsMax,
      evidence: '',
      attempts: Array.from({ length: attempts }, () => ({})),
      best: best === null ? null : { grade: { sitting }, reported },
      override: isOverridden ? {} : null,
      supervisedDefences: defence ? listSupervisedScores(defence, school.now()) : [],
    }
  })
  return { learner: caller.id, rows }
}

/** [SC171] Why no badge can rest on a grade yet; '' if one can. */
function explainWait(standing: LessonStanding, now: number): string {
  if (isHeld(standing, now)) return 'its results have not been released yet'
  if (standing.doubt !== '') return `it has no grade yet, because ${DOUBTS[standing.doubt].why}`
  return standing.points === null && standing.waiting > 0 ? 'it is waiting for the grader' : ''
}

/**
 * [SC27] Returns a function that says why an achievement is not awarded yet, whatever the grades. The course has to be
 * complete for the certificate that covers all of it, and no lesson counts before it opens.
 */
export async function loadAwardHolds({ school, inClass, caller }: Call<'member'>, all: readonly Achievement[]) {
  const { holdsCertificate } = await loadClassSettings(school.db, inClass.id)
  const standings = new Map((await listMemberStandings(school, inClass.id, caller.id)).map((own) => [own.lesson, own]))
  const most = Math.max(...all.map(({ lessons }) => lessons.length))
  return ({ name, lessons, isExam, isCorePath }: Achievement): Offer['missing'] => [
    ...lessons.flatMap(({ id, title }) => {
      const own = standings.get(id)
      if ((own?.opens ?? 0) > school.now()) return [{ title, reason: 'it has not opened yet' }]
      // [DF29] The badge will name the result of a defence that they have sat.
      const defence = standings.get(toDefenceId(id))
      const hasSat = defence && (defence.attempts > 0 || defence.waiting > 0 || defence.doubt !== '')
      return [own, hasSat ? defence : undefined].flatMap((one) => {
        const reason = one ? explainWait(one, school.now()) : ''
        return reason === '' ? [] : [{ title: one === own ? title : one!.title, reason }]
      })
    }),
    ...(holdsCertificate && !isExam && (lessons.length === most || isCorePath)
      ? [{ title: name, reason: 'your instructor releases this certificate when the course is complete' }]
      : []),
  ]
}

/**
 * [SC29] Returns the badge that rules out a new one: a valid one for the same achievement, or a revoked one for anything
 * within it. Badges from all classes count, so that joining another class does not undo a revocation.
 */
export function conflictingBadge(
  wanted: Achievement,
  all: readonly Achievement[],
  held: readonly RegisteredBadge[],
): RegisteredBadge | undefined {
  const within = all.filter((other) => isWithin(other, wanted)).map((other) => shortId(other.id))
  return (
    held.find(
      ({ achievement, revoked, links }) => achievement === shortId(wanted.id) && revoked === null && links !== null,
    ) ??
    held.find(({ achievement, revoked, isReplaceable }) => within.includes(achievement) && revoked && !isReplaceable)
  )
}
