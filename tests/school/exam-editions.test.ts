import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import type { Regrade } from '../../src/contract/school-teach.ts'
import { buildCandidateCommands } from '../../src/course/sitting/play.ts'
import { planSitting, type Plan } from '../../src/course/sitting/plan.ts'
import { archivePublished } from '../../src/grading/editions/publish.ts'
import { replayEvidence } from '../../src/grading/evidence.ts'
import { Grader } from '../../src/grading/grader.ts'
import { SECOND } from '../../src/lib/time.ts'
import { restoreBackup } from '../../src/school/backup/restore.ts'
import { writeBackup } from '../../src/school/backup/write.ts'
import { applyChange, planChange } from '../../src/school/course/change.ts'
import { openDatabase } from '../../src/school/database/open.ts'
import { findCourseExam } from '../../src/school/exams/editions.ts'
import { createApp } from '../../src/school/http/app.ts'
import { openQueue } from '../../src/school/pg-boss.ts'
import { ROUTES } from '../../src/school/routes.ts'
import { openSchool, readSchoolCourse } from '../../src/school/school.ts'
import { gradeSubmission } from '../../src/school/submissions/grading.ts'
import { faultline, folder as folderWith } from '../cli/faultline.ts'
import { candidate, examClass } from './candidate.ts'
import { LESSON, ORIGIN, useSchool } from './fixture.ts'
import { EXAM, examCourse } from './tiny-exam.ts'
import { cloneDatabase } from './template.ts'

/** Sittings while the course changes, and what the real grader makes of them. */

const FILES = examCourse([LESSON])
const test = useSchool([], {}, FILES)
const grader = new Grader()
afterAll(() => grader.dispose())

type Edit = [from: string | RegExp, to: string]
const LONGER: Edit = ['minutes: 10', 'minutes: 15']
const OTHER_PLATFORM: Edit = ['app = FastAPI()', 'app = FastAPI(title="Shop")']
const OTHER_TASKS: Edit = ['apricot, bilberry, cranberry', 'damson, elderberry']
const LEFT: Edit = [/,\{"title":"Exam".*?\}/, '']

/** Restarts the school with the course's files edited. */
async function serve(...edits: Edit[]): Promise<void> {
  const { folder } = test.school.course
  for (const [name, text] of Object.entries(FILES)) {
    const file = path.join(folder, name)
    fs.mkdirSync(path.dirname(file), { recursive: true })
    fs.writeFileSync(
      file,
      edits.reduce((edited, edit) => edited.replace(...edit), text),
    )
  }
  if (edits.includes(LEFT)) fs.rmSync(path.join(folder, 'lessons/09-exam'), { recursive: true })
  test.school.course = await readSchoolCourse(folder)
  await applyChange(test.school, await planChange(test.school, { seconds: 300 }))
}
beforeEach(() => serve())

const ENGINE_OF_0_1 = { machinesDiffer: false }

/** Release 0.1 kept no editions. */
async function upgradeWith(...edits: Edit[]): Promise<void> {
  await test.school.db.updateTable('sittings').set({ kept_edition: null }).execute()
  await test.school.db.deleteFrom('exam_editions').execute()
  await serve(...edits)
}

const ATTEMPT = { jobs: 1, seconds: 300, ended: new AbortController().signal, isLast: true }
async function grade({ submissions }: Awaited<ReturnType<typeof candidate>>, regrade?: string): Promise<void> {
  for (const { id } of await submissions())
    await gradeSubmission(test.school, { submission: id, ...(regrade && { regrade }) }, grader, ATTEMPT)
}

/** Both tasks' model solutions. At 5:55, that is 5:15 after the first mail and 3:15 after the second. */
const repairs = (plan: Plan, at = 355) =>
  buildCandidateCommands(plan, [{ t: at * SECOND, hunks: plan.tasks.flatMap(({ solution }) => solution) }])

it('[SC35] deals a running sitting as it began, whatever happens to the exam, and grades it from a backup', async () => {
  const sat = await candidate(test)
  const { dealt, plan, take, tell } = sat
  for (const edits of [[LONGER], [OTHER_PLATFORM, OTHER_TASKS], [LEFT]]) {
    await serve(...edits)
    expect(await take('first')).toEqual({ ...dealt, isSameDevice: true })
  }
  expect(await sat.exam()).toMatchObject({ title: 'The word exam', sittings: [{ ending: null }] })
  expect((await sat.begin()).status).toBe(422)

  const before = { school: test.school, app: test.app }
  const [file, folder] = ['school.backup', 'restored'].map((name) => path.join(test.school.course.folder, name))
  await writeBackup(test.school.db, file!)
  const empty = await openDatabase(await cloneDatabase(folder!, 'empty'), test.school.log)
  const queue = await openQueue(empty, test.school.log)
  await restoreBackup(empty.db, queue, file!)
  await queue.boss.stop({ graceful: false })
  await empty.close()
  const { log, now, syllabus, course } = test.school
  const restored = await openSchool({ folder: folder! }, { course: await readSchoolCourse(course.folder), log, now })
  onTestFinished(() => restored.close().then(() => void Object.assign(test, before)))
  test.school = { ...restored, syllabus }
  test.app = createApp(test.school, ORIGIN, ROUTES)

  expect((await tell(140)).mails).toEqual(plan.tasks.map(({ mail }) => mail))
  await tell(180, { commands: repairs(plan, 170), isHandedIn: true })
  await grade(sat)
  expect(await sat.standing()).toMatchObject({ isRetired: true, points: 14 })
})

