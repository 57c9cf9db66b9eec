import { expect, it, vi } from 'vitest'
import type { GradedCheck } from '../../src/grading/grader.ts'
import { enrol } from '../../src/school/classes/invitations.ts'
import { DAY } from '../../src/school/limits.ts'
import { standingsChanged } from '../../src/school/grades/changes.ts'
import type { LessonStanding, SignInResponse } from '../../src/contract/school.ts'
import type {
  CheckRun,
  ClassPolicies,
  ClassProgress,
  Decision,
  Replay,
  Roster,
} from '../../src/contract/school-teach.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'

vi.mock('../../src/school/grades/changes.ts', { spy: true })

const test = useSchool([LESSON], { '01-first-endpoint/checks/test_more.py': 'def test_withheld(lab): pass\n' })

/** The lesson's points, and one for the withheld check. */
const MAXIMUM = 12

const status = async (...request: Parameters<typeof test.send>) => (await test.send(...request)).status
const NO_DECISION = { extension: null, points: null, late: null, excused: false, comment: '' }
const MISTAKE = { id: 'checks/test.py::test_lists', title: 'Lists orders', message: 'got 404', hint: 'Add a route.' }
const FAILED: GradedCheck = { ...MISTAKE, seed: 1, outcome: 'failed', points: 1, hidden: false, hash: '' }
const RUN: CheckRun = {
  lesson: LESSON,
  points: 1,
  pointsMax: 10,
  failed: [MISTAKE],
  code: { start: 'abc', edits: { 'orders/main.py': '\0' } },
}

it('[SC20] removes a learner, whose grades return with them; only an owner removes an instructor', async () => {
  const { id, instructor, learner, path } = await smallClass(test)
  await addGraded(test, id, learner)
  await test.json(instructor, 'DELETE', `${path}/members/${learner.id}`)
  expect(await status(learner, 'GET', `${path}/standings`)).toBe(404)
  expect(await status(instructor, 'DELETE', `${path}/members/${instructor.id}`)).toBe(403)
  expect((await test.json<Roster>(instructor, 'GET', `${path}/members`)).members).toMatchObject([{ id: instructor.id }])
  expect(await status(await test.addPerson('owner'), 'DELETE', `${path}/members/${instructor.id}`)).toBe(200)
  await enrol(test.school.db, id, learner.id, 'learner', test.time)
  expect(await test.json(learner, 'GET', `${path}/standings`)).toMatchObject([{ attempts: 1 }])
})

it('[SC20] an instructor reaches nobody and nothing of another class by its id', async () => {
  const [own, other] = [await smallClass(test), await smallClass(test)]
  const submission = await addGraded(test, other.id, other.learner)
  await test.json(other.learner, 'POST', `${other.path}/check-runs`, RUN)
  const member = `${own.path}/members/${other.learner.id}`
  const lesson = `${member}/lessons/${LESSON}`
  const works = [`${lesson}/check`, `${lesson}/${submission}`]
  const statuses = [
    await status(own.instructor, 'DELETE', member),
    await status(own.instructor, 'POST', `${member}/recovery-code`),
    await status(own.instructor, 'GET', lesson),
    await status(own.instructor, 'PUT', lesson, NO_DECISION),
  ]
  // Nor once the learner is in both classes.
  await enrol(test.school.db, own.id, other.learner.id, 'learner', test.time)
  for (const work of works) statuses.push(await status(own.instructor, 'GET', work))
  expect(statuses).toEqual([404, 404, 404, 404, 404, 404])
  expect(await test.json(own.instructor, 'GET', lesson)).toMatchObject({ works: [] })
  expect(await test.json(own.instructor, 'GET', `${own.path}/progress`)).toMatchObject({ stuck: [] })
})

it('[SC21] a recovery code from an instructor signs in once, and ends every other way in', async () => {
  const { instructor, learner, path } = await smallClass(test)
  const [earlier] = await test.json<string[]>(learner, 'POST', '/api/account/recovery-codes')
  const issued = await test.json(instructor, 'POST', `${path}/members/${learner.id}/recovery-code`)
  expect(await status(learner, 'GET', '/api/account')).toBe(401)
  expect(await status(null, 'POST', '/api/sessions/recovery', { code: earlier })).toBe(400)
  expect((await test.json<SignInResponse>(null, 'POST', '/api/sessions/recovery', issued)).account.id).toBe(learner.id)
  expect(await status(null, 'POST', '/api/sessions/recovery', issued)).toBe(400)
})

