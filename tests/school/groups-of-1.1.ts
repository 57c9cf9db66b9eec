import { randomUUID } from 'node:crypto'
import { sql } from 'kysely'
import type { Db } from '../../src/school/database/tables.ts'
import { toResultColumns } from '../../src/school/grades/result-summary.ts'
import { hashOf } from '../../src/school/secrets.ts'
import { LESSON } from './fixture.ts'
import { RUBRIC } from './group-class.ts'

/** Writes to a database of release 1.1 what that release wrote for group work in `LESSON`. */
export class OldSchool {
  time = Date.UTC(2026, 11, 1)
  readonly #db: Db
  readonly #pointsMax: number

  constructor(db: Db, pointsMax: number) {
    this.#db = db
    this.#pointsMax = pointsMax
  }

  async #rows<Row = { id: string }>(...query: Parameters<typeof sql>): Promise<Row[]> {
    return (await sql<Row>(...query).execute(this.#db)).rows
  }

  #now = (): Date => new Date((this.time += 1000))

  async addClass(size: number): Promise<{ id: string; users: string[] }> {
    const [id, users] = [randomUUID(), Array.from({ length: size }, () => randomUUID())]
    await this.#rows`insert into classes (id, name, created_at) values (${id}, 'A class', ${this.#now()})`
    await this.#rows`insert into rubrics (class_id, lesson, rubric, at)
      values (${id}, ${LESSON}, ${JSON.stringify(RUBRIC)}, ${this.#now()})`
    for (const [i, user] of users.entries()) {
      await this.#rows`insert into users (id, name, created_at) values (${user}, ${`Learner ${i + 1}`}, ${this.#now()})`
      await this.#join(id, user)
    }
    return { id, users }
  }

  #join = (id: string, user: string) =>
    this.#rows`insert into members (class_id, user_id, role, joined_at) values (${id}, ${user}, 'learner', ${this.#now()})`

  tick = (id: string, isGroupWork = true) =>
    this.#rows`insert into lesson_schemes values (${id}, ${LESSON}, ${JSON.stringify({ isGroupWork })})
      on conflict (class_id, lesson) do update set scheme = excluded.scheme`

  #partners = (user: string) =>
    this.#rows`select other.user_id as id from members own join members other using (class_id, group_name)
      join lesson_schemes using (class_id) join users on users.id = other.user_id
    where own.user_id = ${user} and other.user_id <> ${user} and (scheme->>'isGroupWork')::boolean and deleted_at is null
    order by name`

  async #copy(submission: string, user: string): Promise<void> {
    await this.#rows`update submissions set group_hand_in = id where id = ${submission} and group_hand_in is null`
    await this.#rows`insert into submissions (id, user_id, class_id, lesson, files, at, fingerprint, group_hand_in, key, grade, summary, failed)
      select gen_random_uuid(), ${user}::uuid, class_id, lesson, files, at, fingerprint, group_hand_in, key, grade, summary, failed
      from submissions where id = ${submission}`
  }

  async handIn(user: string, points: number): Promise<string> {
    const [id, result] = [randomUUID(), { points, pointsMax: this.#pointsMax, problem: '', checks: [] }]
    const { grade, summary, failed } = toResultColumns(id, result, { checks: '' })
    await this.#rows`insert into submissions (id, class_id, user_id, lesson, files, at, fingerprint, key, grade, summary, failed)
      select ${id}::uuid, class_id, user_id, ${LESSON}, ${JSON.stringify({ 'notes.txt': `${id}\0` })}::text::json,
        ${this.#now()}::timestamptz, ${id}::text, 'key', ${grade}::text::json, ${summary}::text::json, ${failed}::text::json
      from members where user_id = ${user}`
    for (const partner of await this.#partners(user)) await this.#copy(id, partner.id)
    return id
  }

  /** Whoever had no work got all that of the partner with the earliest, even from another group, and their latest mark. */
  async group(user: string, name: string | null): Promise<void> {
    await this.#rows`update members set group_name = ${name} where user_id = ${user}`
    if (await this.best(user)) return
    const partners = (await this.#partners(user)).map(({ id }) => id)
    const work = await this.#rows`select id from submissions where user_id = (
      select user_id from submissions where user_id = any(${partners}::uuid[]) order by at limit 1) order by at`
    for (const { id } of work) await this.#copy(id, user)
    await this.#rows`insert into marks (class_id, user_id, lesson, submission_id, choice, feedback, at)
      select own.class_id, own.user_id, own.lesson, own.id, choice, feedback, marks.at
      from marks join submissions theirs on theirs.id = submission_id join submissions own using (group_hand_in)
      where theirs.id = any(${work.map(({ id }) => id)}::uuid[]) and own.user_id = ${user} order by marks.id desc limit 1`
  }

  async best(user: string): Promise<string | undefined> {
    const all =
      await this.#rows`select id from submissions where user_id = ${user} order by summary->>'points' desc, at`
    return all[0]?.id
  }

  /** It went to each copy that counted. */
  async mark(user: string, adjustment: number): Promise<void> {
    const [best, at] = [(await this.best(user)) ?? null, this.#now()]
    const copies = await this.#rows<{ id: string; user_id: string }>`
      select one.id, one.user_id from submissions one join submissions own using (class_id)
      where own.id = ${best} and (one.id = own.id or one.group_hand_in = own.group_hand_in)`
    for (const { id, user_id } of copies)
      if ((await this.best(user_id)) === id)
        await this.#rows`insert into marks (class_id, user_id, lesson, submission_id, choice, feedback, at)
          select class_id, user_id, lesson, id, ${JSON.stringify({ items: [], adjustment })}::text::json,
            '{"text":"","comments":[]}', ${at}::timestamptz from submissions where id = ${id}`
  }

  /** Notes that the learner has seen their grade and their mark. */
  async see(user: string, points: number): Promise<void> {
    const [mark] = await this.#rows`select max(id) as id from marks where user_id = ${user}`
    const grade = `${points}/${this.#pointsMax + RUBRIC.pointsMax}`
    const seen = { work: await this.best(user), grade, words: hashOf(JSON.stringify(['', mark!.id, 0, 0])) }
    await this.#rows`insert into seen_grades select class_id, user_id, ${LESSON}, ${JSON.stringify(seen)}::text::json
      from members where user_id = ${user}`
  }

  async move(user: string, to: string): Promise<void> {
    await this.#rows`with gone as (delete from members where user_id = ${user} returning class_id, user_id)
      insert into former_learners (class_id, user_id, moved_to) select class_id, user_id, ${to}::uuid from gone
      on conflict do nothing`
    await this.#join(to, user)
    for (const table of ['submissions', 'marks'])
      await this.#rows`update ${sql.id(table)} set class_id = ${to} where user_id = ${user}`
  }

  deleteAccount = (user: string) => this.#rows`update users set deleted_at = ${this.#now()} where id = ${user}`

  /** All that each member's grade follows from: their hand-ins in order, each with its mark, and their latest mark. */
  readFacts = () =>
    this.#rows<{ class_id: string; user_id: string; hand_ins: unknown[]; latest: number | null }>`
      select class_id, user_id, (
        select coalesce(json_agg(json_build_array(left(fingerprint, 32), summary->'points',
          (select choice->'adjustment' from marks where submission_id = one.id order by id desc limit 1)) order by at), '[]')
        from submissions one where user_id = members.user_id
      ) as hand_ins, (select choice->'adjustment' from marks where user_id = members.user_id order by id desc limit 1) as latest
      from members`
}
