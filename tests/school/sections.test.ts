import { randomUUID } from 'node:crypto'
import { gunzipSync } from 'node:zlib'
import { sql } from 'kysely'
import { expect, it } from 'vitest'
import type { Effect } from '../../src/contract/school-actions.ts'
import type { ClassOverview, HistoryEntry, Roster } from '../../src/contract/school-teach.ts'
import type { Account, LessonStanding } from '../../src/contract/school.ts'
import { getCurrentClass } from '../../src/page/shared/stores/school/client.ts'
import { enrol } from '../../src/school/classes/invitations.ts'
import { SECTIONS } from '../../src/school/database/migrations/017-sections.ts'
import { ROUTES } from '../../src/school/routes.ts'
import { candidate, examClass } from './candidate.ts'
import { addEdition } from './editions.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'
import { addGraded } from './grades.ts'
import { HELLO, helloFolder } from './lesson-folders.ts'
import { EXAM, examCourse } from './tiny-exam.ts'

const test = useSchool([], { 'grading.yaml': 'lessons:\n  01-words: {attempts: 2}\n' }, examCourse([LESSON]))

const NO_DECISION = { extension: null, points: null, late: null, excused: false, comment: '' }

/** Ada is in the first of two sections with one instructor. */
async function sections() {
  const a = await examClass(test)
  const { instructor } = a
  const copy = { name: 'Section B', days: 0 }
  const { id } = await test.json<{ id: string }>(instructor, 'POST', `${a.path}/copies`, copy)
  const b = { ...a, classId: id, path: `/api/classes/${id}` }
  const ada = await test.addPerson('learner', a.classId, 'Ada')
  const address = `${a.path}/members/${ada.id}/class`
  const get = <T>(path: string) => test.json<T>(instructor, 'GET', path)
  return {
    ...{ a, b, instructor, ada, address, get },
    move: (more = {}) => test.json<Effect>(instructor, 'PUT', address, { to: id, ...more }),
    remove: () => test.json(instructor, 'DELETE', `${a.path}/members/${ada.id}`),
    csv: async (path: string) => (await test.send(instructor, 'GET', `${path}/gradebook.csv`)).text(),
    elsewhere: async (path: string) =>
      (await get<ClassOverview>(`${path}/overview`)).attention.filter(({ kind }) => kind === 'work-elsewhere'),
    async join(path: string, who: Person = ada) {
      test.time++
      const { link } = await test.json<{ link: string }>(instructor, 'POST', `${path}/invitations`, { role: 'learner' })
      await test.json(who, 'POST', '/api/invitations/accept', { code: link.split('/').at(-1) })
    },
  }
}

const standingIn = async (path: string, who: Person, lesson = LESSON) =>
  (await test.json<LessonStanding[]>(who, 'GET', `${path}/standings`)).find((one) => one.lesson === lesson)!

const addPlace = (class_id: string, user_id: string | null) =>
  test.school.db
    .insertInto('roster_entries')
    .values({ class_id, user_id, name: 'Ada', student_number: 's1', email: '' })
    .execute()

async function refusal(...request: Parameters<typeof test.send>): Promise<string> {
  const response = await test.send(...request)
  return `${response.status} ${await response.text()}`
}

