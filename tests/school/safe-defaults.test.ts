import { sql } from 'kysely'
import { describe, expect, it } from 'vitest'
import type { OwnStanding, OwnSubmission } from '../../src/contract/school-learner.ts'
import type { ClassPolicies, Roster } from '../../src/contract/school-teach.ts'
import type { Grade } from '../../src/grading/grader.ts'
import { SAFE_DEFAULTS } from '../../src/school/database/migrations/021-safe-defaults.ts'
import { DAY } from '../../src/school/limits.ts'
import { recordGrade } from '../../src/school/submissions/record-grade.ts'
import { candidate, examClass } from './candidate.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'
import { addGraded } from './grades.ts'
import { EXAM, examCourse } from './tiny-exam.ts'

const test = useSchool(
  [],
  { '01-first-endpoint/checks/test_more.py': 'def test_more(lab):\n    pass\n' },
  examCourse([LESSON]),
)

async function newClass() {
  const made = await examClass(test, { holdsResults: true })
  const { classId, instructor, path } = made
  const set = (address: string, body: object) => test.json(instructor, 'PUT', `${path}/${address}`, body)
  const policyOf = async (lesson: string) =>
    (await test.json<ClassPolicies>(instructor, 'GET', `${path}/policies`))[lesson]!
  return {
    ...{ ...made, set, policyOf },
    /** Sends every field, as the page does. */
    edit: async (lesson: string, change: object) =>
      set(`policies/${lesson}`, { ...(await policyOf(lesson)), ...change }),
    standing: async (who: Person, id: string) =>
      (await test.json<OwnStanding[]>(who, 'GET', `${path}/standings`)).find(({ lesson }) => lesson === id)!,
    handIn: (who: Person, points: number) =>
      addGraded(test, classId, who, { points, pointsMax: test.school.syllabus.get(LESSON)!.pointsMax }),
    async sit(points: number, who?: Person) {
      const sitting = await candidate(test, made, who)
      test.time += 1000
      await sitting.tell(1, { isHandedIn: true })
      const { id } = (await sitting.submissions()).at(-1)!
      const score = { points, pointsMax: 14 }
      const result = { ...score, passed: points >= 12, needed: 12, reason: '', skills: [], marks: [] }
      await recordGrade(test.school, id, id, { ...score, problem: '', checks: [], sitting: result } as unknown as Grade)
      return sitting
    },
  }
}

const HELD = { isHeld: true, points: null }

describe('[SC174] unless somebody chooses otherwise', () => {
  it('an exam has one attempt, and its result waits until it is released', async () => {
    const { sit, standing, set } = await newClass()
    const { who, begin, exam } = await sit(13)
    expect((await begin()).status).toBe(409)
    test.time += 10 * DAY
    expect(await standing(who, EXAM)).toMatchObject(HELD)
    expect((await exam()).sittings).toMatchObject([{ isHeld: true, result: null }])
    await set('scheme', { lessons: { [EXAM]: { release: 'at-once' } } })
    expect(await standing(who, EXAM)).toMatchObject({ points: 13 })
  })

  it('exams and withheld checks wait for a deadline, whatever else has been saved', async () => {
    const { sit, handIn, standing, set, edit } = await newClass()
    await set('scheme', { lessons: { [EXAM]: { weight: 2 }, [LESSON]: { weight: 2 } } })
    const { who } = await sit(13)
    await handIn(who, 3)
    expect(await standing(who, LESSON)).toMatchObject({ points: 3 })
    for (const lesson of [EXAM, LESSON]) await edit(lesson, { due: test.time + DAY })
    expect([await standing(who, EXAM), await standing(who, LESSON)]).toMatchObject([HELD, HELD])
    test.time += 2 * DAY
    expect(await standing(who, EXAM)).toMatchObject({ points: 13, weight: 2, attemptsAllowed: 1 })
    expect(await standing(who, LESSON)).toMatchObject({ points: 3, attemptsAllowed: null })
  })
})

it('[SC174] a choice outlasts later saves, and a copy of the class has nothing released', async () => {
  const { classId, instructor, path, handIn, standing, set, edit, policyOf } = await newClass()
  const who = await test.addPerson('learner', classId)
  await set('scheme', { lessons: { [LESSON]: { release: 'at-once' }, [EXAM]: { release: 'at-once' } } })
  await set('scheme', { lessons: { [LESSON]: { weight: 2 } } })
  await edit(EXAM, { attempts: null })
  for (const lesson of [EXAM, LESSON]) await edit(lesson, { due: test.time + DAY })
  await handIn(who, 3)
  expect([await standing(who, LESSON), await policyOf(EXAM)]).toMatchObject([{ points: 3 }, { attempts: null }])

  const { id } = await test.json<{ id: string }>(instructor, 'POST', `${path}/copies`, { name: 'Next', days: 7 })
  expect(await test.json(await test.addPerson('learner', id), 'GET', `/api/classes/${id}/standings`)).toMatchObject([
    { release: 'deadline', weight: 2 },
    { release: 'deadline', attemptsAllowed: null },
  ])
})

