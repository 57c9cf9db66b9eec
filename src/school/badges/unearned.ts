import { DOUBTS } from '../../contract/school-doubts.ts'
import type { Attention } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import type { Achievement } from '../../grading/certify/achievements.ts'
import { describeShortfall } from '../../grading/certify/awards.ts'
import { shortId } from '../../grading/certify/register.ts'
import { plural } from '../../lib/plural.ts'
import { resolveLessonId } from '../course/syllabus.ts'
import { fetchRowsAsJson } from '../database/rows-as-json.ts'
import type { ClassGrades } from '../grades/class-grades.ts'
import type { Facts } from '../grades/facts.ts'
import { hasFullPoints, withoutMarks } from '../grades/standing.ts'
import type { School } from '../school.ts'
import { listSchoolAchievements, TERMS } from './eligibility.ts'

type Lesson = Achievement['lessons'][number]

/** Why the grade would not earn a badge today; '' if it would. */
function explainFailure(lesson: Lesson, standing: LessonStanding, facts: Facts | undefined): string {
  const { points, pointsMax } = withoutMarks(standing)
  if (standing.doubt !== '') return `it has no grade, because ${DOUBTS[standing.doubt].why}`
  if (points === null) return 'it has no grade'
  const sitting = facts?.handIns.find(({ id }) => id === standing.best)?.summary?.sitting
  const result = { points, pointsMax, best: { grade: { sitting } }, override: standing.isOverridden ? {} : null }
  return describeShortfall(lesson, result, TERMS.pass)
}

/** [SC171] The valid badges of a class that its grades no longer support: the reason, by the badge's id. */
export async function findUnearnedBadges(
  school: School,
  classId: string,
  { lessons, rows }: ClassGrades,
): Promise<Map<string, string>> {
  const valid = await fetchRowsAsJson(
    school.db,
    school.db
      .selectFrom('badges')
      .innerJoin('badge_statuses', 'badge_statuses.id', 'badges.id')
      .select(['badges.id', 'user_id', 'achievement', 'lessons'])
      .where('class_id', '=', classId)
      .where('revoked', 'is', null)
      .where('token', 'is not', null),
  )
  if (valid.length === 0) return new Map()
  // The last step of an id does not depend on the school's address.
  const all = listSchoolAchievements({ school, origin: 'http://localhost' })
  const required = new Map(all.map((one) => [shortId(one.id), one.lessons]))
  const places = new Map(lessons.map(({ entry }, i) => [entry.id, i]))
  const holders = new Map(rows.map((row) => [row.learner.id, row]))

  function explain({ user_id, achievement, lessons: covered }: (typeof valid)[number]): string {
    const holder = holders.get(user_id)
    for (const lesson of required.get(achievement) ?? []) {
      const standing = holder?.standings[places.get(lesson.id) ?? -1]
      if (standing === undefined || (!lesson.sitting && hasFullPoints(standing))) continue
      // The badge may be older than the lesson.
      if (!covered.some((id) => resolveLessonId(school.syllabus, id) === lesson.id)) continue
      const reason = explainFailure(lesson, standing, holder!.facts.get(lesson.id))
      if (reason !== '') return `“${standing.title}” is no longer passed: ${reason}.`
    }
    return ''
  }
  return new Map(valid.map((badge) => [badge.id, explain(badge)] as const).filter(([, reason]) => reason !== ''))
}

/** [SC171] For the class's first page. */
export async function unearnedBadges(school: School, classId: string, grades: ClassGrades): Promise<Attention[]> {
  const { size } = await findUnearnedBadges(school, classId, grades)
  const text = `The grades no longer support ${plural(size, 'signed certificate')}, which anybody can still verify.`
  return size === 0 ? [] : [{ kind: 'unearned-badges', text }]
}
