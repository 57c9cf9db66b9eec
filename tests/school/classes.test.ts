import { randomUUID } from 'node:crypto'
import { expect, it, vi } from 'vitest'
import type {
  ClassOverview,
  ClassPolicies,
  GradePage,
  HistoryEntry,
  LearnerInLesson,
  Roster,
  SimilarPair,
} from '../../src/contract/school-teach.ts'
import type { Account, LessonStanding, Submission } from '../../src/contract/school.ts'
import { DAY } from '../../src/school/limits.ts'
import { recordGrade } from '../../src/school/submissions/record-grade.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'
import { downloadCodes } from './personal-links.ts'

const test = useSchool([LESSON], {
  'grading.yaml': 'lessons:\n  01-first-endpoint:\n    overrides:\n      "2002": {excused: true}\n',
})

const NO_DECISION = { extension: null, points: null, late: null, excused: false, comment: '' }
const NO_RULES = { due: null, late: 1, penaltyPerDay: 0, attempts: null }
const ROSTER = 'Name;Student number;Email\nLearner One;01001;one@school.example\nLearner Two;2002;two@school.example\n'

const refusal = async (...request: Parameters<typeof test.send>) => {
  const response = await test.send(...request)
  return `${response.status} ${await response.text()}`
}

async function classWithRoster() {
  const id = await test.addClass()
  const [instructor, path] = [await test.addPerson('instructor', id), `/api/classes/${id}`]
  const upload = (isPreview: boolean) =>
    test.json(instructor, 'PUT', `${path}/roster`, { name: 'class.csv', base64: btoa(ROSTER), isPreview })
  expect(await upload(true)).toMatchObject({ people: 2, columns: { studentNumber: 'Student number' } })
  expect(await test.json(instructor, 'GET', `${path}/members`)).toMatchObject({ notJoined: [] })
  await upload(false)
  const { link } = await test.json<{ link: string }>(instructor, 'POST', `${path}/invitations`, { role: 'learner' })
  const code = link.split('/').at(-1)
  const personal = await downloadCodes(test, instructor, path)
  const join = (who: Person, name?: string) =>
    refusal(who, 'POST', '/api/invitations/accept', { code: name === undefined ? code : personal[name] })
  return { id, instructor, path, join }
}

const attentionIn = async (instructor: Person, path: string) =>
  (await test.json<ClassOverview>(instructor, 'GET', `${path}/overview`)).attention.map(({ kind }) => kind)

it('[SC63] learners take their place on the roster, and its import keeps everybody else out', async () => {
  const { instructor, path, join } = await classWithRoster()
  const one = await test.addPerson('learner', undefined, 'Uno')
  expect(await join(one)).toContain('only for those on its roster')
  expect(await join(one, 'Learner One')).toMatch(/^200/)

  const { members, notJoined } = await test.json<Roster>(instructor, 'GET', `${path}/members`)
  expect(notJoined).toMatchObject([{ name: 'Learner Two' }])
  expect(await attentionIn(instructor, path)).toEqual(['grading-yaml', 'not-joined'])
  const { entry } = members.find(({ id }) => id === one.id)!
  await test.json(instructor, 'PUT', `${path}/members/${one.id}`, { name: 'Learner One', entry: entry!.id })
  expect((await test.json<GradePage>(instructor, 'GET', `${path}/grades?find=1001`)).rows).toMatchObject([
    { name: 'Learner One' },
  ])
  expect((await (await test.send(instructor, 'GET', `${path}/gradebook.csv`)).text()).split('\r\n')).toEqual([
    'Name,Account,Your first endpoint (11),Total,Out of,Student number,Email',
    `Learner One,${one.id},,0,11,01001,one@school.example`,
    'Learner Two,,,0,11,2002,two@school.example',
    '',
  ])
})

it('[SC4] grading.yaml finds a learner by their student number', async () => {
  const { instructor, path, join } = await classWithRoster()
  const two = await test.addPerson('learner')
  await join(two, 'Learner Two')
  expect(await test.json(two, 'GET', `${path}/standings`)).toMatchObject([{ isExcused: true }])
  expect(await attentionIn(instructor, path)).toEqual(['not-joined'])
})

it('[SC17] whoever deletes their account cannot join anew, and gets their grades back with a recovery code', async () => {
  const { id, instructor, path, join } = await classWithRoster()
  const first = await test.addPerson('learner', undefined, 'Learner One')
  await join(first, 'Learner One')
  await addGraded(test, id, first, { points: 4 })
  await test.json(first, 'POST', '/api/account/deletion', { name: 'Learner One' })
  const second = await test.addPerson('learner', undefined, 'learner  one')
  await test.json(instructor, 'PUT', path, { name: 'A class', isOpen: true, isRosterOnly: false })
  expect(await join(second)).toMatch(/^409.*recovery code/)
  expect(await join(second, 'Learner One')).toMatch(/^410/)
  const issued = await test.json(instructor, 'POST', `${path}/members/${first.id}/recovery-code`)
  const { token } = await test.json<Person>(null, 'POST', '/api/sessions/recovery', issued)
  expect(await test.json({ ...first, token }, 'GET', `${path}/standings`)).toMatchObject([{ points: 4, attempts: 1 }])
})

