import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { sql } from 'kysely'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ClassGroups } from '../../src/contract/school-scheme.ts'
import { signIn } from '../../src/school/accounts/sessions.ts'
import { applyChange, planChange } from '../../src/school/course/change.ts'
import { migrate } from '../../src/school/database/migrate.ts'
import { openDatabase } from '../../src/school/database/open.ts'
import type { Db } from '../../src/school/database/tables.ts'
import { readFacts } from '../../src/school/grades/facts.ts'
import { createApp } from '../../src/school/http/app.ts'
import { ROUTES } from '../../src/school/routes.ts'
import { openSchool } from '../../src/school/school.ts'
import { temporaryPostgres } from '../../tools/school/postgres.ts'
import { LESSON, ORIGIN, TestSchool, useSchool, type Person } from './fixture.ts'
import { teach } from './group-class.ts'
import { OldSchool } from './groups-of-1.1.ts'
import { cloneDatabase } from './template.ts'

/** It lends its course. */
const present = useSchool()

type Story = (old: OldSchool, id: string, users: string[], db: Db) => Promise<unknown>

const STORIES = {
  async orderly(old, id, [one, two, three], db) {
    await old.tick(id)
    for (const user of [one!, two!, three!]) await old.group(user, 'Red')
    await old.handIn(two!, 1)
    await old.handIn(one!, 2)
    await old.mark(one!, -1)
    for (const user of [one!, two!]) await old.see(user, 6)
    await sql`insert into defence_sittings (class_id, user_id, lesson, work_id, basis_hash, seed, begun_at)
      values (${id}, ${two}, 'a defence', ${await old.best(two!)}, '', '', ${new Date(old.time)})`.execute(db)
  },
  async miscorrected(old, id, [one, two, three, four, five]) {
    await old.tick(id)
    await old.group(one!, 'Red')
    for (const user of [two!, three!, four!]) await old.group(user, 'Blue')
    await old.handIn(two!, 0)
    await old.handIn(one!, 3)
    for (const user of [four!, five!]) await old.group(user, 'Red')
  },
  async tickedLater(old, id, [one, two]) {
    for (const user of [one!, two!]) await old.group(user, 'Red')
    await old.handIn(one!, 2)
    await old.tick(id)
  },
  async senderMoved(old, id, [one, two, three]) {
    await old.tick(id)
    for (const user of [one!, two!, three!]) await old.group(user, 'Red')
    await old.handIn(one!, 2)
    await old.move(one!, (await old.addClass(0)).id)
    await old.group(three!, null)
  },
} satisfies Record<string, Story>

const step = fc.record({
  what: fc.constantFrom('in', 'in', 'in', 'group', 'group', 'group', 'mark', 'mark', 'tick', 'move', 'delete'),
  who: fc.nat(4),
  n: fc.nat(3),
})

/** A term in two sections, most of whose learners begin in pairs. */
async function playTerm(old: OldSchool, steps: (typeof step extends fc.Arbitrary<infer T> ? T : never)[]) {
  const [{ id, users }, other] = [await old.addClass(5), await old.addClass(0)]
  for (const one of [id, other.id]) await old.tick(one)
  for (const [i, user] of users.entries()) await old.group(user, `Group ${i >> 1}`)
  for (const { what, who, n } of steps) {
    const user = users[who]!
    if (what === 'in') await old.handIn(user, n)
    else if (what === 'group') await old.group(user, n === 3 ? null : `Group ${n}`)
    else if (what === 'mark') await old.mark(user, -n)
    else if (what === 'tick') await old.tick(id, n > 0)
    else if (what === 'move') await old.move(user, other.id)
    else if (n === 0) await old.deleteAccount(user)
  }
}

