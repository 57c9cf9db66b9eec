import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { collectAutograderContents } from '../../src/publish/autograder/contents.ts'
import { resolveLessonOption } from '../../src/publish/autograder/options.ts'
import { listEditions } from '../../src/grading/editions/in-edition.ts'
import { archivePublished } from '../../src/grading/editions/publish.ts'
import { findSittingRecord } from '../../src/grading/replay-sitting.ts'
import { buildCourseOutline } from '../../src/publish/lms/outline.ts'
import { siteCourse } from '../../src/publish/site/course.ts'
import { listFiles } from '../../src/node/system/files.ts'
import { courseVersion } from '../../src/node/versions.ts'
import { selectTextFiles } from '../../src/contract/files.ts'
import { SITTING_FILE } from '../../src/contract/sitting.ts'
import { loadLesson, loadLessons } from '../../src/course/lesson/load.ts'
import { redrawSitting } from '../../src/course/sitting/redraw.ts'
import { lesson, SOLUTION } from './course.ts'
import { faultline, folder } from './faultline.ts'

/** A course of built-in lessons and its own, through the commands. */
vi.setConfig({ testTimeout: 240_000 })

const FIRST = '01-rest-apis/01-first-endpoint'
const DRILL = '08-capstone/01-incident-drill'
const COURSE = `title: Mixed
guards: false
parts:
  - title: Week 1
    lessons:
      - hello
      - {lesson: faultline/first-endpoint, title: Start here}
  - part: faultline/capstone
    lessons: [incident-drill]
`
const made: ReturnType<typeof folder>[] = []
const at = (files: Record<string, string>): string => made[made.push(folder(files)) - 1]!.dir
const courseWith = (yaml: string, text = ''): string =>
  at({
    'lessons/course.yaml': yaml,
    ...Object.fromEntries(
      Object.entries(lesson({ 'lesson.md': lesson()['lesson.md']! + text })).map(([name, file]) => [
        `lessons/01-mine/01-hello/${name}`,
        file,
      ]),
    ),
  })
const builtInFiles = (): string[] =>
  listFiles('lessons').map((name) => `${name} ${fs.statSync(`lessons/${name}`).mtimeMs}`)

let before: string[] = []
beforeAll(() => {
  before = builtInFiles()
  vi.stubEnv('FAULTLINE_PASSPHRASE', 'a passphrase for this test')
})
afterAll(() => {
  vi.unstubAllEnvs()
  made.forEach((one) => one.remove())
  expect(builtInFiles()).toEqual(before)
})

it('[D8] starts from built-in parts, and lists what is added to it', async () => {
  const dir = at({})
  const run = (...args: string[]) => faultline(dir, ...args)
  expect((await run('new', 'course', '.', 'Mine', '--from', 'resiliance')).stderr).toContain('faultline/resilience?')
  expect((await run('new', 'course', '.', 'Mine', '--from', 'faultline/resilience')).code).toBe(0)
  expect((await run('new', 'lesson', 'faultline/resilience', 'Hedging')).stdout).toContain('04-resilience/21-hedging')
  expect((await run('new', 'part', 'Caching')).stdout).toContain('lessons/10-caching')
  expect((await run('new', 'lesson', 'caching', 'Stampede')).code).toBe(0)
  expect((await run('new', 'mutant', 'timeouts', 'Mine')).stderr).toContain('timeouts is built in')
  expect((await run('lessons')).stdout).toMatch(
    /faultline\/exam .*The exam[^]*Your course has 12 lessons:\n1 Resilience[^]*21-hedging.*\n2 Caching\n.*Stampede/,
  )
  expect(fs.readFileSync(path.join(dir, 'lessons/course.yaml'), 'utf8')).toContain('faultline/bulkheads # Bulkheads')
})

it('[D8] says which lessons a course leaves out, and which part a lesson is in', async () => {
  const dir = at({
    'lessons/course.yaml': 'parts: [faultline/resilience]\n',
    'lessons/01-mine/01-unnamed/lesson.md': '',
    'lessons/shallow/lesson.md': '',
    'lessons/unzipped/lessons/01-mine/01-deep/lesson.md': '',
  })
  const { code, stderr } = await faultline(dir, 'lessons')
  expect(stderr).toMatch(/shallow is left out[^]*01-deep is left out[^]*01-unnamed is not in any part/)
  expect(code).toBe(0)
  expect((await faultline(dir, 'new', 'course', 'other', 'Other', '--from', 'faultline/timeouts')).stderr).toContain(
    'is a lesson. Pass its part, faultline/resilience',
  )
})

it('[D78] searches the text of built-in lessons and of its own', async () => {
  const dir = at({
    'lessons/01-mine/01-own/lesson.md': '---\ntitle: Own\n---\n\n## Later\n\nA [Webhook](request:zebra) waits.\n',
  })
  const search = async (...words: string[]) => (await faultline(dir, 'lessons', ...words)).stdout
  expect(await search('webhook')).toMatch(/^faultline\/provider {2}.*\n {4}.*webhook[^]*01-mine\/01-own {2}Own\n/i)
  expect(JSON.parse(await search('waits', 'webhook', '--json'))).toMatchObject({
    found: expect.arrayContaining([
      { name: '01-mine/01-own', title: 'Own', section: 'Later', text: 'A Webhook waits.' },
    ]),
  })
  expect(await search('zebra')).toContain('No part is called “zebra”')
  expect(await search('resilience')).toContain('Builds on:')
})

it('[D10] checks a built-in lesson by its name, and --fix leaves it alone', async () => {
  const { code, stdout } = await faultline(
    courseWith(COURSE),
    'check',
    'first-endpoint',
    '--fix',
    '--quick',
    '--jobs',
    '1',
  )
  expect(stdout).toContain(`faultline/${FIRST}  Start here\n  This lesson is built in, so --fix does not change it.`)
  expect(code, stdout).toBe(0)
})

