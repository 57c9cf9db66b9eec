import { randomUUID } from 'node:crypto'
import { expect, it } from 'vitest'
import { settleAttempts } from '../../src/school/attempts/timed-attempt.ts'
import { EXAMS } from '../../src/school/exams/end-sitting.ts'
import { enqueueSubmission } from '../../src/school/submissions/enqueue.ts'
import { siteCourse } from '../../src/publish/site/course.ts'
import { findSittingRecord } from '../../src/grading/replay-sitting.ts'
import type { Exam } from '../../src/contract/school-exams.ts'
import type { HistoryEntry } from '../../src/contract/school-teach.ts'
import type { SignInResponse } from '../../src/contract/school.ts'
import { NO_REPORT } from '../../src/contract/sitting.ts'
import { MINUTE, toTimedCommand } from '../../src/course/sitting/plan.ts'
import { findSittingFlaw } from '../../src/course/sitting/rules.ts'
import type { Grade } from '../../src/grading/grader.ts'
import { SECOND } from '../../src/lib/time.ts'
import { recordGrade } from '../../src/school/submissions/record-grade.ts'
import { candidate, crash, deploy, examClass } from './candidate.ts'
import { examBrowser } from './exam-page.ts'
import { LESSON, useSchool } from './fixture.ts'
import { EXAM, examCourse } from './tiny-exam.ts'

const test = useSchool([], { 'grading.yaml': 'lessons:\n  01-words: {attempts: 2}\n' }, examCourse([LESSON]))

const pass = (seconds: number) => void (test.time += seconds * 1000)

it('[SC30] counts an attempt when it begins, once, and up to the limit of the class', async () => {
  const { who, classId, id, begin, tell } = await candidate(test)
  expect(await (await begin()).json()).toEqual({ id })
  await tell(1, { isHandedIn: true })
  const again = await Promise.all([begin(), begin()])
  expect(new Set(await Promise.all(again.map((one) => one.text()))).size).toBe(1)
  pass(3600)
  expect(await (await begin()).text()).toContain('allows 2 attempts')
  expect(await test.json<Exam[]>(who, 'GET', `/api/classes/${classId}/exams`)).toMatchObject([
    { lesson: EXAM, attemptsAllowed: 2, sittings: [{ ending: 'expired' }, { id, ending: 'handed-in' }] },
  ])
  const policy = { class_id: classId, lesson: EXAM, late: 0, penalty_per_day: 0, attempts: 3 }
  await test.school.db.insertInto('policies').values(policy).execute()
  expect((await begin()).status).toBe(200)
  expect((await test.send(who, 'POST', `/api/classes/${classId}/sittings`, { lesson: LESSON })).status).toBe(422)
})

it('[SC19] tells the candidate of their sitting while it runs', async () => {
  const { tell, standing } = await candidate(test)
  expect(await standing()).toMatchObject({ isSitting: true })
  await tell(1, { isHandedIn: true })
  expect(await standing()).not.toHaveProperty('isSitting')
})

it('[SC30] lets nobody else reach a sitting, nor its candidate through another class', async () => {
  const { who, classId, id, news } = await candidate(test)
  const other = await candidate(test)
  const member = { class_id: other.classId, user_id: who.id, role: 'learner', joined_at: new Date(0) } as const
  await test.school.db.insertInto('members').values(member).execute()
  const callers = [
    [await test.addPerson('learner', classId), classId],
    [await test.addPerson('instructor', classId), classId],
    [who, other.classId],
  ] as const
  for (const [caller, inClass] of callers) {
    const address = `/api/classes/${inClass}/sittings/${id}`
    expect((await test.send(caller, 'PUT', `${address}/device`, { device: 'first' })).status).toBe(404)
    expect((await test.send(caller, 'POST', `${address}/news`, news(1))).status).toBe(404)
    expect((await test.json<Exam[]>(caller, 'GET', `/api/classes/${inClass}/exams`))[0]!.sittings).toEqual([])
  }
})

