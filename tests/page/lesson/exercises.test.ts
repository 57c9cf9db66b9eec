import { expect, it } from 'vitest'
import type { LessonStep } from '../../../src/contract/lesson-steps.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { followSteps } from '../../../src/page/lesson/stores/steps.ts'
import { checkResult, fakeRuntime } from '../fake-runtime.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'

const STEPS: LessonStep[] = [
  {
    id: 'cut',
    title: 'Cut it',
    when: [
      { on: 'fault', is: 'armed', fault: { spec: { type: 'down' } } },
      { on: 'fault', is: 'cleared', fault: { spec: { type: 'down' } } },
    ],
  },
  {
    id: 'edit',
    title: 'Write it',
    when: [
      { on: 'file', path: 'orders/main.py' },
      { on: 'check', name: 'test_one' },
    ],
  },
  { id: 'check', title: 'Check', when: [{ on: 'check', name: null }] },
]

const open = async (browser = fakeBrowser()) => {
  let outcomes: [string, 'passed' | 'failed'][] = []
  const runtime = fakeRuntime({
    check: async () => ({
      results: outcomes.map(([id, outcome]) => checkResult(`checks/test_a.py::${id}`, outcome)),
      points: 0,
      pointsMax: 4,
      error: '',
    }),
  })
  const { ports } = browser.tab(runtime)
  const app = createStores({ cards: [], loadLesson: async () => lesson }, ports)
  const stores = await app.openLesson({ ...lesson, steps: STEPS })
  const ticked: string[] = []
  followSteps(stores, (step) => void ticked.push(step))
  const check = (...next: typeof outcomes) => {
    outcomes = next
    return stores.checks.getState().run()
  }
  return { app, stores, runtime, ticked, check, start: () => stores.run.getState().start() }
}

it('[D1] an exercise is done once all that it waits for has come true, in one run or in two', async () => {
  const { ticked, runtime, start } = await open()
  await start()
  runtime.last().emit({ kind: 'fault.arm', t: 0, process: '', id: 'f', spec: { type: 'down' }, scope: {} })
  expect(ticked).toEqual([])
  await start()
  runtime.last().emit({ kind: 'fault.arm', t: 0, process: '', id: 'f', spec: { type: 'down' }, scope: {} })
  runtime.last().emit({ kind: 'fault.clear', t: 1, process: '', id: 'f', reason: 'command' })
  expect(ticked).toEqual(['cut'])
})

it('[D1] files and checks count as well', async () => {
  const { ticked, stores, check } = await open()
  await check(['test_one', 'passed'], ['test_two', 'failed'])
  expect(ticked).toEqual([])
  stores.workspace.getState().edit('orders/main.py', 'mine')
  expect(new Set(ticked)).toEqual(new Set(['edit']))
  await check(['test_one', 'passed'], ['test_two', 'passed'])
  expect(new Set(ticked)).toEqual(new Set(['edit', 'check']))
})

it('[D1] ticks are kept with the progress, beside the points', async () => {
  const browser = fakeBrowser()
  browser.progress.set(lesson.id, { lessonId: lesson.id, passed: ['a'], total: 1, points: 3, pointsMax: 3 })
  const { app, check } = await open(browser)
  // This comes before the stored progress has been read.
  await app.progress.getState().tick(lesson.id, 'cut')
  await check(['test_one', 'failed'])
  await app.progress.getState().tick(lesson.id, 'cut')
  await settle()
  expect(browser.progress.get(lesson.id)).toMatchObject({ steps: ['cut'], passed: ['a'], points: 3 })
})
