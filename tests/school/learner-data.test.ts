import { randomUUID } from 'node:crypto'
import { sql } from 'kysely'
import { expect, it } from 'vitest'
import { newRecoveryCodes } from '../../src/school/accounts/recovery-codes.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'
import { recordGrade } from '../../src/school/submissions/record-grade.ts'
import type { GradedCheck } from '../../src/grading/grader.ts'

const test = useSchool()

const dataOf = (who: Person) => test.json<Record<string, Record<string, unknown>[]>>(who, 'GET', '/api/account/data')
const remove = (who: Person, name: string) => test.send(who, 'POST', '/api/account/deletion', { name })

async function learnerWithWork(name: string): Promise<Person> {
  const { db } = test.school
  const inClass = await test.addClass()
  const who = await test.addPerson('learner', inClass, name)
  await newRecoveryCodes(db, who.id)
  await test.json(who, 'PUT', `/api/drafts/${LESSON}`, { follows: 0, value: { version: {}, diff: name } })
  const id = randomUUID()
  const files = { 'orders/main.py': `# ${name}\0` }
  await test.json(who, 'PUT', `/api/classes/${inClass}/submissions/${id}`, { lesson: LESSON, files })
  const check = { id: 'withheld', title: 'withheld', message: 'withheld', hint: 'Look.', hash: '' }
  const checks: GradedCheck[] = [{ ...check, seed: 1, points: 1, outcome: 'failed', hidden: true }]
  await recordGrade(test.school, id, 'k', { points: 0, pointsMax: 1, problem: '', checks })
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

async function tablesWith({ id }: Person, among: object): Promise<string[]> {
  const found: string[] = []
  for (const table of Object.keys(among).filter((name) => !['users', 'marks'].includes(name)))
    if ((await sql`select from ${sql.id(table)} where user_id = ${id}`.execute(test.school.db)).rows.length > 0)
      found.push(table)
  return found
}

it('[SC17] deletes an account after a confirmation, and nobody else’s', async () => {
  const [own, other] = [await test.addPerson('learner', await test.addClass(), 'Own'), await learnerWithWork('Other')]
  await test.json(own, 'PUT', `/api/drafts/${LESSON}`, { follows: 0, value: { version: {}, diff: 'Own' } })
  const before = await dataOf(other)
  expect(await test.json(own, 'GET', '/api/account/deletion')).toEqual({ classes: [] })
  expect((await remove(own, 'Other')).status).toBe(422)
  expect((await remove(own, ' Own ')).status).toBe(204)
  expect((await test.send(own, 'GET', '/api/account')).status).toBe(401)
  expect(await tablesWith(own, before)).toEqual([])
  expect(await test.school.db.selectFrom('users').select('id').where('id', '=', own.id).execute()).toEqual([])
  expect(await dataOf(other)).toEqual(before)
})

it('[SC17] a class keeps what was handed in, until the owner erases that too', async () => {
  const [own, owner] = [await learnerWithWork('Leaves'), await test.addPerson('owner')]
  const tables = await dataOf(own)
  const erase = async () => (await test.send(owner, 'DELETE', `/api/deleted-accounts/${own.id}`)).status
  expect(await test.json(own, 'GET', '/api/account/deletion')).toEqual({ classes: ['A class'] })
  expect(await erase()).toBe(404)
  await remove(own, 'Leaves')
  expect((await test.send(own, 'GET', '/api/account')).status).toBe(401)
  expect(await tablesWith(own, tables)).toEqual(['class_events', 'members', 'submissions'])
  expect(await test.json(owner, 'GET', '/api/deleted-accounts')).toMatchObject([
    { name: 'Leaves', classes: ['A class'] },
  ])
  expect(await erase()).toBe(204)
  expect(await tablesWith(own, tables)).toEqual([])
  await test.school.db.deleteFrom('users').where('id', '=', owner.id).execute()
})

it('[SC16] [SC17] every table belongs to an account and goes with it, or is known to name nobody', async () => {
  const { rows } = await sql<{ name: string }>`
    select relname::text as name from pg_class one
    where relkind = 'r' and relnamespace = current_schema()::regnamespace and relname not like 'kysely%' and not exists (
      select from pg_constraint join pg_attribute on attrelid = conrelid and attnum = conkey[1]
      where conrelid = one.oid and confrelid = 'users'::regclass and confdeltype = 'c' and attname = 'user_id'
    )`.execute(test.school.db)
  // A mark goes with its submission.
  const deletedByHand = ['users', 'challenges', 'marks']
  const ofNobody = [
    'actions',
    'health',
    'badge_statuses',
    'classes',
    'course_group_work',
    'invitations',
    'issuers',
    'kept_lessons',
    'pending_upgrades',
    'policies',
    'served_course',
    'syllabus',
  ]
  // It has only the random id, which outlives the account so that a restore cannot bring that back.
  const ofBackups = ['deletions']
  // These name only their author, or go with a submission.
  const ofClasses = ['regrades', 'regrade_results', 'lesson_editions', 'class_lessons', 'lesson_schemes', 'rubrics']
  const ofExams = ['exam_editions', 'defences']
  // A login names its user only between two redirects, and expires after ten minutes.
  const ofPlatforms = ['choices', 'columns', 'courses', 'keys', 'logins', 'platforms'].map((name) => `lti_${name}`)
  // An attempt at a password has only hashes, and counts for five minutes.
  const ofSigningIn = ['oidc_logins', 'oidc_provider', 'password_attempts']
  expect(rows.map(({ name }) => name).sort()).toEqual(
    [...deletedByHand, ...ofNobody, ...ofSigningIn, ...ofClasses, ...ofExams, ...ofPlatforms, ...ofBackups].sort(),
  )
})

it('[SC17] the last owner stays, even if two leave at once', async () => {
  const owners = [await test.addPerson('owner'), await test.addPerson('owner')]
  const responses = await Promise.all(owners.map((owner) => remove(owner, 'owner')))
  expect(responses.map(({ status }) => status).sort()).toEqual([204, 409])
})
