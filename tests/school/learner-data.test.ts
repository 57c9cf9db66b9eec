import { randomUUID } from 'node:crypto'
import { sql } from 'kysely'
import { expect, it } from 'vitest'
import { newRecoveryCodes } from '../../src/school/accounts/recovery-codes.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'

const test = useSchool()

const dataOf = (who: Person) => test.json<Record<string, Record<string, unknown>[]>>(who, 'GET', '/api/account/data')
const remove = (who: Person, name: string) => test.send(who, 'POST', '/api/account/deletion', { name })

async function learnerWithWork(name: string): Promise<Person> {
  const { db } = test.school
  const inClass = await test.addClass()
  const who = await test.addPerson('learner', inClass, name)
  await newRecoveryCodes(db, who.id)
  await test.json(who, 'PUT', `/api/drafts/${LESSON}`, { follows: 0, value: { version: {}, diff: name } })
  const files = { 'orders/main.py': `# ${name}\0` }
  await test.json(who, 'PUT', `/api/classes/${inClass}/submissions/${randomUUID()}`, { lesson: LESSON, files })
  const checks = [{ title: 'withheld', seed: 1, outcome: 'failed', hidden: true, message: 'withheld', hint: 'Look.' }]
  const grade = JSON.stringify({ points: 0, pointsMax: 1, problem: '', checks })
  await db.updateTable('submissions').set({ key: 'k', grade }).where('user_id', '=', who.id).execute()
  return who
}

it('[SC16] the download has all of one’s own rows, also in a new table, and no secret', async () => {
  const [own, other] = [await learnerWithWork('Own'), await learnerWithWork('Other')]
  const { db } = test.school
  await sql`create table added (user_id uuid references users on delete cascade, n int, api_token text)`.execute(db)
  await sql`insert into added select id, n, 'withheld' from users, generate_series(1, 60) n`.execute(db)

  const data = await dataOf(own)
  expect(data).toMatchObject({
    users: [{ name: 'Own' }],
    members: [{ role: 'learner' }],
    saved_work: [{ value: { diff: 'Own' } }],
    submissions: [{ files: { 'orders/main.py': '# Own\0' }, grade: { checks: [{ hint: 'Look.' }] } }],
  })
  expect(new Set(data['added']!.map(({ n }) => n)).size).toBe(60)
  expect(JSON.stringify(data)).not.toMatch(new RegExp(`withheld|"hash"|Other|${other.id}`))
})

it('[SC17] deletes an account after a confirmation, and nobody else’s', async () => {
  const [own, other] = [await learnerWithWork('Own'), await learnerWithWork('Other')]
  const before = await dataOf(other)
  expect((await remove(own, 'Other')).status).toBe(422)
  expect((await remove(own, ' Own ')).status).toBe(204)
  expect((await test.send(own, 'GET', '/api/account')).status).toBe(401)
  for (const table of Object.keys(before).filter((name) => name !== 'users')) {
    const { rows } = await sql`select from ${sql.id(table)} where user_id = ${own.id}`.execute(test.school.db)
    expect([table, rows]).toEqual([table, []])
  }
  expect(await dataOf(other)).toEqual(before)
})

it('[SC16] [SC17] every table belongs to an account and goes with it, or is known to name nobody', async () => {
  const { rows } = await sql<{ name: string }>`
    select relname::text as name from pg_class one
    where relkind = 'r' and relnamespace = current_schema()::regnamespace and relname not like 'kysely%' and not exists (
      select from pg_constraint join pg_attribute on attrelid = conrelid and attnum = conkey[1]
      where conrelid = one.oid and confrelid = 'users'::regclass and confdeltype = 'c' and attname = 'user_id'
    )`.execute(test.school.db)
  const deletedByHand = ['users', 'challenges']
  const ofNobody = ['badge_statuses', 'classes', 'invitations', 'issuers', 'policies', 'served_course']
  // A login names its user only between two redirects, and expires after ten minutes.
  const ofPlatforms = ['choices', 'columns', 'courses', 'keys', 'logins', 'platforms'].map((name) => `lti_${name}`)
  expect(rows.map(({ name }) => name).sort()).toEqual([...deletedByHand, ...ofNobody, ...ofPlatforms].sort())
})

it('[SC17] the last owner stays, even if two leave at once', async () => {
  const owners = [await test.addPerson('owner'), await test.addPerson('owner')]
  const responses = await Promise.all(owners.map((owner) => remove(owner, 'owner')))
  expect(responses.map(({ status }) => status).sort()).toEqual([204, 409])
})