it('[SC141] somebody who uses their last way in gets new codes, and is asked for a password', async () => {
  const { instructor, learner, path } = await smallClass(test)
  const recover = (typed: unknown) => test.json<SignInResponse>(null, 'POST', '/api/sessions/recovery', typed)
  const { token, recoveryCodes } = await recover(
    await test.json(instructor, 'POST', `${path}/members/${learner.id}/recovery-code`),
  )
  expect(await test.json({ id: learner.id, token }, 'GET', '/api/account/ways-in')).toMatchObject({
    hasOnlyCodes: true,
    canChange: true,
  })
  await test.json({ id: learner.id, token }, 'DELETE', '/api/sessions/current')
  const again = await recover({ code: recoveryCodes![0] })
  expect([again.account.id, again.recoveryCodes]).toEqual([learner.id, undefined])
})

it('[SC140] a session that was left open can neither change how the account signs in, nor delete it', async () => {
  const { learner } = await smallClass(test)
  const [code] = await test.json<string[]>(learner, 'POST', '/api/account/recovery-codes')
  test.time += 10 * 60_000
  const password = { username: 'taken-over', password: 'a long and unusual phrase' }
  for (const [method, address, body] of [
    ['PUT', 'password', password],
    ['DELETE', 'password'],
    ['POST', 'recovery-codes'],
    ['POST', 'passkeys/options'],
    ['POST', 'passkeys', {}],
    ['DELETE', 'passkeys/a'],
    ['POST', 'oidc/logins'],
    ['DELETE', 'oidc'],
    ['POST', 'deletion', { name: 'Learner' }],
  ] as const)
    expect(await status(learner, method, `/api/account/${address}`, body), `${method} ${address}`).toBe(403)
  const { token } = await test.json<SignInResponse>(null, 'POST', '/api/sessions/recovery', { code })
  expect(await status({ id: learner.id, token }, 'PUT', '/api/account/password', password)).toBe(204)
})

it('[SC21] issues no code for an account that reaches more than the instructor does', async () => {
  const { id, instructor, path } = await smallClass(test)
  const [other, owner] = [await test.addClass(), await test.addPerson('owner')]
  const [teaches, learns, learnt] = [
    await test.addPerson('instructor', other),
    await test.addPerson('learner', other),
    await test.addPerson('learner'),
  ]
  await addGraded(test, other, learnt)
  const people = [owner, teaches, learns, learnt]
  for (const person of people) await enrol(test.school.db, id, person.id, 'learner', test.time)
  const askedBy = (who: Person) =>
    Promise.all([instructor, ...people].map((one) => status(who, 'POST', `${path}/members/${one.id}/recovery-code`)))
  expect(await askedBy(instructor)).toEqual([404, 409, 409, 409, 409])
  expect(await askedBy(owner)).toEqual([404, 409, 409, 200, 200])
})

it('[SC22] [SC23] shows who is stuck, by their latest run or submission, and gives no points for a run', async () => {
  const { id, instructor, learner, path } = await smallClass(test, 'Checks')
  const [handsIn, done] = [await test.addPerson('learner', id, 'Hands in'), await test.addPerson('learner', id, 'Done')]
  for (const who of [learner, learner, done, instructor]) await test.json(who, 'POST', `${path}/check-runs`, RUN)
  await addGraded(test, id, done)
  const work = await addGraded(test, id, handsIn, { points: 2, checks: [FAILED] })
  const progress = () => test.json<ClassProgress>(instructor, 'GET', `${path}/progress`)
  expect(await progress()).toMatchObject({
    stuck: [
      { learner: { name: 'Checks' }, work: 'check', check: MISTAKE, runs: 2 },
      { learner: { name: 'Hands in' }, work, check: MISTAKE },
    ],
    mistakes: [{ title: MISTAKE.title, learners: [{ name: 'Checks' }, { name: 'Hands in' }] }],
  })
  await test.json(learner, 'POST', `${path}/check-runs`, { ...RUN, points: 10, failed: [] })
  const { stuck, learners } = await progress()
  expect(stuck).toHaveLength(1)
  expect(learners[0]!.cells[LESSON]).toMatchObject({ points: null, passes: true })
  const outside = { ...RUN, code: { start: '', edits: { '/etc/x': '' } } }
  expect(await status(learner, 'POST', `${path}/check-runs`, outside)).toBe(422)
})

