import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { CheckResult } from '../../../src/contract/grade.ts'
import { computeVerdict } from '../../../src/checks/grade/verdict.ts'
import { toLessonCard } from '../../../src/course/lesson/page-modules.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { readProgress } from '../../../src/page/device/backup/stores/progress-file.ts'
import { isComplete } from '../../../src/page/shared/stores/progress/progress.ts'
import { checkResult, fakeRuntime } from '../fake-runtime.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'

/** Saved by a version without guards: a pass, a partial score, an untouched starter, a lesson with no guards. */
const FILE = readFileSync(new URL('progress-before-guards.json', import.meta.url), 'utf8')
const { lessons: stored } = readProgress(FILE)
const [PASSED, PARTIAL] = stored.map(({ lessonId }) => lessonId) as [string, string]
/** The partial score is from before its lesson was split, which took the last two of these guards away. */
const GUARDS = ['asks_once', 'gets_over_a_failure', 'gives_up', 'single_failures', 'after_the_storm']
const course = await Promise.all(
  stored.map(async ({ lessonId }) => ({
    ...(await loadLesson(`lessons/${lessonId}`)).lesson,
    ...(lessonId === PARTIAL && { guards: GUARDS.map((name) => `test_${name}`) }),
  })),
)

async function open(results: CheckResult[] = [], browser = fakeBrowser()) {
  const runtime = fakeRuntime({ check: async () => computeVerdict(results, '') })
  const app = createStores(
    { cards: course.map(toLessonCard), loadLesson: async () => lesson },
    browser.tab(runtime).ports,
  )
  await app.progress.getState().load()
  const byLesson = () => app.progress.getState().byLesson
  return { app, browser, byLesson, points: () => stored.map(({ lessonId }) => byLesson()[lessonId]!.points) }
}

function returning(): ReturnType<typeof fakeBrowser> {
  const browser = fakeBrowser()
  for (const one of stored) browser.progress.set(one.lessonId, one)
  return browser
}

async function check({ app }: Awaited<ReturnType<typeof open>>): Promise<void> {
  const stores = await app.openLesson({ ...lesson, id: PARTIAL, guards: course[1]!.guards! })
  await stores.checks.getState().run()
  await settle()
}

describe('[G24] progress from before there were guards', () => {
  it('keeps its passes, and loses the points of the starter', async () => {
    expect(stored.map(({ points }) => points)).toEqual([20, 12, 8, 3])
    const { points, byLesson } = await open([], returning())
    expect(points()).toEqual([20, 7, 0, 3])
    expect(byLesson()[PASSED]).toEqual(stored[0])
    expect(isComplete(byLesson()[PASSED])).toBe(true)
  })

  it('comes the same from a file, however often it is saved and loaded', async () => {
    const [first, second] = [await open(), await open()]
    await first.app.loadProgress(FILE)
    await second.app.loadProgress(await first.app.saveProgress())
    expect([first.points(), second.points()]).toEqual([
      [20, 7, 0, 3],
      [20, 7, 0, 3],
    ])
  })

  it('is replaced by the exact score of the same checks, even if that is lower', async () => {
    const passed = stored[1]!.passed.map((id) => ({ ...checkResult(id, 'passed'), points: 1 }))
    const results = [...passed, { ...checkResult('rest', 'failed'), points: 18 }]
    const opened = await open(results, returning())
    await check(opened)
    await opened.app.loadProgress(FILE)
    expect((await open([], opened.browser)).byLesson()[PARTIAL]).toMatchObject({ points: 2, pointsMax: 25 })
  })
})

it('[G23] the page gives the starter 0 points, and a ticked exercise does not erase that result', async () => {
  const guard = checkResult('checks/test_retries.py::test_asks_once', 'passed')
  const opened = await open([guard, checkResult('rest', 'failed')])
  await check(opened)
  await opened.app.progress.getState().tick(PARTIAL, 'run-it')
  expect(opened.byLesson()[PARTIAL]).toMatchObject({ points: 0, total: 2, steps: ['run-it'] })
})