it('[SC30] takes no sitting of an exam that it has not dealt', async () => {
  const { who, classId } = await candidate(test)
  const work = { lesson: EXAM, files: { 'sitting.json': '{}' } }
  expect((await test.send(who, 'PUT', `/api/classes/${classId}/submissions/${randomUUID()}`, work)).status).toBe(422)
})

it('[SC31] keeps the pool out of the site, and deals each mail when its task begins', async () => {
  const siteText = async (dealsExams: boolean) => {
    const { files, inPage } = await siteCourse(test.school.course.folder, { dealsExams })
    return JSON.stringify([inPage, ...files.values()])
  }
  const [open, dealing] = [await siteText(false), await siteText(true)]
  for (const secret of ['The title of', 'cannot say', 'the probe of', 'the model solution', 'from a colleague'])
    expect([secret, open.includes(secret), dealing.includes(secret)]).toEqual([secret, true, false])

  const { dealt, plan, tell } = await candidate(test)
  expect({ ...dealt.paper.platform, ...dealt.paper.probes }).toEqual(plan.files)
  expect(JSON.stringify(dealt)).not.toMatch(/The title of|cannot say|the model solution|Greeting/)
  expect(JSON.stringify(dealt).match(/the probe of/g)).toHaveLength(2)
  pass(600)
  expect((await tell(19, { goal: 600 * SECOND })).mails).toEqual([])
  expect((await tell(20)).mails).toEqual([plan.tasks[0]!.mail])
  expect((await tell(140)).mails).toEqual(plan.tasks.map(({ mail }) => mail))
})

it('[SC32] the clock waits for the pause and the leeway, and no longer; skipping gives none of it back', async () => {
  const { tell } = await candidate(test)
  const clockAfter = async (seconds: number, now: number) => (pass(seconds), (await tell(now)).clock / SECOND)
  expect(await clockAfter(30, 29)).toBe(30)
  expect(await clockAfter(400, 30)).toBe(30)
  expect(await clockAfter(1, 160)).toBe(160)
  expect(await clockAfter(50, 160)).toBe(190)
  expect(await clockAfter(50, 160)).toBe(240)
})

it('[SC33] takes actions once and in order, and refuses those that do not fit the clock or the rules', async () => {
  const { tell, take, refusal, flags } = await candidate(test)
  const commands = [deploy(10, '\0'), crash(20), crash(30)]
  await tell(25, { commands: commands.slice(0, 2) })
  await tell(60, { commands })
  await tell(60, { commands })
  await tell(25, { commands: commands.slice(0, 2) })
  expect(await refusal(61, { from: 4, commands: [crash(61)] })).toMatch(/^422.*missing/)
  expect(await refusal(61, { from: 3, commands: [crash(50)] })).toMatch(/^422.*out of order/)
  expect(await refusal(61, { from: 3, commands: [crash(61), crash(60)] })).toMatch(/^422.*out of order/)
  expect(await refusal(61, { from: 3, commands: [crash(70)] })).toMatch(/^422.*in the future/)
  expect(await refusal(61, { from: 3, commands: [crash(61, 'outside')] })).toMatch(/^422.*not part of your platform/)
  expect(await refusal(61, { from: 2, commands: [crash(61)] })).toMatch(/^422.*differ/)
  expect(await take('first')).toMatchObject({ commands, isSameDevice: true })
  expect(await flags()).toEqual(['The school rejected actions 6 times.'])
})

it('[SC33] [SC36] takes actions from a time offline and flags them, but not those before a skip', async () => {
  const { tell, flags } = await candidate(test)
  await tell(160, { commands: [crash(1)] })
  expect(await flags()).toEqual([])
  pass(200)
  const receipt = await tell(360, { from: 1, commands: [deploy(170), crash(350)] })
  expect(receipt.clock).toBe(360 * SECOND)
  expect(await flags()).toEqual(['1 action arrived late, by up to 3:10.'])
})