it('[SC24] gives the instructor the code, with the withheld checks for a submission', async () => {
  const { id, instructor, learner, path } = await smallClass(test)
  const submission = await addGraded(test, id, learner)
  await test.json(learner, 'POST', `${path}/check-runs`, RUN)
  const replay = (work: string) =>
    test.json<Replay>(instructor, 'GET', `${path}/members/${learner.id}/lessons/${LESSON}/${work}`)
  expect((await replay('check')).code).toEqual(RUN.code)
  const { code, gradedWith } = await replay(submission)
  expect(code.edits).toEqual({ 'orders/notes.txt': submission })
  expect(Object.keys(gradedWith!.checks)).toContainEqual(expect.stringContaining('checks/withheld/'))
  // [G36]
  const onUnseenData = await addGraded(test, id, learner, { checks: [{ ...FAILED, seed: 123_456_789 }] })
  expect((await replay(onUnseenData)).gradedWith!.seeds).toEqual([...gradedWith!.seeds, 123_456_789])
})

it('[SC25] dates, extensions, overrides and excuses change the grade at once', async () => {
  const { id, instructor, learner, path } = await smallClass(test)
  await test.releaseAtOnce(id, LESSON)
  await addGraded(test, id, learner, { points: 10, pointsMax: MAXIMUM })
  const standing = async () => (await test.json<LessonStanding[]>(learner, 'GET', `${path}/standings`))[0]
  const decide = (decision: Partial<Decision>) =>
    status(instructor, 'PUT', `${path}/members/${learner.id}/lessons/${LESSON}`, { ...NO_DECISION, ...decision })
  const policy = { due: test.time - 1.5 * DAY, late: 0.5, penaltyPerDay: 0.1, attempts: 3 }
  vi.mocked(standingsChanged).mockClear()

  await test.json(instructor, 'PUT', `${path}/policies/${LESSON}`, policy)
  expect((await test.json<ClassPolicies>(instructor, 'GET', `${path}/policies`))[LESSON]).toMatchObject(policy)
  expect(await standing()).toMatchObject({ points: 8, isLate: true, attemptsAllowed: 3 })
  await decide({ extension: test.time })
  expect(await standing()).toMatchObject({ points: 10, isLate: false })
  await decide({ points: 4.5, comment: 'See me.' })
  expect(await standing()).toMatchObject({ points: 4.5, comment: 'See me.' })
  await decide({ excused: true })
  expect(await standing()).toMatchObject({ points: null, isExcused: true })
  await decide({})
  await test.json(instructor, 'DELETE', `${path}/policies/${LESSON}`)
  expect(await standing()).toMatchObject({ points: 10, due: null })

  for (const wrong of [{ points: MAXIMUM + 1 }, { comment: '\0' }, { extension: 9e15 }])
    expect(await decide(wrong)).toBe(422)
  expect(await status(instructor, 'PUT', `${path}/policies/${LESSON}`, { ...policy, late: 1 })).toBe(422)
  const told = vi.mocked(standingsChanged).mock.calls.map(([, db, { user }]) => [db.isTransaction, user])
  expect(told).toEqual([undefined, ...Array<string>(4).fill(learner.id), undefined].map((user) => [true, user]))
})

it('[SC26] writes a gradebook in which no name is a formula', async () => {
  const { id, instructor, learner, path } = await smallClass(test, '=SUM(1,"2")')
  const excused = await test.addPerson('learner', id, 'Zoë')
  await addGraded(test, id, learner, { points: 7.5, pointsMax: MAXIMUM })
  await test.json(instructor, 'PUT', `${path}/members/${excused.id}/lessons/${LESSON}`, {
    ...NO_DECISION,
    excused: true,
  })
  const { title } = test.school.course.lessons.get(LESSON)!.lesson
  expect((await (await test.send(instructor, 'GET', `${path}/gradebook.csv`)).text()).split('\r\n')).toEqual([
    `Name,Account,${title} (${MAXIMUM}),Total,Out of`,
    `"'=SUM(1,""2"")",${learner.id},7.5,7.5,${MAXIMUM}`,
    `Zoë,${excused.id},EX,0,0`,
    '',
  ])
})