it('[SC5] keeps every decision with who and why, and lets nobody overwrite one unseen', async () => {
  const { id, instructor, learner, path } = await smallClass(test)
  const assistant = await test.addPerson('assistant', id)
  const cell = `${path}/members/${learner.id}/lessons/${LESSON}`
  await addGraded(test, id, learner, { points: 4 })
  const { revision: follows } = await test.json<LearnerInLesson>(assistant, 'GET', cell)
  test.time += 1
  await test.json(instructor, 'PUT', cell, { ...NO_DECISION, points: 9, reason: 'The file was cut off.', follows })
  expect(await refusal(assistant, 'PUT', cell, { ...NO_DECISION, comment: 'Good.', follows })).toMatch(/^409/)
  expect(await refusal(assistant, 'PUT', cell, { ...NO_DECISION, points: 10 })).toContain('only the comment')
  test.time += 1
  await test.json(assistant, 'PUT', cell, { ...NO_DECISION, points: 9, comment: 'Good.' })
  test.time += 1
  await test.json(instructor, 'PUT', `${path}/policies/${LESSON}`, { ...NO_RULES, attempts: 2 })
  const stale = { changes: [{ lesson: LESSON, policy: NO_RULES, follows: 0 }] }
  expect(await refusal(instructor, 'PUT', `${path}/policies`, stale)).toMatch(/^409/)

  expect(await test.json<HistoryEntry[]>(assistant, 'GET', `${path}/history?user=${learner.id}`)).toMatchObject([
    { kind: 'policy', by: 'instructor', at: test.time, policy: { attempts: 2 } },
    { kind: 'decision', by: 'assistant', decision: { points: 9, comment: 'Good.' } },
    { kind: 'decision', by: 'instructor', reason: 'The file was cut off.', learner: { name: 'Learner' } },
    { kind: 'submission', text: 'Handed in: 4 of 11.' },
  ])

  for (const comment of ['Good.', 'Very good.']) {
    test.time += 1
    await test.json(instructor, 'PUT', cell, { ...NO_DECISION, comment })
  }
  const history = await test.json<HistoryEntry[]>(assistant, 'GET', `${path}/history?user=${learner.id}`)
  expect(history.filter((entry) => 'removesPoints' in entry)).toEqual([history[1]])
})

it('[SC4] a hand-in counts from when it arrived, however long the school then takes', async () => {
  const { instructor, learner, path } = await smallClass(test)
  const arrived = test.time
  // The database takes two minutes to find the session.
  const { db } = test.school
  const slow = vi.spyOn(db, 'selectFrom').mockImplementationOnce((table) => {
    test.time += 120_000
    slow.mockRestore()
    return db.selectFrom(table)
  })
  const { at } = await test.json<Submission>(learner, 'PUT', `${path}/submissions/${randomUUID()}`, {
    lesson: LESSON,
    files: {},
  })
  expect([at, test.time]).toEqual([arrived, arrived + 120_000])
  expect(await attentionIn(instructor, path)).toContain('waiting')
  expect(await (await test.send(instructor, 'GET', `${path}/gradebook.csv`)).text()).toMatch(
    /Not final\r\n.*,Your first endpoint \(waiting for the grader\)/,
  )
})

it('[SC64] a copy of a class has its instructors and its dates, at the same time of day, and no learner', async () => {
  const { instructor, learner, path } = await smallClass(test)
  const policy = {
    ...NO_RULES,
    opens: Date.UTC(2027, 0, 4, 8),
    due: Date.UTC(2027, 0, 10, 22, 59),
    timeZone: 'Europe/Berlin',
  }
  await test.json(instructor, 'PUT', `${path}/policies/${LESSON}`, policy)
  const { id } = await test.json<{ id: string }>(instructor, 'POST', `${path}/copies`, { name: 'Summer', days: 91 })
  expect((await test.json<ClassPolicies>(instructor, 'GET', `/api/classes/${id}/policies`))[LESSON]).toMatchObject({
    opens: Date.UTC(2027, 3, 5, 7),
    due: Date.UTC(2027, 3, 11, 21, 59),
  })
  expect((await test.json<Account>(learner, 'GET', '/api/account')).classes).toHaveLength(1)
})

it('[SC23] names those who have passed but not handed in, once the deadline is near', async () => {
  const { instructor, learner, path } = await smallClass(test)
  await test.json(learner, 'POST', `${path}/check-runs`, {
    lesson: LESSON,
    points: 11,
    pointsMax: 11,
    failed: [],
    code: null,
  })
  const dueIn = (days: number) =>
    test.json(instructor, 'PUT', `${path}/policies/${LESSON}`, { ...NO_RULES, due: test.time + days * DAY })
  await dueIn(10)
  expect(await attentionIn(instructor, path)).not.toContain('not-handed-in')
  await dueIn(1)
  const { attention } = await test.json<ClassOverview>(instructor, 'GET', `${path}/overview`)
  expect(attention[0]).toMatchObject({ kind: 'not-handed-in', learners: [{ id: learner.id }] })
  expect(await test.json<LessonStanding[]>(learner, 'GET', `${path}/standings`)).toMatchObject([{ points: null }])
})

it('[SC62] finds a copied submission, and takes no untouched starter for one', async () => {
  const { id, instructor, path } = await smallClass(test)
  const { start } = test.school.course.lessons.get(LESSON)!.lesson
  const own = Array.from(
    { length: 30 },
    (_, i) => `def step(a, b):\n    return ${'a + '.repeat(i % 7)}b * ${'(a - b) // '.repeat(i % 5)}${i}\n`,
  )
  const copied = { ...start, 'orders/steps.py': own.join('\n') }
  for (const [name, files] of Object.entries({ Copies: copied, Writes: copied, Idle: start, 'Idle too': start })) {
    const submission = randomUUID()
    await test.json(await test.addPerson('learner', id, name), 'PUT', `${path}/submissions/${submission}`, {
      lesson: LESSON,
      files,
    })
    await recordGrade(test.school, submission, submission, { points: 0, pointsMax: 11, problem: '', checks: [] })
  }
  const pairs = await test.json<SimilarPair[]>(instructor, 'GET', `${path}/similar/${LESSON}`)
  expect(pairs.map(({ works }) => works.map(({ learner }) => learner.name).sort())).toEqual([['Copies', 'Writes']])
})