it('[SC35] finds the edition of a sitting that release 0.1 began, and ends it only if there is none', async () => {
  const { course } = test.school
  const archive = path.join(course.folder, 'lessons', EXAM, 'editions.jsonl')
  onTestFinished(() => fs.rmSync(archive, { force: true }))
  const { dealt, plan, take, tell, exam, reopen, goOn } = await candidate(test)
  // The upgrade itself has to keep the edition, because the candidate may send nothing before the next change.
  for (const edits of [[], [LONGER]]) {
    await upgradeWith(...edits)
    await serve(OTHER_PLATFORM)
    expect((await take('first')).paper).toEqual({ ...dealt.paper, ...ENGINE_OF_0_1 })
  }
  await serve()
  await archivePublished(course.folder)
  await upgradeWith(LONGER, OTHER_PLATFORM, OTHER_TASKS)
  expect((await take('first')).paper).toEqual({ ...dealt.paper, ...ENGINE_OF_0_1 })
  expect((await tell(30)).mails).toEqual([plan.tasks[0]!.mail])

  fs.rmSync(archive)
  await upgradeWith(OTHER_PLATFORM)
  expect((await tell(35)).isOver).toBe(true)
  expect((await exam()).sittings).toMatchObject([{ ending: 'outdated' }])
  await expect(reopen(5)).rejects.toThrow(/409.*earlier course/)
  await serve()
  await reopen(5)
  await goOn()
  expect(await take('first')).toMatchObject({ clock: 30 * SECOND, paper: { platform: dealt.paper.platform } })
})

it('[Z16] [SC35] goes on with sittings that release 0.1 dealt before a task was added', async () => {
  const { folder } = test.school.course
  const [inClass, seeds] = [await examClass(test), [0, 1, 2, 3, 4]]
  const named = seeds.map((seed) => `Learner ${seed}: ${seed}`).join(', ')
  fs.writeFileSync(path.join(folder, 'withheld/grading.yaml'), `lessons:\n  01-words: {seeds: {${named}}}\n`)
  test.school.course = await readSchoolCourse(folder, path.join(folder, 'withheld'))
  await applyChange(test.school, await planChange(test.school, { seconds: 300 }))
  const all = []
  for (const seed of seeds)
    all.push(await candidate(test, inClass, await test.addPerson('learner', inClass.classId, `Learner ${seed}`)))
  expect(all.map(({ plan }) => plan.seed)).toEqual(seeds)

  const [known, added] = ['hi', 'again'].map((name) => path.join(folder, 'lessons', EXAM, 'tasks', name))
  fs.cpSync(known!, added!, { recursive: true })
  onTestFinished(() => fs.rmSync(added!, { recursive: true }))
  for (const name of ['task.yaml', 'probe.py', 'solution.diff', 'wrong/other.diff']) {
    const file = path.join(added!, name)
    fs.writeFileSync(
      file,
      fs
        .readFileSync(file, 'utf8')
        .replaceAll(/\bhi\b/g, 'again')
        .replace('Greeting', 'Repeating'),
    )
  }
  fs.appendFileSync(path.join(added!, 'task.yaml'), 'added: 2027-01-01\n')
  fs.writeFileSync(path.join(added!, 'start.diff'), '--- /dev/null\n+++ b/shop/again.txt\n@@\n+nothing\n')
  await upgradeWith()
  const today = findCourseExam(test.school, EXAM)!.lesson
  expect(seeds.flatMap((seed) => planSitting(today, { seed }).tasks.map(({ name }) => name))).toContain('again')
  for (const { dealt, take } of all) expect((await take('first')).paper).toEqual({ ...dealt.paper, ...ENGINE_OF_0_1 })
})