it('[SC33] [SC36] lets the page roll back its last change of code, three times', async () => {
  const { tell, take, refusal, flags } = await candidate(test)
  await tell(5, { commands: [deploy(1), deploy(2), crash(3)] })
  expect(await refusal(6)).toMatch(/^422.*differ/)
  await tell(6, { from: 1 })
  for (const at of [7, 8, 9]) await tell(at, { from: 1, commands: [deploy(at)] })
  expect(await refusal(10, { from: 1 })).toMatch(/^422.*only 3/)
  expect((await take('first')).commands).toEqual([deploy(1), deploy(9)])
  expect(await flags()).toContain('The page rolled back 3 code changes.')
})

it('[SC33] [SC36] listens to the device that took the sitting up last', async () => {
  const { tell, take, refusal, flags } = await candidate(test)
  const report = { ...NO_REPORT, cause: 'a cause' }
  pass(50)
  await tell(30, { commands: [deploy(10)], paused: 20_000, report })
  pass(7)
  const moved = {
    commands: [deploy(10)],
    report,
    clock: 30 * SECOND,
    paused: 20_000,
    silent: 7000,
    isSameDevice: false,
  }
  expect(await take('second')).toMatchObject(moved)
  expect(await refusal(40, { from: 1, commands: [crash(35)] })).toMatch(/^409.*another device/)
  await tell(31, { device: 'second', from: 1 })
  expect(await flags()).toEqual(['The sitting moved to another device once.'])
})

it('[SC34] assembles the file itself, once, even while the candidate’s queue is full', async () => {
  const { who, classId, plan, tell, submissions } = await candidate(test)
  const { db } = test.school
  for (let i = 0; i < 3; i++)
    await enqueueSubmission(test.school, db, {
      id: randomUUID(),
      class_id: classId,
      user_id: who.id,
      lesson: LESSON,
      files: {},
      at: test.time,
    })
  const [commands, at] = [[deploy(50)], new Date(test.time)]
  expect((await tell(60, { commands, isHandedIn: true })).isOver).toBe(true)
  expect(await submissions()).toEqual([])
  await db.deleteFrom('submissions').where('user_id', '=', who.id).execute()
  pass(20)
  await settleAttempts(EXAMS, test.school)
  await tell(90, { commands: [...commands, deploy(80)], isHandedIn: true })
  const [submission, ...others] = await submissions()
  const record = findSittingRecord(submission!.files)!
  expect([record, submission!.at, others]).toMatchObject([{ commands, handedIn: 60 * SECOND, seed: plan.seed }, at, []])
  expect(findSittingFlaw(record, plan)).toBe('')
})

it('[SC34] ends a sitting that is never handed in, and takes nothing afterwards', async () => {
  const { plan, tell, submissions } = await candidate(test)
  pass(60)
  await tell(60, { commands: [deploy(50)] })
  // Nine minutes are left, two of pause, five of leeway, and two for the last actions to arrive.
  pass(18 * 60 - 1)
  await settleAttempts(EXAMS, test.school)
  expect(await submissions()).toEqual([])
  pass(1)
  await settleAttempts(EXAMS, test.school)
  expect(await submissions()).toHaveLength(1)
  expect((await tell(100, { from: 1, commands: [deploy(90)] })).isOver).toBe(true)
  const record = findSittingRecord((await submissions())[0]!.files)!
  expect(record).toMatchObject({ commands: [deploy(50)], handedIn: plan.limit })
  expect(findSittingFlaw(record, plan)).toBe('')
})

it('[SC30] allows one candidate an extra attempt', async () => {
  const inClass = await examClass(test)
  await inClass.rule({ attempts: 1 })
  const [one, other] = [await candidate(test, inClass), await candidate(test, inClass)]
  for (const { tell } of [one, other]) await tell(1, { isHandedIn: true })
  await inClass.decide(one.who, { extraAttempts: 1 })
  expect((await other.begin()).status).toBe(409)
  await (await candidate(test, inClass, one.who)).tell(1, { isHandedIn: true })
  expect(await (await one.begin()).text()).toContain('allows 2 attempts')
})

