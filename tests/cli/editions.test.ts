import fs from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { splitsSince } from '../../src/cli/new/split-lessons.ts'
import { getFileText, selectTextFiles } from '../../src/contract/files.ts'
import { readCourse } from '../../src/course/lesson/course.ts'
import { shortName } from '../../src/course/lesson/lesson-names.ts'
import { builtInEditions } from '../../src/course/lesson/edition-folders.ts'
import { loadLesson, loadLessons } from '../../src/course/lesson/load.ts'
import { collectAutograderContents } from '../../src/publish/autograder/contents.ts'
import { resolveLessonOption } from '../../src/publish/autograder/options.ts'
import { siteCourse } from '../../src/publish/site/course.ts'
import { faultline, folder } from './faultline.ts'

vi.setConfig({ testTimeout: 240_000 })

const PROJECT = '01-rest-apis/20-project-1'
const CHECKS = 'checks/test_1_selling.py'
/** As `new course` wrote it before there were editions. */
const COURSE = `title: Autumn term # ours
parts:
  - title: Project
    lessons: [faultline/postgresql, faultline/project-1, faultline/project-2, faultline/timeouts]
`
const { latest } = builtInEditions()

let made: ReturnType<typeof folder>
const run = (...args: string[]) => faultline(made.dir, ...args)
const at = (name: string): string => path.join(made.dir, name)
const withRaces = async (): Promise<boolean[]> =>
  (await loadLessons(made.dir))
    .filter(({ lesson }) => lesson.milestone)
    .map(({ lesson }) => lesson.checks[CHECKS]!.includes('mark.races'))

beforeEach(() => {
  made = folder({ 'lessons/course.yaml': COURSE })
})
afterEach(() => {
  vi.unstubAllEnvs()
  made.remove()
})

it('[D20] grades a class by the old checks until the course adopts the new ones', async () => {
  const { lesson, mutants } = await loadLesson(`lessons/${PROJECT}`)
  const racy = {
    ...lesson.start,
    ...lesson.solution,
    ...mutants.find(({ name }) => name === 'locks-a-row-in-sqlite')!.overlay,
  }
  for (const [name, text] of Object.entries(selectTextFiles(racy))) {
    fs.mkdirSync(path.dirname(at(`class/learner-1/${name}`)), { recursive: true })
    fs.writeFileSync(at(`class/learner-1/${name}`), text)
  }
  const points = async (out: string): Promise<string> => {
    await run('grade', 'class', '--course', '.', '--lesson', 'faultline/project-1', '--out', out)
    return fs.readFileSync(at(`${out}/results.csv`), 'utf8')
  }
  expect(await points('before')).toMatch(/learner-1.*,12,12\b/)
  expect((await run('editions', 'project-1', '--adopt')).code).toBe(0)
  expect(await points('after')).toMatch(/learner-1.*,10,13\b/)
})

it('[D20] builds the site and the autograder from the old text, solution and checks', async () => {
  const { files, notes } = await siteCourse(made.dir)
  const site = [...files.values()].map((content) => Buffer.from(content).toString()).join('')
  expect(site).toContain('Sell five of three kettles')
  expect(site).not.toMatch(/Serve the crowd|take_turn|mark\.races/)
  expect(notes.join()).toMatch(/newer edition of \d built-in lessons/)
  const { files: copied } = await collectAutograderContents(resolveLessonOption(made.dir, 'project-2'), 'gradescope')
  expect(getFileText(copied, `course/lessons/02-one-to-many/20-project-2/${CHECKS}`)).toMatch(
    /points\(2\)\ndef test_never_oversold/,
  )
})

it('[D20] shows what newer editions change, and adopts one lesson or all', async () => {
  const splits = splitsSince(readCourse(made.dir))
  const { stdout } = await run('editions')
  expect(stdout).toMatch(/faultline\/project-2 {2}edition 1 to \d+\n.*oversells/)
  expect(stdout).not.toContain('    lesson.md')
  expect((await run('editions', 'project-1')).stdout).toContain('    lesson.md')
  expect((await run('editions', 'project-1', '--diff')).stdout).toContain('\n+@pytest.mark.races')
  expect(fs.readFileSync(at('lessons/course.yaml'), 'utf8')).toBe(COURSE)
  expect(await withRaces()).toEqual([false, false])

  await run('editions', 'faultline/project-2', '--adopt')
  expect(await withRaces()).toEqual([false, true])
  await run('editions', '--adopt')
  // [D24] Each lesson that has been split since is followed by its second halves, in their order.
  const adopted = splits.reduceRight(
    (text, { first, second }) =>
      text.replace(new RegExp(`/${shortName(first)}\\b`), `$&, faultline/${shortName(second)}`),
    COURSE,
  )
  expect(adopted).toContain('faultline/postgresql, faultline/locks-and-queries, faultline/count-queries,')
  expect(fs.readFileSync(at('lessons/course.yaml'), 'utf8')).toBe(`${adopted}edition: ${latest}\n`)
  expect(await withRaces()).toEqual([true, true])
  expect((await run('editions')).stdout).toContain('No newer edition')
  expect((await run('editions', 'projet-1')).stderr).toContain('Did you mean faultline/project-1?')
})

it('[D20] starts a new course with the latest edition', async () => {
  await run('new', 'course', 'next', 'Spring term', '--from', 'faultline/rest-apis')
  expect(fs.readFileSync(at('next/lessons/course.yaml'), 'utf8')).toContain(`\nedition: ${latest}\n`)
})

it('[D20] does without a cache that cannot be written', async () => {
  vi.stubEnv('XDG_CACHE_HOME', at('lessons/course.yaml'))
  expect(await run('lessons')).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/Your course.*50 min {2}Store it in/s),
  })
})

it('[D20] unpacks an edition again if its files in the cache have been damaged', async () => {
  vi.stubEnv('XDG_CACHE_HOME', at('cache'))
  await run('lessons')
  const [deleted, edited] = fs.globSync(at(`cache/**/${PROJECT}/${CHECKS}`))
  const checks = fs.readFileSync(deleted!, 'utf8')
  fs.rmSync(deleted!)
  fs.writeFileSync(edited!, '')
  await run('lessons')
  expect([deleted!, edited!].map((file) => fs.readFileSync(file, 'utf8'))).toEqual([checks, checks])
})

it.each([
  ['edition: 999', /course\.yaml:5.*only up to edition \d+, not 999.*Install the version/s],
  ['edition: 0', /course\.yaml:5.*numbered from 1/s],
  ['editions: {faultline/postgres-ql: 1}', /course\.yaml:5.*Did you mean faultline\/postgresql\?/s],
])('[D20] refuses %s', async (line, message) => {
  fs.appendFileSync(at('lessons/course.yaml'), `${line}\n`)
  expect((await run('lessons')).stderr).toMatch(message)
})
