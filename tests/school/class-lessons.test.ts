import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { getFileText } from '../../src/contract/files.ts'
import type { LessonFolder } from '../../src/contract/lesson-folder.ts'
import type { Edition as EarlierEdition } from '../../src/contract/edition.ts'
import type {
  ClassCard,
  ClassLessons,
  Edition,
  EditionFolder,
  Publication,
  ShownLesson,
  Upload,
} from '../../src/contract/school-lessons.ts'
import type { ClassOverview, HistoryEntry, Regrade, Replay } from '../../src/contract/school-teach.ts'
import type { LessonStanding } from '../../src/contract/school.ts'
import { Grader } from '../../src/grading/grader.ts'
import { restoreBackup } from '../../src/school/backup/restore.ts'
import { writeBackup } from '../../src/school/backup/write.ts'
import { openDatabase, type DatabaseLocation } from '../../src/school/database/open.ts'
import { createApp } from '../../src/school/http/app.ts'
import { orderClassLessons } from '../../src/school/lessons/order.ts'
import { proveUpload } from '../../src/school/lessons/prove-upload-job.ts'
import { LIMITS } from '../../src/school/limits.ts'
import { openQueue } from '../../src/school/pg-boss.ts'
import { ROUTES } from '../../src/school/routes.ts'
import { openSchool } from '../../src/school/school.ts'
import { gradeSubmission, startGrading } from '../../src/school/submissions/grading.ts'
import { temporaryPostgres, whyNoPostgres } from '../../tools/school/postgres.ts'
import { skipProof } from './editions.ts'
import { HELLO, helloFolder, secretCheck, SOLVED } from './lesson-folders.ts'
import { LESSON, ORIGIN, TestSchool, useSchool, type Person } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'
import { cloneDatabase } from './template.ts'

vi.setConfig({ testTimeout: 240_000, hookTimeout: 240_000 })

const test = useSchool()
const ATTEMPT = { jobs: 1, seconds: 200, ended: new AbortController().signal, isLast: false }
const grader = new Grader()
afterAll(() => grader.dispose())

type Class = Awaited<ReturnType<typeof smallClass>>

const upload = ({ instructor, path: at }: Class, folder: LessonFolder, basedOn: number | null = null, on = test) =>
  on.json<Upload>(instructor, 'POST', `${at}/uploads`, { folder, basedOn })

/** Uploads a folder, and does the worker's job. */
async function proved(one: Class, folder: LessonFolder, basedOn: number | null = null): Promise<Upload> {
  const { id } = await upload(one, folder, basedOn)
  await proveUpload(test.school, { upload: id }, ATTEMPT)
  return test.json<Upload>(one.instructor, 'GET', `${one.path}/uploads/${id}`)
}

/** For a test that is not about the proof, which starts a thread and a sandbox. */
async function takenAsProved(one: Class, folder: LessonFolder, basedOn: number | null = null): Promise<Upload> {
  const uploaded = await upload(one, folder, basedOn)
  await skipProof(test, uploaded.id, folder)
  return uploaded
}

const publish = ({ instructor, path: at }: Class, { id, basedOn }: Upload, more = {}, on = test) =>
  on.json<Publication>(instructor, 'POST', `${at}/uploads/${id}/publication`, { basedOn, ...more })

const cardsIn = ({ learner, path: at }: Class, on = test) => on.json<ClassCard[] | null>(learner, 'GET', `${at}/cards`)

const standingIn = async ({ learner, path: at }: Class, lesson = HELLO, on = test) =>
  (await on.json<LessonStanding[]>(learner, 'GET', `${at}/standings`)).find((one) => one.lesson === lesson)

const historyOf = async ({ instructor, path: at }: Class) =>
  (await test.json<HistoryEntry[]>(instructor, 'GET', `${at}/history`)).flatMap((entry) =>
    entry.kind === 'lesson' ? [entry.text] : [],
  )

async function handIn({ learner, path: at }: Class, main: string, on = test): Promise<string> {
  const { start } = await on.json<ShownLesson>(learner, 'GET', `${at}/lessons/${HELLO}`)
  const id = randomUUID()
  await on.json(learner, 'PUT', `${at}/submissions/${id}`, {
    lesson: HELLO,
    files: { ...start, 'orders/main.py': main },
  })
  return id
}