it('[SC30] [SC17] deleting the account gives no attempt back, and hides no sitting', async () => {
  const { who, classId, instructor, path, rule, tell, roll } = await candidate(test)
  await rule({ attempts: 1 })
  await tell(1, { isHandedIn: true })
  await test.json(who, 'POST', '/api/account/deletion', { name: 'learner' })
  expect((await roll()).candidates).toMatchObject([{ status: 'deleted', sittings: [{ ending: 'handed-in' }] }])
  const { code } = await test.json<{ code: string }>(instructor, 'POST', `${path}/members/${who.id}/recovery-code`)
  const { token } = await test.json<SignInResponse>(null, 'POST', '/api/sessions/recovery', { code })
  const again = await test.send({ ...who, token }, 'POST', `/api/classes/${classId}/sittings`, { lesson: EXAM })
  expect(await again.text()).toContain('allows 1 attempt')
})

it('[SC37] adds the class’s extra time to the candidate’s, also during a sitting, and takes none away', async () => {
  const inClass = await examClass(test)
  const learner = await test.addPerson('learner', inClass.classId)
  await inClass.decide(learner, { extraMinutes: 3 })
  const [one, other, elsewhere] = [
    await candidate(test, inClass, learner),
    await candidate(test, inClass),
    await candidate(test),
  ]
  const limits = () => Promise.all([one, other, elsewhere].map(async ({ tell }) => (await tell(0)).limit / MINUTE))
  expect(one.dealt.paper.limit).toBe(13 * MINUTE)
  await inClass.rule({ extraMinutes: 2 })
  expect((await one.exam()).extraMinutes).toBe(5)
  expect(await limits()).toEqual([15, 12, 10])
  await inClass.decide(learner, { extraMinutes: 10 })
  await inClass.decide(learner, { extraMinutes: 0 })
  await inClass.rule({ extraMinutes: 1 })
  expect(await limits()).toEqual([22, 12, 10])
  await inClass.rule({ extraMinutes: 4 })
  expect(await limits()).toEqual([22, 14, 10])
  // Two minutes of pause, five of leeway, and two for the last actions to arrive.
  pass((22 + 9) * 60 - 1)
  expect((await one.exam()).sittings).toMatchObject([{ ending: null }])
  pass(1)
  await inClass.decide(learner, { extraMinutes: 60 })
  expect((await one.exam()).sittings).toMatchObject([{ ending: 'expired' }])
  expect(findSittingRecord((await one.submissions())[0]!.files)).toMatchObject({
    handedIn: 22 * MINUTE,
    extraMinutes: 12,
  })
})

it('[SC37] the page shows extra time within seconds, and runs on past the old end', async () => {
  const sat = await candidate(test)
  const page = await examBrowser(test, sat)()
  await sat.decide(sat.who, { extraMinutes: 2 })
  await page.pass(6)
  expect(page.state()).toMatchObject({
    plan: { limit: 12 * MINUTE },
    notice: 'Your instructor has given you 2 more minutes.',
  })
  page.jumpTo(719)
  expect(page.state().phase).toBe('running')
  await page.pass(4)
  expect(page.endings).toEqual(['over'])
  expect(findSittingRecord((await sat.submissions())[0]!.files)).toMatchObject({
    handedIn: 12 * MINUTE,
    extraMinutes: 2,
  })
})

it('[SC37] a page whose time ran out before it heard of more goes on from there', async () => {
  const sat = await candidate(test)
  const open = examBrowser(test, sat)
  const first = await open()
  await sat.decide(sat.who, { extraMinutes: 2 })
  first.jumpTo(600)
  await first.pass(3)
  expect([first.endings, await sat.submissions()]).toEqual([['restart'], []])
  await first.close()
  const second = await open()
  await second.pass(6)
  expect(second.state()).toMatchObject({
    phase: 'running',
    now: 606 * SECOND,
    notice: expect.stringContaining('2 more') as string,
  })
})