it('[D8] reports a mistake in course.yaml once, in every command', async () => {
  const dir = courseWith(COURSE.replace('first-endpoint', 'frist-endpoint'))
  fs.mkdirSync(path.join(dir, 'class'))
  for (const command of [
    ['check'],
    ['build'],
    ['grade', 'class', '--out', 'out'],
    ['export', 'hello', '--out', 'out'],
  ]) {
    const { code, stderr } = await faultline(dir, ...command)
    expect(code).toBe(2)
    expect(
      stderr.match(/course\.yaml:7: there is no lesson .*\n +Did you mean faultline\/first-endpoint\?/g),
    ).toHaveLength(1)
  }
})

it('[D9] is exported, graded, certified and verified, in spite of a dead link', async () => {
  const dir = courseWith(COURSE, 'See [this](lesson:nowhere).\n')
  const run = (...args: string[]) => faultline(dir, ...args)
  for (const command of [['check', 'hello'], ['build']]) {
    const { code, stdout, stderr } = await run(...command)
    expect([code, stdout + stderr]).toEqual([2, expect.stringContaining('there is no lesson nowhere')])
  }
  expect((await run('export', 'faultline/timeout', '--out', 'out')).stderr).toContain(
    'Did you mean faultline/timeouts?',
  )
  const learner = 'class/Learner One'
  expect(
    (await run('export', 'faultline/first-endpoint', '--solution', '--out', `${learner}/01-first-endpoint`)).code,
  ).toBe(0)
  expect((await run('export', 'hello', '--out', `${learner}/01-hello`)).code).toBe(0)
  fs.writeFileSync(path.join(dir, learner, '01-hello/greeter/main.py'), SOLUTION)
  const graded = await run('grade', 'class', '--out', 'graded', '--jobs', '1')
  expect(graded).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/warning.*lesson\.md:\d+: there is no lesson nowhere/),
  })
  expect(
    (await run('issuer', 'new', 'school', '--name', 'A school', '--url', 'https://school.example/badges')).code,
  ).toBe(0)
  expect((await run('certify', 'graded', '--issuer', 'school', '--out', 'badges')).code).toBe(0)
  const [badge] = fs.globSync('badges/*/week-1.svg', { cwd: dir })
  const evidence = path.join(path.dirname(badge!), 'evidence')
  const { stdout } = await run('verify', badge!, '--issuer', 'school', '--evidence', evidence, '--json')
  expect(JSON.parse(stdout)).toMatchObject({
    genuine: true,
    repeated: true,
    runs: [{ sameLogs: true }, { sameLogs: true }],
  })
})

it('[D8] has its own order in a site and for a learning platform, and a version of its own', async () => {
  const dir = courseWith(COURSE)
  const site = await siteCourse(dir)
  expect(
    buildCourseOutline(site).parts.map(({ title, lessons }) => [title, ...lessons.map((one) => one.title)]),
  ).toEqual([
    ['Week 1', 'Hello', 'Start here'],
    ['Capstone', 'Incident drill'],
  ])
  expect(site.inPage.cards.at(-1)).toMatchObject({ id: DRILL, daily: true, part: { order: 2 } })
  expect(await courseVersion(dir)).not.toBe(await courseVersion(courseWith(COURSE.replace('Start here', 'Begin'))))
  const reversed = at({ 'lessons/course.yaml': 'parts: [{part: faultline/resilience, lessons: [retries, timeouts]}]' })
  expect((await siteCourse(reversed)).notes).toEqual([
    expect.stringMatching(/links to them are plain text:\n {2}02-one-to-many\/05-blocking-the-loop/),
    '04-resilience/02-retries comes before its prerequisites: 04-resilience/01-timeouts.',
    // A course that names no edition has the first.
    expect.stringMatching(/^There is a newer edition of 2 built-in lessons/),
  ])
})

it('[D10] grades a released sitting, and archives in the course only an edition that is its own', async () => {
  const record = findSittingRecord({
    [SITTING_FILE]: fs.readFileSync('tests/course/sitting/released/01-incident-drill.json', 'utf8'),
  })!
  for (const guards of [true, false]) {
    const dir = courseWith(COURSE.replace('guards: false', `guards: ${guards}`))
    await archivePublished(dir)
    const drill = (await loadLessons(dir)).at(-1)!
    expect(drill.isArchived).toBe(true)
    expect(redrawSitting(record, listEditions(drill))?.plan.tasks).toHaveLength(1)
    expect(fs.existsSync(path.join(dir, 'lessons/editions/08-capstone.01-incident-drill.jsonl'))).toBe(!guards)
  }
})

it.each([FIRST, DRILL])('[D10] gives an autograder %s as the course has it', async (id) => {
  const dir = courseWith(COURSE.replace('guards: false\n', ''))
  const { files, loaded } = await collectAutograderContents(resolveLessonOption(dir, `faultline/${id}`), 'gradescope')
  const copy = path.join(at(selectTextFiles(files)), 'course/lessons', id)
  const { lesson: copied, problems, earlier } = await loadLesson(copy)
  const { title, start, checks, guards, sitting } = loaded.lesson
  expect(problems).toEqual([])
  expect([copied.title, copied.start, copied.checks, copied.guards, copied.sitting]).toEqual([
    title,
    start,
    checks,
    guards,
    sitting,
  ])
  const ids = (editions: typeof earlier) => new Set(editions!.map((edition) => edition.id))
  expect(copied.edition).toBe(loaded.lesson.edition)
  expect(ids(earlier).add(copied.edition!)).toEqual(ids(loaded.earlier).add(copied.edition!))
})