const problemsOf = ({ rows }: Upload): string => rows.flatMap(({ problems }) => problems).join('\n')

it('[SC24] a replay has the corrected starter, as a regrade does', async () => {
  const own = await smallClass(test)
  await publish(own, await takenAsProved(own, helloFolder({ 'start/orders/prices.txt': 'wrong' })))
  const submission = await handIn(own, SOLVED)
  await gradeSubmission(test.school, { submission }, grader, ATTEMPT)
  await publish(own, await takenAsProved(own, helloFolder({ 'start/orders/prices.txt': 'corrected' }), 1))
  const address = `${own.path}/members/${own.learner.id}/lessons/${HELLO}/${submission}`
  const { code } = await test.json<Replay>(own.instructor, 'GET', address)
  expect(JSON.stringify(code.edits)).toContain('orders/main.py')
  expect(JSON.stringify(code.edits)).not.toContain('prices.txt')
})

it('[SC133] a new lesson that is published with a date takes no work before it', async () => {
  const own = await smallClass(test)
  const opens = Date.UTC(2999, 0, 1)
  await publish(own, await takenAsProved(own, helloFolder()), { opens })
  expect(await standingIn(own)).toMatchObject({ opens, isOpen: false })
  const work = { lesson: HELLO, files: {} }
  expect((await test.send(own.learner, 'PUT', `${own.path}/submissions/${randomUUID()}`, work)).status).toBe(409)
})