it('[SC38] a learner cannot begin before the exam opens, and is told when it does', async () => {
  const inClass = await examClass(test)
  const [learner, opens] = [await test.addPerson('learner', inClass.classId), test.time + 60_000]
  await inClass.rule({ opens })
  await expect(candidate(test, inClass, learner)).rejects.toThrow(/409.*has not opened yet/)
  expect(await test.json(learner, 'GET', `${inClass.path}/exams`)).toMatchObject([
    { opens, isOpen: false, sittings: [] },
  ])
  await candidate(test, inClass, inClass.instructor)
  pass(60)
  const { id, begin } = await candidate(test, inClass, learner)
  await inClass.rule({ opens: test.time + 60_000 })
  expect(await (await begin()).json()).toEqual({ id })
})

/** In place of the grader, for the latest submission. */
async function award({ submissions }: Awaited<ReturnType<typeof candidate>>, points: number, passed: boolean) {
  const { id } = (await submissions()).at(-1)!
  const sitting = { points, pointsMax: 14, passed, needed: 12 } as NonNullable<Grade['sitting']>
  await recordGrade(test.school, id, id, { points, pointsMax: 14, problem: '', checks: [], sitting })
}

it('[SC38] a sitting that ends after the deadline is late, unless its extra time covers that', async () => {
  const inClass = await examClass(test)
  await inClass.rule({ due: test.time + 5 * 60_000 })
  const both = [await candidate(test, inClass), await candidate(test, inClass)]
  await inClass.decide(both[1]!.who, { extraMinutes: 3 })
  pass(8 * 60)
  for (const sat of both) {
    await sat.tell(8 * 60, { isHandedIn: true })
    await award(sat, 14, true)
  }
  expect(await Promise.all(both.map(({ standing }) => standing()))).toMatchObject([
    { isLate: true, points: 0 },
    { isLate: false, points: 14 },
  ])
})

it('[SC39] an expired sitting goes on where it stopped, with the stated time from when its candidate returns', async () => {
  const sat = await candidate(test)
  const { who, instructor, path, tell, take, reopen, goOn, exam, submissions } = sat
  pass(60)
  await tell(60, { commands: [deploy(50)] })
  await expect(reopen(4)).rejects.toThrow(/409.*still running/)
  pass(3600)
  await expect(goOn()).rejects.toThrow(/409.*Ask your instructor/)
  await expect(reopen(4, ' ')).rejects.toThrow(/422.*Give a reason/)
  await sat.decide(who, { extraMinutes: 30 })
  await reopen(4)
  const archive = await test.send(instructor, 'PUT', `${path}/archive`, { isArchived: true })
  expect([archive.status, await archive.text()]).toEqual([409, expect.stringContaining('has been reopened')])
  await award(sat, 12, true)
  const before = await submissions()
  pass(3600)
  expect(await exam()).toMatchObject({ reopened: { minutes: 4 }, sittings: [{ ending: 'expired' }] })
  await Promise.all([goOn(), goOn()])
  expect(await exam()).toMatchObject({ reopened: null, wasContinued: true, sittings: [{ ending: null }] })
  expect(await take('first')).toMatchObject({ clock: MINUTE, limit: 5 * MINUTE, commands: [deploy(50)], reopenings: 1 })
  await tell(90, { from: 1, commands: [deploy(80)], isHandedIn: true })
  const [first, second] = await submissions()
  expect([first]).toEqual(before)
  expect(findSittingRecord(second!.files)).toMatchObject({ commands: [deploy(50), deploy(80)], handedIn: 90 * SECOND })
  await award(sat, 13, false)
  expect(await sat.standing()).toMatchObject({ attempts: 1, points: 12, best: first!.id })
  const history = await test.json<HistoryEntry[]>(instructor, 'GET', `${path}/history`)
  expect(history.filter(({ kind }) => kind === 'exam')).toMatchObject([
    { by: 'learner', text: 'Continued attempt 1.' },
    {
      by: 'instructor',
      learner: { id: who.id },
      reason: 'The power failed.',
      text: 'Reopened attempt 1 at 1:00 on its clock, with 4 minutes to go.',
    },
  ])
})

