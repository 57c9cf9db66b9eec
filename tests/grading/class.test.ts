import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { checkAsInPage, disagreement, filesInPage } from '../../tools/grading/as-in-page.ts'
import { makeClass, type Submission } from '../../tools/grading/class.ts'
import { HOSTILE } from '../../tools/grading/hostile.ts'
import { misgraded, type Written } from '../../tools/grading/misgraded.ts'
import { withProvedFailures } from '../../tools/grading/proved-failures.ts'
import { gradeClass } from '../../tools/grading/run.ts'
import { writeClass } from '../../tools/grading/write.ts'
import { ROOT } from '../../src/node/system/paths.ts'

vi.setConfig({ testTimeout: 600_000 })

/**
 * Two lessons with fast checks; the fastest counts twice. `npm run grading` takes any lessons, and any number of
 * submissions.
 */
const lessons = await Promise.all(
  ['01-rest-apis/01-first-endpoint', '04-resilience/01-timeouts', '01-rest-apis/01-first-endpoint'].map((id) =>
    loadLesson(path.join(ROOT, 'lessons', id)),
  ),
)
const kindOf = ({ lesson, kind, files }: Submission): string =>
  [lesson, kind, Object.keys(files).some((name) => name.endsWith('.zip'))].join()
/** The first submission of each kind, out of a class that is large enough to have every kind. */
const handedIn = [...Map.groupBy(makeClass(lessons, 210, 1), kindOf).values()].map(([first]) => first!)

let folder = ''
const at = (name: string): string => path.join(folder, name)
const resultsIn = (out: string): Written => JSON.parse(fs.readFileSync(at(`${out}/results.json`), 'utf8')) as Written
beforeAll(() => {
  folder = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-class-'))
})
afterAll(() => {
  fs.rmSync(folder, { recursive: true })
})

describe('[G8] a class with every kind of submission', () => {
  it.each([15, 30])('is graded while it hands in: %i so far', async (count) => {
    writeClass(at('class'), handedIn.slice(0, count))
    await gradeClass(at('class'), at('whole'))
    const { results, ungraded } = resultsIn('whole')
    expect([...results, ...ungraded]).toHaveLength(count)
  })

  it('gets what it has earned, whatever it tries', async () => {
    expect(HOSTILE.filter(({ tries }) => !handedIn.some(({ kind }) => kind === tries))).toEqual([])
    writeClass(at('class'), handedIn)
    const { code, stderr } = await gradeClass(at('class'), at('whole'))
    // The zip with too many files gets no grade.
    expect(code, stderr.slice(-4000)).toBe(1)
    expect(misgraded(withProvedFailures(handedIn), resultsIn('whole'))).toEqual([])
  })

  it('gets the same from a grader that is killed again and again', async () => {
    writeClass(at('some'), handedIn.slice(0, 18))
    // The grades of the first test, reused for these submissions.
    fs.cpSync(at('whole/graded'), at('once/graded'), { recursive: true })
    expect((await gradeClass(at('some'), at('once'))).stderr).not.toContain(' waiting: ')
    for (let i = 0; i < 3; i++) expect((await gradeClass(at('some'), at('killed'), { killAfter: 5 })).code).toBeNull()
    expect((await gradeClass(at('some'), at('killed'))).code).toBe(0)
    for (const name of ['results.json', 'results.csv', 'junit.xml', 'index.html'])
      expect(fs.readFileSync(at(`killed/${name}`), 'utf8')).toBe(fs.readFileSync(at(`once/${name}`), 'utf8'))
  })

  it('is told the same in the page', async () => {
    const { results } = resultsIn('whole')
    const runtime = createNodeRuntime({ judges: 2 })
    try {
      for (const one of handedIn.filter((submission) => filesInPage(submission) !== null).slice(0, 12)) {
        const { lesson } = lessons.find((loaded) => loaded.lesson.id === one.lesson)!
        const { best } = results.find(({ learner }) => learner === one.learner)!
        expect(
          disagreement(lesson, await checkAsInPage(lesson, filesInPage(one)!, runtime), best!.grade),
          `${one.learner}, ${one.kind}`,
        ).toBeNull()
      }
    } finally {
      runtime.dispose()
    }
  })
})