describe('a lesson that an instructor adds', () => {
  let own: Class
  let colleague: Person
  /** It also answers the path that the first edition's withheld check wants to be unknown. */
  const GENEROUS = `${SOLVED}\n\n@app.get("/secret-path")\nasync def more() -> dict:\n    return {}\n`

  beforeAll(async () => {
    own = await smallClass(test)
    colleague = await test.addPerson('instructor', own.id, 'Second instructor')
  })

  it('[SC101] is proved by the checker, and reaches nobody before it is published', async () => {
    const waiting = await upload(own, helloFolder({}, secretCheck()))
    const early = await test.send(own.instructor, 'POST', `${own.path}/uploads/${waiting.id}/publication`, waiting)
    expect(early.status).toBe(409)
    const done = await proved(own, helloFolder({}, secretCheck()))
    expect(done.rows.map(({ name, ok }) => [name, ok])).toEqual([
      ['starter', true],
      ['solution', true],
      [expect.stringMatching(/^mutant /), true],
      ['solution, withheld', true],
    ])
    const { uploads } = await test.json<ClassLessons>(own.instructor, 'GET', `${own.path}/lessons`)
    expect(uploads).toMatchObject([{ id: waiting.id, state: 'proved' }])
    expect(await cardsIn(own)).toBeNull()

    const place = { part: test.school.course.lessons.get(LESSON)!.lesson.part.id, after: null }
    expect(await publish(own, done, { note: 'For week 1', place })).toMatchObject({ edition: 1, outdated: 0 })
    expect(await cardsIn(own)).toMatchObject([
      { id: HELLO, order: 1, edition: 1, card: { title: 'Hello', points: 2, isOptional: true, isOfClass: true } },
      { id: LESSON, order: 2, edition: 0 },
    ])
  })

  it('[SC103] reaches its class without solution or withheld checks, and no other class', async () => {
    const sent = await Promise.all(
      ['cards', `lessons/${HELLO}`, `lessons/${HELLO}/earlier`, 'standings'].map((address) =>
        test.json(own.learner, 'GET', `${own.path}/${address}`),
      ),
    )
    expect(sent[1]).toMatchObject({ id: HELLO, hidesSolution: true, solution: { 'orders/main.py': '' } })
    expect(JSON.stringify(sent)).toContain('test_says_hello')
    expect(JSON.stringify(sent)).not.toMatch(/secret.path|async def hello|mutant/)

    const other = await smallClass(test)
    const draft = { follows: 0, value: { version: {}, diff: '' } }
    const statusOf = async (...request: Parameters<TestSchool['send']>) => (await test.send(...request)).status
    expect(await cardsIn(other)).toBeNull()
    expect(await statusOf(other.learner, 'GET', `${other.path}/lessons/${HELLO}`)).toBe(404)
    expect(await statusOf(other.instructor, 'GET', `${other.path}/lessons/${HELLO}/folder`)).toBe(404)
    expect(await statusOf(other.learner, 'PUT', `/api/drafts/${HELLO}`, draft)).toBe(404)
    expect(await statusOf(own.learner, 'PUT', `/api/drafts/${HELLO}`, draft)).toBe(200)
  })

  it('[SC100] is graded with its withheld checks, and stands in the gradebook', async () => {
    await gradeSubmission(test.school, { submission: await handIn(own, GENEROUS) }, grader, ATTEMPT)
    expect(await standingIn(own)).toMatchObject({ title: 'Hello', points: 2, pointsMax: 5 })
    const { lessons } = await test.json<ClassOverview>(own.instructor, 'GET', `${own.path}/overview`)
    expect(lessons).toMatchObject([
      { lesson: HELLO, part: { title: 'First' }, grades: { count: 1 } },
      { lesson: LESSON },
    ])
    expect(await (await test.send(own.instructor, 'GET', `${own.path}/gradebook.csv`)).text()).toContain('Hello (5)')
  })

  it('[SC102] [SC104] is corrected with a preview and a regrade, and no author overwrites another', async () => {
    const { folder, edition } = await test.json<EditionFolder>(colleague, 'GET', `${own.path}/lessons/${HELLO}/folder`)
    expect([folder, edition]).toEqual([helloFolder({}, secretCheck()), 1])
    const theirs = { ...own, instructor: colleague }
    const milder = getFileText(secretCheck(404, 8), 'checks/test_more.py')!.replace('== 404', '< 500')
    const correction = await proved(theirs, { ...folder, withheld: { 'checks/test_more.py': milder } }, 1)
    const rival = await takenAsProved(own, helloFolder(), 1)

    const change = await publish(theirs, correction, { isPreview: true })
    expect(change).toMatchObject({
      learners: [{ lessons: [{ before: { points: 2, pointsMax: 5 }, after: { points: 4, pointsMax: 10 } }] }],
      outdated: 1,
    })
    expect(change.sentences).toContain('Results do not change until an instructor regrades (1 submission).')
    expect(await standingIn(own)).toMatchObject({ points: 2, pointsMax: 5 })
    test.time += 60_000
    expect(await publish(theirs, correction)).toEqual({ ...change, edition: 2, action: expect.any(String) })
    expect(await standingIn(own)).toMatchObject({ points: 4, pointsMax: 10, isOutdated: true })

    const stale = /^409 .*Second instructor changed “Hello” on 1 Jan 2027, 00:01 UTC/
    await expect(publish(own, rival)).rejects.toThrow(stale)
    await expect(upload(own, helloFolder(), 1)).rejects.toThrow(stale)
    await expect(upload(own, helloFolder(), null)).rejects.toThrow(stale)

    const address = `${own.path}/regrades/${HELLO}`
    await test.json(colleague, 'PUT', address)
    const { id } = await test.json<Regrade>(colleague, 'GET', address)
    await gradeSubmission(test.school, { submission: (await standingIn(own))!.best!, regrade: id }, grader, ATTEMPT)
    await test.json(colleague, 'POST', `${address}/application`, { id })
    expect(await standingIn(own)).toMatchObject({ points: 10, pointsMax: 10, isOutdated: false })
  })

  it('[SC102] goes back to an earlier edition, and the history has it all', async () => {
    const address = `${own.path}/lessons/${HELLO}`
    expect(await test.json<Edition[]>(own.instructor, 'GET', `${address}/editions`)).toMatchObject([
      { edition: 2, by: 'Second instructor' },
      { edition: 1, by: 'instructor', note: 'For week 1' },
    ])
    const goBack = (edition: number, basedOn: number, isPreview = false) =>
      test.json(own.instructor, 'PUT', `${address}/edition`, { edition, basedOn, isPreview })
    const lessons = [{ before: { points: 10, pointsMax: 10 }, after: { points: 5, pointsMax: 5 } }]
    expect(await goBack(1, 2, true)).toMatchObject({ learners: [{ lessons }], outdated: 1 })
    await expect(goBack(1, 1)).rejects.toThrow(/^409/)
    await expect(goBack(0, 2)).rejects.toThrow(/^404/)
    await test.json(own.instructor, 'PUT', `${own.path}/regrades/${HELLO}`)
    test.time += 60_000
    expect(await goBack(1, 2)).toMatchObject({ edition: 1, outdated: 1 })
    expect(await test.json(own.instructor, 'GET', `${own.path}/regrades/${HELLO}`)).toBeNull()
    expect(await standingIn(own)).toMatchObject({ points: 5, pointsMax: 5 })
    expect((await historyOf(own)).map((text) => text.split('.')[0]).sort()).toEqual([
      'Published edition 1',
      'Published edition 2',
      'The grade went from 10 of 10 to 5 of 5',
      'The grade went from 2 of 5 to 4 of 10',
      'Went back to edition 1',
    ])
  })

  it('[SC106] is moved, withdrawn with its grades, and restored', async () => {
    const address = `${own.path}/lessons/${HELLO}`
    const { parts } = await test.json<ClassLessons>(own.instructor, 'GET', `${own.path}/lessons`)
    await test.json(own.instructor, 'PUT', `${address}/place`, { part: parts[0]!.id, after: LESSON })
    expect(await cardsIn(own)).toMatchObject([{ id: LESSON }, { id: HELLO, order: 2 }])

    const latecomer = { ...own, learner: await test.addPerson('learner', own.id) }
    const justInTime = await handIn(latecomer, SOLVED)
    await test.json(own.instructor, 'PUT', `${address}/withdrawal`, {})
    await gradeSubmission(test.school, { submission: justInTime }, grader, ATTEMPT)
    expect(await standingIn(latecomer)).toMatchObject({ points: 5, isRetired: true })
    expect(await cardsIn(own)).toMatchObject([{ id: LESSON }])
    expect((await test.send(own.learner, 'GET', address)).status).toBe(404)
    const late = await test.send(own.learner, 'PUT', `${own.path}/submissions/${randomUUID()}`, {
      lesson: HELLO,
      files: {},
    })
    expect(late.status).toBe(422)
    await expect(test.json(own.instructor, 'PUT', `${own.path}/lessons/${LESSON}/withdrawal`, {})).rejects.toThrow(
      'last lesson',
    )

    await test.json(own.instructor, 'DELETE', `${address}/withdrawal`)
    expect(await standingIn(latecomer)).toMatchObject({ points: 5, isRetired: false })
    expect(await historyOf(own)).toEqual(
      expect.arrayContaining([
        'Restored.',
        expect.stringMatching(/^Withdrawn/),
        expect.stringMatching(/^Moved.* after “/),
      ]),
    )
  })

  it('[SC108] goes with a copy of its class, with its dates, and outlasts its author’s account', async () => {
    const policy = { due: test.time, late: 0, penaltyPerDay: 0, attempts: 2 }
    await test.json(own.instructor, 'PUT', `${own.path}/policies/${HELLO}`, policy)
    const { id } = await test.json<{ id: string }>(own.instructor, 'POST', `${own.path}/copies`, {
      name: 'Next',
      days: 0,
    })
    const copy = { ...own, id, path: `/api/classes/${id}`, learner: await test.addPerson('learner', id) }
    expect(await cardsIn(copy)).toEqual(await cardsIn(own))
    expect(await standingIn(copy)).toMatchObject({ points: null, pointsMax: 5, attemptsAllowed: 2 })

    await upload({ ...own, instructor: colleague }, helloFolder(), 1)
    await test.json(colleague, 'POST', '/api/account/deletion', { name: 'Second instructor' })
    const { uploads } = await test.json<ClassLessons>(own.instructor, 'GET', `${own.path}/lessons`)
    expect(uploads.map(({ by }) => by)).toEqual(['instructor'])
    await test.json(await test.addPerson('owner'), 'DELETE', `/api/deleted-accounts/${colleague.id}`)
    const editions = await test.json<Edition[]>(own.instructor, 'GET', `${own.path}/lessons/${HELLO}/editions`)
    expect(editions.map(({ by }) => by)).toEqual([null, 'instructor'])
  })

  /** Restores a backup of the school, and opens so many servers on it. */
  async function restoredAt(place: DatabaseLocation, count: number): Promise<TestSchool[]> {
    const { course, log, now, syllabus, db } = test.school
    const file = path.join(course.folder, 'school.backup')
    await writeBackup(db, file)
    const empty = await openDatabase(place, log)
    const queue = await openQueue(empty, log)
    await restoreBackup(empty.db, queue, file)
    await queue.boss.deleteAllJobs()
    await queue.boss.stop({ graceful: false })
    await empty.close()
    const servers = Array.from({ length: count }, () => new TestSchool())
    for (const server of servers) {
      server.school = { ...(await openSchool(place, { course, log, now })), syllabus }
      server.app = createApp(server.school, ORIGIN, ROUTES)
      onTestFinished(() => server.school.close())
    }
    return servers
  }

  it('[SC108] is in a backup, with all its editions', async () => {
    const [restored] = await restoredAt(
      await cloneDatabase(path.join(test.school.course.folder, 'restored'), 'empty'),
      1,
    )
    for (const address of ['', `/${HELLO}`, `/${HELLO}/folder`, `/${HELLO}/editions`]) {
      const request = [own.instructor, 'GET', `${own.path}/lessons${address}`] as const
      expect(await restored!.json(...request)).toEqual(await test.json(...request))
    }
  })

  it.skipIf(whyNoPostgres())(
    '[SC100] reaches every server and worker without a restart (needs PostgreSQL)',
    async () => {
      const postgres = await temporaryPostgres()
      onTestFinished(() => postgres.end())
      const [first, second, worker] = (await restoredAt({ url: postgres.url }, 3)) as [
        TestSchool,
        TestSchool,
        TestSchool,
      ]
      onTestFinished(await startGrading(worker.school, { jobs: 1, seconds: 200 }))
      const slowly = { timeout: 200_000, interval: 500 }
      await first.releaseAtOnce(own.id, HELLO)
      const newcomer = { ...own, learner: await first.addPerson('learner', own.id) }
      expect(await standingIn(newcomer, HELLO, second)).toMatchObject({ pointsMax: 5 })

      const next = await upload(own, helloFolder({}, secretCheck(404, 5)), 1, first)
      const stateOf = async () =>
        (await second.json<Upload>(own.instructor, 'GET', `${own.path}/uploads/${next.id}`)).state
      await expect.poll(stateOf, slowly).toBe('proved')
      const both = await Promise.allSettled([first, second].map((server) => publish(own, next, {}, server)))
      expect(both.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
      for (const server of [first, second]) expect((await cardsIn(own, server))![1]).toMatchObject({ edition: 3 })
      await handIn(newcomer, SOLVED, second)
      await expect
        .poll(() => standingIn(newcomer, HELLO, first), slowly)
        .toMatchObject({ earned: 7, isOutdated: false })
    },
  )
})

it('[SC105] a lesson of the course is corrected for one class, and a typo changes no grade', async () => {
  const [own, other] = [await smallClass(test), await smallClass(test)]
  const address = `${own.path}/lessons/${LESSON}`
  await addGraded(test, own.id, own.learner)
  const { folder, edition } = await test.json<EditionFolder>(own.instructor, 'GET', `${address}/folder`)
  await expect(upload(own, folder, null)).rejects.toThrow(/^409 .*The course has/)
  const kept = Object.entries(folder.files).filter(([file]) => !/^(mutants|reviews)\//.test(file))
  const files = {
    ...Object.fromEntries(kept),
    'lesson.md': `${getFileText(folder.files, 'lesson.md')}\nA corrected word.\n`,
  }
  const correction = await proved(own, { ...folder, files }, edition)
  expect([correction.state, problemsOf(correction)]).toEqual(['proved', ''])
  expect(await publish(own, correction, { isPreview: true })).toMatchObject({
    sentences: ['The lesson’s checks and points, and learners’ work, are unchanged.'],
    learners: [],
    outdated: 0,
  })
  await publish(own, correction)
  const shown = await test.json<ShownLesson>(own.learner, 'GET', address)
  expect(JSON.stringify(shown.prose)).toMatch(/class=\\"term\\".*A corrected word/)
  expect(shown.isOptional).toBeUndefined()
  expect(await cardsIn(other)).toBeNull()
  const earlier = await test.json<EarlierEdition[]>(own.learner, 'GET', `${address}/earlier`)
  expect(earlier[1]!.start).toEqual(test.school.course.lessons.get(LESSON)!.lesson.start)

  await test.json(own.instructor, 'PUT', `${address}/edition`, { edition: 0, basedOn: 1 })
  expect(await cardsIn(own)).toEqual([{ id: LESSON, order: 1, edition: 0 }])
})

describe('what a school refuses', () => {
  it.each<[string, LessonFolder, RegExp]>([
    [
      'a withheld check that the solution fails',
      helloFolder({}, secretCheck(200)),
      /solution fails .*test_secret_path/,
    ],
    ['a starter that passes', helloFolder({ 'start/orders/main.py': SOLVED }), /starter/],
    [
      'a dead link',
      helloFolder({ 'lesson.md': `${getFileText(helloFolder().files, 'lesson.md')}\n[a](file:b.py)\n` }),
      /^lesson\.md:\d+: /,
    ],
    [
      'a withheld check among the others',
      helloFolder({ 'checks/withheld/test_a.py': '' }),
      /learners would get this file/,
    ],
    [
      'a package that the course lacks',
      helloFolder({
        'start/orders/pyproject.toml': '[project]\nname = "orders"\nversion = "1"\ndependencies = ["cowsay"]\n',
      }),
      /pyproject\.toml:4: cowsay is neither in the sandbox nor in a lesson of this course/,
    ],
  ])('[SC101] [SC107] %s', async (_, folder, problem) => {
    const own = await smallClass(test)
    const failed = await proved(own, folder)
    expect([failed.state, problemsOf(failed)]).toEqual(['failed', expect.stringMatching(problem)])
    await expect(publish(own, failed)).rejects.toThrow(/^409 .*has not passed the school’s tests/)
  })

  it('[SC107] checks that take too long', async () => {
    const own = await smallClass(test)
    const { id } = await upload(own, helloFolder())
    await proveUpload(test.school, { upload: id }, { ...ATTEMPT, seconds: 0.001 })
    const failed = await test.json<Upload>(own.instructor, 'GET', `${own.path}/uploads/${id}`)
    expect([failed.state, problemsOf(failed)]).toEqual(['failed', expect.stringContaining('stopped after 0.001 s')])
  })

  it('[SC107] a world.ts of its own, which it never runs', async () => {
    const mark = path.join(test.school.course.folder, 'ran')
    const world = `import fs from 'node:fs'\nfs.writeFileSync(${JSON.stringify(mark)}, '')\nexport const handlers = []\n`
    const failed = await proved(await smallClass(test), helloFolder({ 'world.ts': world }))
    expect(problemsOf(failed)).toMatch(/^world\.ts:1: .*outside the sandbox/)
    expect(fs.existsSync(mark)).toBe(false)
  })

  it('[SC107] a folder beyond the limits, too many uploads, and a proof that keeps being interrupted', async () => {
    const own = await smallClass(test)
    await expect(upload(own, helloFolder({ 'start/a.csv': 'x'.repeat(5e6) }))).rejects.toThrow(
      /^422 .*the limit is 5 MB/,
    )
    await expect(upload(own, helloFolder({ 'start/a.csv': 'x'.repeat(LIMITS.upload) }))).rejects.toThrow(/^413/)
    for (let i = 1; i < LIMITS.uploads; i++) await upload(own, helloFolder({}, {}, `own/${i}`))
    const { id } = await upload(own, helloFolder())
    await expect(upload(own, helloFolder({}, {}, 'own/more'))).rejects.toThrow(/^429/)
    await proveUpload(test.school, { upload: id }, { ...ATTEMPT, isLast: true })
    expect(await test.json(own.instructor, 'GET', `${own.path}/uploads/${id}`)).toMatchObject({ state: 'failed' })
    const assistant = await test.addPerson('assistant', own.id)
    expect((await test.json<ClassLessons>(assistant, 'GET', `${own.path}/lessons`)).uploads).toEqual([])
  })
})

it('[SC106] a class’s order survives a change of the course', () => {
  const course = ['a1', 'a2', 'a3', 'b1'].map((id) => ({ id, part: { id: id[0]!, title: '', order: 0 } }))
  const rows = [
    ...['a3', 'own', 'a1', 'b1'].map((lesson, position) => ({ lesson, part: 'a', position })),
    { lesson: 'stray', part: 'gone', position: 0 },
  ]
  expect(orderClassLessons(course, rows).map(([, ids]) => ids)).toEqual([
    ['a3', 'own', 'a1', 'a2'],
    ['b1', 'stray'],
  ])
})