/** Takes the migration's columns away, and runs it on what is left. */
async function upgrade(): Promise<void> {
  const statements = [
    'alter table policies drop has_default_attempts',
    'alter table classes drop shown_until',
    'alter table invitations drop entry_id',
    'alter table users drop is_name_confirmed',
    ...SAFE_DEFAULTS,
    'update members set grades_revision = gen_random_uuid()',
  ]
  for (const statement of statements) await sql.raw(statement).execute(test.school.db)
}

/** Saves a rule as release 1.1 did, with every field. */
const saveOldPolicy = (class_id: string, attempts: number | null) =>
  test.school.db
    .insertInto('policies')
    .values({ class_id, lesson: EXAM, late: 1, penalty_per_day: 0, attempts })
    .execute()

describe('[SC175] in a school of release 1.1', () => {
  it('no limit stays only where it replaced one, and every sitting that was allowed still counts', async () => {
    const [unset, lifted] = [await newClass(), await newClass()]
    await saveOldPolicy(unset.classId, null)
    for (const attempts of [2, null]) await saveOldPolicy(lifted.classId, attempts)
    const { who } = await unset.sit(5)
    await unset.decide(who, { comment: 'Kept.' })
    await unset.sit(13, who)
    const running = await candidate(test, unset, who)
    await upgrade()

    expect([await unset.policyOf(EXAM), await lifted.policyOf(EXAM)]).toMatchObject([
      { attempts: 1 },
      { attempts: null },
    ])
    expect(await unset.standing(who, EXAM)).toMatchObject({ points: 13, attemptsAllowed: 3, comment: 'Kept.' })
    test.time += 1000
    await running.tell(1, { isHandedIn: true })
    expect((await running.begin()).status).toBe(409)
    expect(await unset.standing(who, EXAM)).toMatchObject({ points: 13, isPassed: true })
    expect(await unset.standing((await unset.sit(14)).who, EXAM)).toMatchObject(HELD)
  })

  it('“at once” stays only where it was chosen, and a result that was shown stays in sight', async () => {
    const [unset, chosen] = [await newClass(), await newClass()]
    for (const { edit } of [unset, chosen]) await edit(LESSON, { due: test.time + DAY })
    await test.releaseAtOnce(unset.classId, LESSON)
    await chosen.set('scheme', { lessons: { [LESSON]: { release: 'at-once' } } })
    const [early, late, other] = [
      await test.addPerson('learner', unset.classId),
      await test.addPerson('learner', unset.classId),
      await test.addPerson('learner', chosen.classId),
    ]
    await unset.handIn(early, 3)
    await upgrade()

    await unset.handIn(late, 4)
    await chosen.handIn(other, 4)
    expect(await unset.standing(early, LESSON)).toMatchObject({ points: 3 })
    expect(await unset.standing(late, LESSON)).toMatchObject(HELD)
    expect(await chosen.standing(other, LESSON)).toMatchObject({ points: 4 })
    await unset.handIn(early, 5)
    expect(await unset.standing(early, LESSON)).toMatchObject(HELD)
    expect(await test.json<OwnSubmission[]>(early, 'GET', `/api/account/submissions/${LESSON}`)).toMatchObject([
      { result: { isHeld: true, points: 0 } },
      { result: { points: 3 } },
    ])
  })

  it('[SC176] [SC178] a roster admits only its people, and only names that others gave are confirmed', async () => {
    const { classId, instructor, path, set } = await newClass()
    const { db } = test.school
    const [own, renamed, fromCollege, linked] = await Promise.all(
      ['A', 'B', 'C', 'D'].map((name) => test.addPerson('learner', classId, name)),
    )
    await set(`members/${renamed!.id}`, { name: 'B2', entry: null })
    for (const { id } of [fromCollege!, linked!])
      await db.insertInto('oidc_identities').values({ user_id: id, issuer: 'college', subject: id }).execute()
    for (const who of [own!, linked!]) await test.json(who, 'POST', '/api/account/recovery-codes')
    await db.updateTable('classes').set({ is_roster_only: false }).execute()
    await upgrade()

    const { isRosterOnly, members } = await test.json<Roster>(instructor, 'GET', `${path}/members`)
    const confirmed = members.filter(({ isNameConfirmed }) => isNameConfirmed).map(({ name }) => name)
    expect([isRosterOnly, confirmed]).toEqual([true, ['B2', 'C']])
  })
})