it('[SC121, SC122] previews a move without making it, and then takes everything along', async () => {
  const { a, b, instructor, ada, move, get, csv } = await sections()
  await addPlace(a.classId, ada.id)
  await addPlace(b.classId, null)
  const submission = await addGraded(test, a.classId, ada, { points: 4 })
  const member = `${a.path}/members/${ada.id}`
  await test.json(instructor, 'PUT', `${member}/lessons/${LESSON}`, { ...NO_DECISION, comment: 'Good.' })
  await test.json(instructor, 'PUT', `${member}/accommodation`, { extraDays: 2, extraMinutes: 0, excusedUntil: null })
  const mark = { submission, items: [], adjustment: 0, text: 'Neat.', comments: [], follows: 0 }
  await test.json(instructor, 'PUT', `${member}/marks/${LESSON}`, mark)
  await test.json(ada, 'POST', `${a.path}/questions/${LESSON}`, { text: 'Why 4?' })
  await test.json(instructor, 'PUT', `${a.path}/regrades/${LESSON}`)
  const policy = { due: Date.UTC(2026, 5), late: 0.5, penaltyPerDay: 0, attempts: null }
  await test.json(instructor, 'PUT', `${b.path}/policies/${LESSON}`, policy)

  const preview = await move({ isPreview: true })
  expect(preview).toMatchObject({
    learners: [
      {
        classId: a.classId,
        total: { before: { total: 4 }, after: null },
        lessons: [{ before: { points: 4 }, after: null }],
      },
      {
        classId: b.classId,
        total: { before: null, after: { total: 2 } },
        lessons: [{ before: null, after: { points: 2 } }],
      },
    ],
    notes: [expect.stringContaining('is late by the deadline of “Section B”')],
  })
  expect(await standingIn(a.path, ada)).toMatchObject({ points: 4 })
  expect((await test.send(ada, 'GET', `${b.path}/standings`)).status).toBe(404)

  expect(await move({ reason: 'A clash.' })).toEqual({ ...preview, action: expect.any(String) })
  expect(await standingIn(b.path, ada)).toMatchObject({ points: 2, attempts: 1, comment: 'Good.' })
  expect(await get(`${b.path}/members/${ada.id}/marks/${LESSON}`)).toMatchObject({ mark: { text: 'Neat.' } })
  expect((await get<ClassOverview>(`${b.path}/overview`)).attention).toContainEqual(
    expect.objectContaining({ kind: 'question' }),
  )
  expect((await get<Roster>(`${b.path}/members`)).members[0]).toMatchObject({
    entry: { studentNumber: 's1' },
    accommodation: { extraDays: 2 },
  })
  const history = await get<HistoryEntry[]>(`${b.path}/history?user=${ada.id}`)
  expect(history.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['decision', 'submission', 'mark', 'member']))
  expect(await get(`${a.path}/members`)).toMatchObject({ former: [], notJoined: [] })
  expect(await get(`${a.path}/history?user=${ada.id}`)).toMatchObject([{ reason: 'A clash.' }])
  expect(await get(`${a.path}/regrades/${LESSON}`)).toMatchObject({ total: 0 })
  expect(await csv(a.path)).not.toContain('Ada')
})

it('[SC121] a mark keeps its points under a rubric that was typed again, or lacks an item', async () => {
  const { a, b, instructor, ada, move } = await sections()
  const item = (id: string, text: string, points: number) => ({ id, text, points })
  const setRubric = (path: string, items: object[]) =>
    test.json(instructor, 'PUT', `${path}/rubrics/${LESSON}`, {
      rubric: { pointsMax: 10, startsFull: false, items },
      follows: 0,
    })
  await setRubric(a.path, [item('a1', 'Clear names', 5), item('a2', 'Has tests', 3.5), item('a3', 'Has docs', 1)])
  await setRubric(b.path, [item('b1', 'clear  names', 5), item('b3', 'Has docs', 1)])
  const submission = await addGraded(test, a.classId, ada)
  const mark = { submission, follows: 0, items: ['a1', 'a2'], adjustment: 0, text: 'Well done.', comments: [] }
  await test.json(instructor, 'PUT', `${a.path}/members/${ada.id}/marks/${LESSON}`, mark)
  expect((await move()).notes).toEqual([expect.stringContaining('Check its marks there')])
  expect((await standingIn(b.path, ada)).marks).toEqual({ points: 8.5, pointsMax: 10 })
  expect(await test.json(ada, 'GET', `${b.path}/feedback/${LESSON}`)).toMatchObject({
    mark: { items: [{ text: 'clear  names' }], text: 'Well done.' },
  })
})

it('[SC121] moves the rows of a table that it has never heard of', async () => {
  const { a, b, ada, move } = await sections()
  const { db } = test.school
  await sql`create table notes (class_id uuid, user_id uuid, lesson text, primary key (user_id, class_id, lesson))`.execute(
    db,
  )
  await sql`insert into notes values (${a.classId}, ${ada.id}, ${LESSON}), (${b.classId}, ${ada.id}, ${LESSON}),
    (${a.classId}, ${ada.id}, ${EXAM})`.execute(db)
  await move()
  const { rows } = await sql`select class_id from notes`.execute(db)
  await sql`drop table notes`.execute(db)
  expect(rows).toEqual([{ class_id: b.classId }, { class_id: b.classId }])
})