it('[SC37] the grader gives each task its share of the extra time, but takes no file’s word for it', async () => {
  const sat = await candidate(test)
  await sat.tell(30)
  await sat.decide(sat.who, { extraMinutes: 5 })
  await sat.tell(840, { commands: repairs(sat.plan), isHandedIn: true })
  await grade(sat)
  const { marks, points } = (await sat.detail()).result!
  expect(marks.filter(({ id }) => /in time|budget/.test(id)).map((one) => [one.title, one.points])).toEqual([
    ['Within 5 minutes', 0],
    ['Within 6 minutes', 1],
    ['At most 5 ordinary customers let down along the way', 2],
  ])
  expect(points).toBe(13)
  const { files } = (await sat.submissions())[0]!
  expect(await grader.grade(test.school.course.lessons.get(EXAM)!, files, '', ATTEMPT)).toMatchObject({
    isUngraded: true,
    problem: expect.stringContaining('5 min of extra time, which is unconfirmed') as string,
  })
})

it('[SC37] [SC39] `faultline grade` takes extra time from the school’s table, and a reopened sitting once', async () => {
  const sat = await candidate(test)
  await sat.decide(sat.who, { extraMinutes: 5 })
  await sat.tell(30, { isHandedIn: true })
  await sat.reopen(14)
  await sat.goOn()
  await sat.tell(620, { commands: repairs(sat.plan), isHandedIn: true })
  await grade(sat)
  const download = await test.send(sat.instructor, 'GET', `${sat.path}/work.tar.gz`)
  const { dir, remove } = folderWith({ ...FILES, 'work.tar.gz': new Uint8Array(await download.arrayBuffer()) })
  onTestFinished(remove)
  execFileSync('tar', ['-xmzf', 'work.tar.gz'], { cwd: dir })
  const read = (name: string): string => fs.readFileSync(path.join(dir, name), 'utf8')
  const gradeWith = (minutes: string) => {
    fs.writeFileSync(path.join(dir, 'own.csv'), read('times.csv').replace(/,5$/m, `,${minutes}`))
    return faultline(dir, 'grade', 'counted', '--times', 'own.csv', '--out', 'out')
  }

  expect(await faultline(dir, 'grade', 'work.tar.gz', '--out', 'out')).toMatchObject({ code: 0 })
  const { points } = (await sat.detail()).result!
  expect(JSON.parse(read('out/results.json')).results).toMatchObject([{ points, attempts: [{}] }])

  fs.rmSync(path.join(dir, 'faultline-class.json'))
  expect(await gradeWith('5')).toMatchObject({ code: 0 })
  const [result] = JSON.parse(read('out/results.json')).results
  expect(result).toMatchObject({ points, attempts: [{}] })
  expect(await replayEvidence(read(`out/evidence/${result.evidence}.json`), dir)).toMatchObject({ repeated: true })
  expect(await gradeWith('4')).toMatchObject({ code: 1, stderr: expect.stringContaining('which is unconfirmed') })
  expect(await gradeWith('five')).toMatchObject({ code: 2, stderr: expect.stringContaining('own.csv:2: "five"') })
}, 300_000)

it('[SC39] a reopened sitting is graded as one attempt, on time, with the work from before and after', async () => {
  const sat = await candidate(test)
  const { plan, tell } = sat
  await sat.rule({ due: test.time })
  const commands = buildCandidateCommands(
    plan,
    plan.tasks.map(({ mailed, solution }) => ({ t: mailed + 2 * SECOND, hunks: solution })),
  )
  await tell(45, { commands: commands.slice(0, 1), isHandedIn: true })
  test.time += 3_600_000
  await sat.reopen(3)
  await sat.goOn()
  await tell(180, { from: 1, commands: commands.slice(1), isHandedIn: true })
  await grade(sat)
  expect(await sat.standing()).toMatchObject({ points: 14, attempts: 1, isLate: false })
  expect(await sat.detail()).toMatchObject({ result: { points: 14 }, earlierScores: [{ passed: false, points: 9 }] })
})

it('[SC75] a regrade marks by today’s rules where the files are the same, and otherwise by the sitting’s own', async () => {
  const inClass = await examClass(test)
  await serve(OTHER_PLATFORM)
  const other = await candidate(test, inClass)
  await serve()
  const same = await candidate(test, inClass)
  await serve(['minutes: 3', 'minutes: 6'], ['minutes: 10', 'minutes: 5'])
  for (const sat of [other, same]) {
    await sat.tell(360, { commands: repairs(sat.plan), isHandedIn: true })
    await grade(sat)
    expect(await sat.standing()).toMatchObject({ points: 12, isOutdated: true })
  }
  const address = `${inClass.path}/regrades/${EXAM}`
  await test.json(inClass.instructor, 'PUT', address)
  const preview = () => test.json<Regrade>(inClass.instructor, 'GET', address)
  const { id } = await preview()
  for (const sat of [other, same]) await grade(sat, id)
  expect(await preview()).toMatchObject({ kept: 0 })
  expect(await test.json(inClass.instructor, 'POST', `${address}/application`, { id })).toMatchObject({
    learners: [{ learner: { id: same.who.id }, lessons: [{ before: { points: 12 }, after: { points: 14 } }] }],
  })
  expect(await other.standing()).toMatchObject({ points: 12, isOutdated: false })
})
