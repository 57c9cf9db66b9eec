import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, expect, it } from 'vitest'
import { siteCourse } from '../../src/publish/site/course.ts'
import { withCurrentStarter } from '../../src/course/lesson/earlier-editions.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { course, lesson } from './course.ts'
import { faultline, folder } from './faultline.ts'

const LESSON = 'lessons/01-part/01-hello'
const MAIN = 'greeter/main.py'
let made: ReturnType<typeof folder>
afterEach(() => made.remove())

it('[D14] archives each edition once, for the site and for grading', { timeout: 120_000 }, async () => {
  made = folder(course(lesson()))
  const starter = path.join(made.dir, LESSON, 'start', MAIN)
  const first = readFileSync(starter, 'utf8')
  expect((await faultline(made.dir, 'new', 'edition', LESSON)).stdout).toContain('Archived')
  expect((await faultline(made.dir, 'new', 'edition', LESSON)).stdout).toContain('already has')
  writeFileSync(starter, `# Corrected.\n${first}`)

  const loaded = await loadLesson(path.join(made.dir, LESSON))
  expect(loaded.earlier?.map(({ start }) => start[MAIN])).toEqual([first])
  expect(withCurrentStarter(loaded, { [MAIN]: first })).toEqual({ [MAIN]: `# Corrected.\n${first}` })
  expect(withCurrentStarter(loaded, { [MAIN]: 'mine' })).toEqual({ [MAIN]: 'mine' })
  expect((await siteCourse(made.dir)).files.has(`${LESSON}/earlier-editions.json.gz`)).toBe(true)
})

it('[D14] does not replace a damaged archive', { timeout: 120_000 }, async () => {
  made = folder(course(lesson({ 'earlier-editions.json': '{' })))
  expect((await faultline(made.dir, 'new', 'edition', LESSON)).code).toBe(2)
  const { problems } = await loadLesson(path.join(made.dir, LESSON))
  expect(problems).toMatchObject([{ file: 'earlier-editions.json', help: expect.stringContaining('version control') }])
})
