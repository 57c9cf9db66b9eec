import { sql, type Selectable } from 'kysely'
import type { Db, Tables } from '../database/tables.ts'

/** `lessons`: those that the class `to` has. Work in any other stays where it is. */
export interface Move {
  user: string
  from: string
  to: string
  lessons: readonly string[]
  author: string
  at: Date
}

/** These say who is in a class. Every other table with a class and a user holds a learner's records. */
const MEMBERSHIP = ['members', 'former_learners', 'roster_entries']

/** Finds them in the catalogue, so that a new one cannot be forgotten. `key`: the columns of the primary key. */
async function listRecordTables(db: Db): Promise<{ name: string; columns: string[]; key: string[] }[]> {
  const { rows } = await sql<{ name: string; columns: string[]; key: string[] }>`
    select relname::text as name, json_agg(attname) as columns,
      coalesce(json_agg(attname) filter (where attnum = any(indkey)), '[]') as key
    from pg_class t join pg_attribute on attrelid = t.oid and attnum > 0 and not attisdropped
      left join pg_index on indrelid = t.oid and indisprimary
    where relkind = 'r' and relnamespace = current_schema()::regnamespace
    group by relname having count(*) filter (where attname in ('class_id', 'user_id')) = 2
    order by 1`.execute(db)
  return rows.filter(({ name }) => !MEMBERSHIP.includes(name))
}

/** [SC121] Gives a learner's records to another class, beside those that it has of them. `db` is a transaction. */
export async function moveRecords(db: Db, move: Move): Promise<void> {
  const { user, from, to, lessons } = move
  const merged = await mergeDecisions(db, move)
  await moveSittings(db, move)
  // [DF28] The new class draws its own challenges.
  await sql`delete from defence_sittings where class_id = ${from} and user_id = ${user} and begun_at is null`.execute(
    db,
  )
  for (const { name, columns, key } of await listRecordTables(db)) {
    const fits = columns.includes('lesson') ? sql`(lesson is null or lesson = any(${lessons}::text[]))` : sql`true`
    const moves = sql`class_id = ${from} and user_id = ${user} and ${fits}`
    if (key.includes('class_id')) {
      // Such a table has only a latest state, such as the last run of Check. That of the new class stands.
      const rest = sql.join(key.filter((column) => column !== 'class_id').map((column) => sql.id(column)))
      await sql`delete from ${sql.id(name)} where ${moves}
        and (${rest}) in (select ${rest} from ${sql.id(name)} where class_id = ${to} and user_id = ${user})`.execute(db)
    }
    await sql`update ${sql.id(name)} set class_id = ${to} where ${moves}`.execute(db)
  }
  await sql`update marks set class_id = ${to} where class_id = ${from}
    and submission_id in (select id from submissions where class_id = ${to} and user_id = ${user})`.execute(db)
  if (merged.length > 0) await db.insertInto('decisions').values(merged).execute()
  // Applying the old class's regrade must not change grades in the new one.
  await sql`delete from regrade_results using regrades, submissions one
    where regrades.id = regrade_id and regrades.class_id = ${from} and applied_at is null
      and one.id = submission_id and one.class_id = ${to} and one.user_id = ${user}`.execute(db)
}

/** Numbers the sittings of both classes in the order in which they began. */
async function moveSittings(db: Db, { user, from, to, lessons }: Move): Promise<void> {
  // The numbers must be unique after each row, so they are negative at first.
  await sql`update sittings set class_id = ${to}, attempt = -number from (
      select id, row_number() over (partition by lesson order by begun_at, attempt, id) as number from sittings
      where class_id in (${from}, ${to}) and user_id = ${user} and lesson = any(${lessons}::text[])
    ) ordered where ordered.id = sittings.id`.execute(db)
  await sql`update sittings set attempt = -attempt where class_id = ${to} and user_id = ${user} and attempt < 0`.execute(
    db,
  )
}

/** Only the latest decision counts, so where both classes have made one, a new one has to say what both said. */
async function mergeDecisions(db: Db, { user, from, to, lessons, author, at }: Move) {
  const latest = await db
    .selectFrom('decisions')
    .distinctOn(['lesson', 'class_id'])
    .selectAll()
    .where('user_id', '=', user)
    .where('class_id', 'in', [from, to])
    .orderBy('lesson')
    .orderBy('class_id')
    .orderBy('id', 'desc')
    .execute()
  const common = latest.filter(({ lesson }) => lessons.includes(lesson)).sort((a, b) => a.id - b.id)
  return [...Map.groupBy(common, ({ lesson }) => lesson)].flatMap(([lesson, [earlier, later]]) => {
    if (later === undefined) return []
    const reason = 'Combines the decisions of two classes, after a move.'
    return [{ class_id: to, user_id: user, lesson, at, author_id: author, reason, ...combine(earlier!, later) }]
  })
}

type Decision = Selectable<Tables['decisions']>

/** What both have granted is granted once. Where they contradict each other, the later one stands. */
function combine(earlier: Decision, later: Decision) {
  const { points, points_max } = later.points === null ? earlier : later
  const { extra_attempts, attempts_from } = earlier.extra_attempts > later.extra_attempts ? earlier : later
  return {
    extension:
      (earlier.extension?.getTime() ?? 0) > (later.extension?.getTime() ?? 0) ? earlier.extension : later.extension,
    points,
    points_max,
    late: later.late ?? earlier.late,
    excused: earlier.excused || later.excused,
    comment: [...new Set([earlier.comment, later.comment])].filter((text) => text !== '').join('\n\n'),
    extra_attempts,
    attempts_from: JSON.stringify(attempts_from),
    extra_minutes: Math.max(earlier.extra_minutes, later.extra_minutes),
    bonus: Math.max(earlier.bonus, later.bonus),
  }
}