describe.for(['embedded', 'server'] as const)('a school of release 1.1 on the %s database', (kind) => {
  const [test, closing] = [new TestSchool(), new AsyncDisposableStack()]
  const classes = new Map<string, { id: string; users: string[] }>()
  let before: Awaited<ReturnType<OldSchool['readFacts']>>

  async function createDatabase() {
    if (kind === 'server') return { url: closing.adopt(await temporaryPostgres(), (one) => one.end()).url }
    const root = closing.use(fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'school-'))).path
    return cloneDatabase(path.join(root, 'database'), 'empty')
  }

  beforeAll(async () => {
    const [{ course, syllabus, log }, location] = [present.school, await createDatabase()]
    const database = await openDatabase(location, log)
    await migrate(database.db, '019-pending-upgrades')
    await sql`insert into syllabus (lessons) values (${JSON.stringify([...syllabus.values()])})`.execute(database.db)
    const old = new OldSchool(database.db, syllabus.get(LESSON)!.pointsMax)
    for (const [name, story] of Object.entries<Story>(STORIES)) {
      const { id, users } = await old.addClass(5)
      await story(old, id, users, database.db)
      classes.set(name, { id, users })
    }
    for (const steps of await fc.sample(fc.array(step, { minLength: 4, maxLength: 14 }), { seed: 1, numRuns: 60 }))
      await playTerm(old, steps)
    before = await old.readFacts()
    await database.close()

    test.school = closing.adopt(await openSchool(location, { course, log, now: () => test.time }), (one) => one.close())
    await applyChange(test.school, await planChange(test.school, { seconds: 300 }))
    test.app = createApp(test.school, ORIGIN, ROUTES)
  })
  afterAll(() => closing.disposeAsync())

  async function upgraded(story: keyof typeof STORIES) {
    const { id, users } = classes.get(story)!
    const people: Person[] = []
    for (const user of users) people.push({ id: user, token: (await signIn(test.school.db, user, test.time)).token })
    return { ...teach(test, id, await test.addPerson('instructor', id)), people }
  }

  it('[SC155] leaves everybody the same hand-ins and marks, whatever has happened in their term', async () => {
    for (const { class_id, user_id, hand_ins, latest } of before) {
      const facts = (await readFacts(test.school.db, class_id, [user_id])).get(user_id)!.get(LESSON)
      const handIns = facts?.handIns.map((one) => [one.fingerprint, one.summary!.points, one.mark?.adjustment ?? null])
      expect([handIns ?? [], facts?.mark?.adjustment ?? null]).toEqual([hand_ins, latest])
    }
  })

  it('[SC155] stores an orderly group’s work once, keeps its defence, and has news only for who had some', async () => {
    const { id, people, standingOf, get, group, points } = await upgraded('orderly')
    const [{ db }, [one, two, three]] = [test.school, people as [Person, Person, Person]]
    const standings = [await standingOf(one), await standingOf(two), await standingOf(three)]
    expect(standings.map((own) => [own.points, 'news' in own])).toEqual([
      [6, false],
      [6, false],
      [6, true],
    ])
    const count = async (table: 'submissions' | 'marks') =>
      (await db.selectFrom(table).select('id').where('class_id', '=', id).execute()).length
    expect([await count('submissions'), await count('marks')]).toEqual([2, 1])
    const sittings = await db.selectFrom('defence_sittings').select('work_id').where('class_id', '=', id).execute()
    expect(sittings).toEqual([{ work_id: standings[0]!.best }])
    expect((await get<ClassGroups>('groups')).lessons).toMatchObject([{ isKept: false }])
    await group({ none: [three] })
    expect(await points(people)).toEqual([6, 6, null, null, null])
  })

  it('[SC155] keeps the grades of a correction that went wrong, until the instructor applies the groups', async () => {
    const { people, group, points, get } = await upgraded('miscorrected')
    expect(await points(people)).toEqual([3, 0, 0, 0, 0])
    expect((await get<ClassGroups>('groups')).lessons).toMatchObject([{ isKept: true }])
    await group({}, { lessons: [LESSON] })
    expect(await points(people)).toEqual([3, 0, 0, 3, 3])
    await group({ none: [people[4]!] })
    expect(await points(people)).toEqual([3, 0, 0, 3, null])
  })

  it('[SC155] shares work that was done alone only on request, and later work at once', async () => {
    const { people, group, points, handIn } = await upgraded('tickedLater')
    const pair = people.slice(0, 2)
    expect(await points(pair)).toEqual([2, null])
    await handIn(pair[0]!, 1)
    expect(await points(pair)).toEqual([2, 1])
    await group({}, { lessons: [LESSON] })
    expect(await points(pair)).toEqual([2, 2])
  })

  it('[SC155] never takes away the copy of a sender who has moved, nor gives their work to new partners', async () => {
    const { people, group, points } = await upgraded('senderMoved')
    await group({}, { lessons: [LESSON] })
    expect(await points([people[1]!])).toEqual([2])
    const moved = test.school.db.selectFrom('members').select('class_id').where('user_id', '=', people[0]!.id)
    const { class_id } = await moved.executeTakeFirstOrThrow()
    const other = teach(test, class_id, await test.addPerson('instructor', class_id))
    const pair = [people[0]!, await test.addPerson('learner', class_id)]
    await other.tick()
    await other.group({ Red: pair })
    expect(await other.points(pair)).toEqual([2, null])
  })
})