it('[SC121, SC124] flags work in another section, waits for a sitting, and merges the attempts', async () => {
  const { a, b, instructor, ada, address, move, remove, join, elsewhere } = await sections()
  await (await candidate(test, a, ada)).tell(1, { isHandedIn: true })
  await remove()
  await join(b.path)
  expect(await elsewhere(b.path)).toMatchObject([{ learners: [{ id: ada.id }], otherClass: { id: a.classId } }])
  const second = await candidate(test, b, ada)
  expect(await refusal(instructor, 'PUT', address, { to: b.classId })).toMatch(/^409.*sitting an exam/)
  await second.tell(1, { isHandedIn: true })
  expect((await move()).notes).toEqual([expect.stringContaining('2 attempts covers both')])
  expect(await refusal(ada, 'POST', `${b.path}/sittings`, { lesson: EXAM })).toContain('allows 2 attempts')
  const all = test.school.db.selectFrom('sittings').select(['id', 'attempt']).where('class_id', '=', b.classId)
  expect(await all.orderBy('attempt').execute()).toMatchObject([{ attempt: 1 }, { id: second.id, attempt: 2 }])
  expect(await elsewhere(b.path)).toEqual([])
})

it('[SC124] flags only the later class, and neither a stranger’s nor an archived one', async () => {
  const { a, b, instructor, ada, join, elsewhere } = await sections()
  const strangers = await test.addClass()
  await enrol(test.school.db, strangers, ada.id, 'learner', 0)
  await join(b.path)
  for (const id of [a.classId, b.classId, strangers]) await addGraded(test, id, ada)
  expect([(await elsewhere(a.path)).length, (await elsewhere(b.path)).length]).toEqual([0, 1])
  await test.json(instructor, 'PUT', `${a.path}/archive`, { isArchived: true })
  expect(await elsewhere(b.path)).toEqual([])
})

it('[SC121] keeps what the decisions of both classes said', async () => {
  const { a, b, instructor, ada, move, join, csv } = await sections()
  await join(b.path)
  const decide = (path: string, decision: object) =>
    test.json(instructor, 'PUT', `${path}/members/${ada.id}/lessons/${LESSON}`, { ...NO_DECISION, ...decision })
  await decide(a.path, { points: 7, comment: 'Shown in class.' })
  await decide(b.path, { comment: 'Welcome.' })
  expect(await csv(b.path)).not.toContain(',7,')
  expect((await move()).notes).toEqual([expect.stringContaining('Both classes have made a decision')])
  expect(await standingIn(b.path, ada)).toMatchObject({ points: 7, comment: 'Shown in class.\n\nWelcome.' })
  expect(await csv(b.path)).toContain(',7,')
})

it('[SC122] names work that the other class has no lesson for, and keeps it in sight', async () => {
  const { a, b, instructor, ada, move, get, csv, elsewhere } = await sections()
  await addEdition(test, instructor, a.path, helloFolder())
  await test.json(instructor, 'PUT', `${a.path}/members/${ada.id}/lessons/${HELLO}`, { ...NO_DECISION, points: 1 })
  expect((await move()).notes).toEqual([expect.stringContaining('does not have “Hello”')])
  expect((await get<Roster>(`${a.path}/members`)).former).toMatchObject([
    { movedTo: 'Section B', total: null, grades: [{ lesson: HELLO, points: 1 }] },
  ])
  expect(await csv(a.path)).toContain(',1,,,Moved to Section B')
  expect(await elsewhere(b.path)).toEqual([])
})

it('[SC121] moves only a learner, to another current class that the caller teaches', async () => {
  const { a, b, instructor, ada, address } = await sections()
  const [unknown, assisted] = [await test.addClass(), await test.addClass()]
  await enrol(test.school.db, assisted, instructor.id, 'assistant', test.time)
  const to = (id: string, path = address) => refusal(instructor, 'PUT', path, { to: id })
  expect(await to(unknown)).toMatch(/^404/)
  expect(await to('B')).toMatch(/^404/)
  expect(await to(assisted)).toMatch(/^403/)
  expect(await to(a.classId)).toMatch(/^422/)
  for (const { id } of [instructor, await test.addPerson('learner', unknown)])
    expect(await to(b.classId, `${a.path}/members/${id}/class`)).toMatch(/^404/)
  await enrol(test.school.db, b.classId, ada.id, 'assistant', test.time)
  expect(await to(b.classId)).toMatch(/^409.*on the staff/)
  await test.json(instructor, 'PUT', `${b.path}/archive`, { isArchived: true })
  expect(await to(b.classId)).toMatch(/^409.*archived/)
})

