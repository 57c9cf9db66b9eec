import { sql } from 'kysely'
import { TOTAL, type LinkedClass } from '../../contract/school-lti.ts'
import type { Attention } from '../../contract/school-teach.ts'
import { plural } from '../../lib/plural.ts'
import { listClassLearners, type Learner } from '../classes/learners.ts'
import type { Db } from '../database/tables.ts'
import type { School } from '../school.ts'
import { MISMATCH_TEXTS } from './read-back.ts'

/** How many learners a problem names. */
const FEW = 5
const HAS_PROBLEM = sql`problem <> '' or (state = 'sent' and mismatch is not null)`

/** The scores of a class's present learners. A platform takes none for somebody who has left. */
const selectClassScores = (db: Db, classId: string) =>
  db
    .selectFrom('lti_scores')
    .innerJoin('lti_columns', 'id', 'column_id')
    .innerJoin('members', (join) =>
      join.onRef('members.user_id', '=', 'lti_scores.user_id').onRef('members.class_id', '=', 'lti_columns.class_id'),
    )
    .where('lti_columns.class_id', '=', classId)
    .where('role', '=', 'learner')

/** [SC45, SC81, SC84] What the platform has of a class's grades. Null if the class has no platform. */
export async function linkedClass({ db, syllabus }: School, classId: string): Promise<LinkedClass | null> {
  const linked = await db.selectFrom('lti_courses').selectAll().where('class_id', '=', classId).executeTakeFirst()
  if (linked === undefined) return null
  const all = await db.selectFrom('lti_columns').selectAll().where('class_id', '=', classId).orderBy('id').execute()
  const groups = await selectClassScores(db, classId)
    .select(({ fn }) => ['id', 'state', 'problem', 'mismatch', fn.countAll().as('count')])
    .select(sql<string[] | null>`json_agg(members.user_id) filter (where ${HAS_PROBLEM})`.as('users'))
    .groupBy(['id', 'state', 'problem', 'mismatch'])
    .orderBy('problem')
    .orderBy('mismatch')
    .execute()
  const learners = groups.some(({ users }) => users) ? await listClassLearners(db, classId) : []
  const order = [...syllabus.keys()]
  const titleOf = (lesson: string): string => syllabus.get(lesson)?.title ?? (lesson === TOTAL ? 'Total' : lesson)
  const columns = all
    .sort((a, b) => order.indexOf(a.lesson) - order.indexOf(b.lesson))
    .map(({ id, lesson }) => {
      const own = groups.filter((group) => group.id === id)
      const counts = { waiting: 0, retrying: 0, failed: 0, differs: 0, sent: 0 }
      for (const { state, mismatch, count } of own)
        counts[state === 'sent' && mismatch ? 'differs' : state] += Number(count)
      const lines = own.flatMap(({ users, problem, mismatch }) =>
        users ? [`${namesOf(learners, users)}: ${problem || MISMATCH_TEXTS[mismatch!]}`] : [],
      )
      return { id, title: titleOf(lesson), counts, problem: lines.join('\n') }
    })
  const graded = await gradedLessons(db, classId)
  const hasNoColumn = (lesson: string): boolean => graded.has(lesson) && !all.some((one) => one.lesson === lesson)
  const withoutColumn = [...syllabus.values()].filter((one) => one.pointsMax > 0 && hasNoColumn(one.id))
  return {
    hasRoster: linked.platform_id !== null,
    columns,
    withoutColumn: withoutColumn.map(({ title }) => title),
    columnsProblem: linked.columns_problem,
  }
}

/** [SC84] [SC168] For the class's first page: the grades that the platform has refused, or shows differently. */
export async function unsentScores({ db }: School, classId: string): Promise<Attention[]> {
  const { refused, differing } = await selectClassScores(db, classId)
    .select(sql<number>`count(*) filter (where state in ('retrying', 'failed'))::int`.as('refused'))
    .select(sql<number>`count(*) filter (where state = 'sent' and mismatch is not null)::int`.as('differing'))
    .executeTakeFirstOrThrow()
  const sentences = [
    refused > 0 && `The learning platform has not accepted ${plural(refused, 'grade')}.`,
    differing > 0 && `The learning platform’s gradebook differs from the school’s in ${plural(differing, 'grade')}.`,
  ].filter(Boolean)
  return sentences.length === 0 ? [] : [{ kind: 'scores', text: sentences.join(' ') }]
}

function namesOf(learners: readonly Learner[], users: readonly string[]): string {
  const wanted = new Set(users)
  const some = learners.filter(({ id }) => wanted.has(id)).slice(0, FEW)
  const names = some.map(({ name, entry }) => {
    const id = entry?.studentNumber || entry?.email
    return id ? `${name} (${id})` : name
  })
  const rest = users.length - some.length
  return new Intl.ListFormat('en-GB').format(rest > 0 ? [...names, `${rest} more`] : names)
}

async function gradedLessons(db: Db, classId: string): Promise<Set<string>> {
  const { rows } = await sql<{ lesson: string }>`
    select lesson from (
      select user_id, lesson from held_submissions where class_id = ${classId} and key is not null
      union all select user_id, lesson from decisions where class_id = ${classId} and points is not null
    ) graded join members using (user_id)
    where class_id = ${classId} and role = 'learner' group by lesson`.execute(db)
  return new Set(rows.map(({ lesson }) => lesson))
}