it('[SC39] a reopening lapses after a day, or with the next attempt, and only its own class can make or use it', async () => {
  const { id, path, classId, tell, reopen, goOn, begin } = await candidate(test)
  const other = await examClass(test)
  await tell(1, { isHandedIn: true })
  await reopen(5)
  const classmate = await test.addPerson('learner', classId)
  expect((await test.send(classmate, 'POST', `${path}/sittings/${id}/continuation`)).status).toBe(404)
  const elsewhere = `${other.path}/sittings/${id}`
  expect((await test.send(other.instructor, 'GET', elsewhere)).status).toBe(404)
  expect(
    (await test.send(other.instructor, 'POST', `${elsewhere}/reopenings`, { minutes: 1, reason: 'x' })).status,
  ).toBe(404)
  pass(24 * 3600)
  await expect(goOn()).rejects.toThrow('409')
  await reopen(5)
  await begin()
  await expect(goOn()).rejects.toThrow('409')
  await expect(reopen(5)).rejects.toThrow(/409.*later sitting/)
})

it('[SC39] the page continues a reopened sitting with its edits, and time beyond the exam’s counts as extra', async () => {
  const sat = await candidate(test)
  const open = examBrowser(test, sat)
  const first = await open()
  first.workspace.getState().edit('shop/hi.txt', 'not deployed')
  first.jumpTo(600)
  await first.pass(3)
  await first.close()
  pass(3600)
  await sat.reopen(3)
  await sat.goOn()
  const second = await open()
  await second.pass(6)
  expect(second.state()).toMatchObject({ phase: 'running', now: 606 * SECOND, plan: { limit: 13 * MINUTE } })
  expect(second.workspace.getState().files['shop/hi.txt']).toBe('not deployed')
  expect(await sat.detail()).toMatchObject({ ending: null, extraMinutes: 3 })
})

it('[SC76] shows the staff what a candidate has done so far, with what each deployment changed', async () => {
  const { plan, tell, detail } = await candidate(test)
  const query = toTimedCommand(45 * SECOND, { type: 'query', process: 'shop', id: '1', sql: 'select 1' })
  await tell(60, { commands: [query, deploy(50, 'one'), deploy(55, 'broken')] })
  await tell(70, { from: 2, commands: [deploy(65, 'two')] })
  const { timeline, ...sitting } = await detail()
  const { mail } = plan.tasks[0]!
  const change = (before: string, after: string) => ({ changes: [{ path: 'shop/hi.txt', before, after }] })
  expect(sitting).toMatchObject({ ending: null, reached: 70 * SECOND, result: null })
  expect(timeline.filter(({ kind }) => kind !== 'colleague')).toMatchObject([
    { t: 40 * SECOND, kind: 'mail', text: `Task 1, from Support: ${mail.subject}`, detail: mail.text },
    { text: 'Sent a statement to shop.', detail: 'select 1' },
    { kind: 'action', text: 'Deployed shop/hi.txt.', ...change('nothing\n', 'one') },
    { kind: 'rolled-back', ...change('one', 'broken') },
    { kind: 'action', ...change('one', 'two') },
  ])
})

it('[SC77] lists every learner with their exceptions, and tells namesakes apart', async () => {
  const inClass = await examClass(test)
  const { classId, decide, roll } = inClass
  const sat = await candidate(test, inClass, await test.addPerson('learner', classId, 'Learner One'))
  const namesake = await test.addPerson('learner', classId, 'Learner One')
  await test.addPerson('learner', classId, 'Learner Two')
  const entry = { class_id: classId, user_id: sat.who.id, name: 'Learner One', student_number: '1001', email: '' }
  await test.school.db.insertInto('roster_entries').values(entry).execute()
  await decide(namesake, { extraMinutes: 5, extraAttempts: 1 })
  await sat.tell(60, { isHandedIn: true })
  await award(sat, 9, false)
  const { candidates } = await roll()
  expect(candidates.toSorted((a, b) => a.identifier.length - b.identifier.length)).toMatchObject([
    { name: 'Learner Two', identifier: '', sittings: [] },
    { identifier: '1001', sittings: [{ id: sat.id, left: 9 * MINUTE, score: { passed: false, points: 9 } }] },
    { identifier: `account ${namesake.id.slice(0, 8)}`, extraMinutes: 5, extraAttempts: 1 },
  ])
})
