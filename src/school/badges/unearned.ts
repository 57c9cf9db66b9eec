import { sql } from 'kysely'
import { DOUBTS } from '../../contract/school-doubts.ts'
import type { Attention } from '../../contract/school-teach.ts'
import type { LessonStanding } from '../../contract/school.ts'
import type { Achievement } from '../../grading/certify/achievements.ts'
import { describeShortfall } from '../../grading/certify/awards.ts'
import { shortId } from '../../grading/certify/register.ts'
import { plural } from '../../lib/plural.ts'
import { fetchRowsAsJson } from '../database/rows-as-json.ts'
import type { ClassGrades } from '../grades/class-grades.ts'
import type { Facts } from '../grades/facts.ts'
import { withoutMarks } from '../grades/standing.ts'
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

/** For each valid badge of a class, the lessons that its achievement has today and its holder does not pass. */
async function listFailures(school: School, classId: string, { lessons, rows }: ClassGrades) {
  const valid = await fetchRowsAsJson(
    school.db,
    school.db
      .selectFrom('badges')
      .innerJoin('badge_statuses', 'badge_statuses.id', 'badges.id')
      .select(['badges.id', 'user_id', 'achievement'])
      .where('class_id', '=', classId)
      .where('revoked', 'is', null)
      .where('token', 'is not', null),
  )
  if (valid.length === 0) return []
  // The last step of an id does not depend on the school's address.
  const all = listSchoolAchievements({ school, origin: 'http://localhost' })
  const required = new Map(all.map((one) => [shortId(one.id), one.lessons]))
  const places = new Map(lessons.map(({ entry }, i) => [entry.id, i]))
  const holders = new Map(rows.map((row) => [row.learner.id, row]))
  return valid.flatMap(({ id: badge, user_id, achievement }) =>
    (required.get(achievement) ?? []).flatMap((lesson) => {
      const [holder, place] = [holders.get(user_id), places.get(lesson.id)]
      if (holder === undefined || place === undefined) return []
      const reason = explainFailure(lesson, holder.standings[place]!, holder.facts.get(lesson.id))
      return reason === '' ? [] : [{ badge, entry: lessons[place]!.entry, reason }]
    }),
  )
}

/** [SC171] The valid badges of a class that its grades no longer support: the reason, by the badge's id. */
export async function findUnearnedBadges(
  school: School,
  classId: string,
  grades: ClassGrades,
): Promise<Map<string, string>> {
  const failures = await listFailures(school, classId, grades)
  if (failures.length === 0) return new Map()
  // A badge may be older than a lesson. The database compares them, because the lists of lessons are long.
  const asked = failures.map(({ badge, entry }, place) => ({ place, badge, ids: [entry.id, ...entry.formerIds] }))
  const { rows } = await sql<{ place: number }>`
    select min(place) as place
    from json_to_recordset(${JSON.stringify(asked)}::text::json) as asked (place int, badge uuid, ids text[])
      join badges on badges.id = asked.badge
    where jsonb_exists_any(lessons, ids) group by badge`.execute(school.db)
  const first = rows.map(({ place }) => failures[place]!)
  return new Map(first.map(({ badge, entry, reason }) => [badge, `“${entry.title}” is no longer passed: ${reason}.`]))
}

/** [SC171] For the class's first page. */
export async function unearnedBadges(school: School, classId: string, grades: ClassGrades): Promise<Attention[]> {
  const { size } = await findUnearnedBadges(school, classId, grades)
  const text = `After changes to grades, ${plural(size, 'signed certificate')} would no longer be earned, but can still be verified.`
  return size === 0 ? [] : [{ kind: 'unearned-badges', text }]
}