it('[SC123] keeps a removed learner’s grades under People, in the CSV and in the download', async () => {
  const { a, instructor, ada, remove, join, get, csv } = await sections()
  await addPlace(a.classId, ada.id)
  await addGraded(test, a.classId, ada, { points: 4 })
  const extension = { extraDays: 2, extraMinutes: 0, excusedUntil: null }
  await test.json(instructor, 'PUT', `${a.path}/members/${ada.id}/accommodation`, extension)
  await remove()
  expect(await get(`${a.path}/members`)).toMatchObject({
    notJoined: [],
    former: [{ name: 'Ada', left: test.time, total: { total: 4 }, grades: [{ points: 4 }] }],
  })
  expect((await csv(a.path)).trim().split('\n').slice(1)).toEqual([
    expect.stringMatching(/^Ada,.*,4,,4,\d+,s1,,Former learner/),
  ])
  expect((await get<ClassOverview>(`${a.path}/overview`)).attention).toEqual([])
  const archive = await (await test.send(instructor, 'GET', `${a.path}/work.tar.gz`)).arrayBuffer()
  expect(gunzipSync(archive).toString()).toContain(`counted/Ada (s1)/${LESSON}/`)
  await join(a.path)
  expect(await get(`${a.path}/members`)).toMatchObject({ former: [], members: [{ accommodation: extension }, {}] })
})

it('[SC123] finds the learners whom an earlier release removed, and no staff', async () => {
  const { a, b, ada, get } = await sections()
  const { db } = test.school
  for (const who of [ada, await test.addPerson('assistant', b.classId)]) await addGraded(test, a.classId, who)
  await db.deleteFrom('members').where('user_id', '=', ada.id).execute()
  await db.deleteFrom('former_learners').execute()
  await sql.raw(SECTIONS.at(-1)!).execute(db)
  expect((await get<Roster>(`${a.path}/members`)).former).toMatchObject([{ name: 'Ada', left: null }])
})

it('[SC125] an archived class refuses every change and every newcomer, until it is brought back', async () => {
  const { a, b, instructor, ada, join, csv } = await sections()
  const archive = (isArchived: boolean) => refusal(instructor, 'PUT', `${a.path}/archive`, { isArchived })
  await addGraded(test, a.classId, ada, { points: 4 })
  await test.json(instructor, 'PUT', a.path, { name: 'Section A', isOpen: true })
  const { link } = await test.json<{ link: string }>(instructor, 'POST', `${a.path}/invitations`, { role: 'learner' })
  await join(b.path)
  const sitting = await candidate(test, a, ada)
  expect(await archive(true)).toMatch(/^409.*sitting an exam/)
  await sitting.tell(1, { isHandedIn: true })
  expect(await archive(true)).toMatch(/^200/)

  const allowed: string[] = []
  for (const { method, path } of ROUTES.filter((one) => one.method !== 'GET' && one.path.includes(':class'))) {
    const address = path.replace(':class', a.classId).replace(/:\w+(\{.*?\})?/g, () => randomUUID())
    if (!/^409.*is archived/.test(await refusal(instructor, method, address, {}))) allowed.push(path.split('/').at(-1)!)
  }
  expect(allowed.sort()).toEqual([
    'archive',
    'badges',
    'copies',
    'recovery-code',
    'replacement',
    'replays',
    'revocation',
    'seen-news',
    // Only the archiving itself can be undone there (SC149).
    'undo',
  ])
  const accept = async (code: string | undefined) =>
    refusal(await test.addPerson('learner'), 'POST', '/api/invitations/accept', { code })
  expect(await accept(link.split('/').at(-1))).toMatch(/^410.*archived/)
  expect(await accept(a.classId)).toMatch(/^410/)

  expect(await standingIn(a.path, ada)).toMatchObject({ points: 4 })
  expect(await csv(a.path)).toContain('Ada')
  const account = await test.json<Account>(ada, 'GET', '/api/account')
  expect(getCurrentClass({ account, chosenClass: a.classId, isExpired: false })?.id).toBe(b.classId)
  const copy = await test.json<{ id: string }>(instructor, 'POST', `${a.path}/copies`, { name: 'Next', days: 364 })
  await join(`/api/classes/${copy.id}`)

  expect(await archive(false)).toMatch(/^200/)
  expect(await accept(link.split('/').at(-1))).toMatch(/^200/)
})
