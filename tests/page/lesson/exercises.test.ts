import { expect, it } from 'vitest'
import type { LessonStep } from '../../../src/contract/lesson-steps.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { followSteps, type Wait } from '../../../src/page/lesson/stores/steps.ts'
import { script } from '../../views/reducers/events.ts'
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

const open = async (browser = fakeBrowser(), steps = STEPS) => {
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
  const stores = await app.openLesson({ ...lesson, steps })
  const ticked: string[] = []
  const waits: Wait[][] = []
  followSteps(
    stores,
    (step) => void ticked.push(step),
    (now) => void waits.push(now),
  )
  const check = (...next: typeof outcomes) => {
    outcomes = next
    return stores.checks.getState().run()
  }
  return { app, stores, runtime, ticked, waits, check, start: () => stores.run.getState().start() }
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

it('[D1] an exercise that has been begun says what it waits for', async () => {
  const { waits, runtime, start } = await open()
  await start()
  expect(waits).toEqual([])
  runtime.last().emit({ kind: 'fault.arm', t: 0, process: '', id: 'f', spec: { type: 'down' }, scope: {} })
  expect(waits.at(-1)).toEqual([{ step: 'cut', what: expect.stringMatching(/^the fault .* to be cleared$/) }])
  runtime.last().emit({ kind: 'fault.clear', t: 1, process: '', id: 'f', reason: 'command' })
  expect(waits.at(-1)).toEqual([])
})

const getting = (...statuses: string[]): LessonStep => ({
  id: statuses.at(-1)!,
  title: '',
  when: statuses.map((status) => ({ on: 'call', to: { service: 'orders' }, gets: { status } })),
})

it.each([
  ['the next exercise', [getting('200'), getting('403')], []],
  ['the same exercise', [getting('200', '403')], [{ step: '403', what: 'a request to orders to be sent' }]],
])('[D1] a request that meets a condition is no miss of %s', async (_, steps, first) => {
  const { waits, runtime, start } = await open(fakeBrowser(), steps)
  await start()
  const log = script()
  const exchange = (at: number) => {
    const known = log.events.length
    log.response(at, at, log.request(at, at, 'client', 'orders'), 'client', 'orders')
    runtime.last().emit(...log.events.slice(known))
  }
  exchange(1)
  expect(waits.at(-1)).toEqual(first)
  exchange(2)
  expect(waits.at(-1)).toEqual([{ step: '403', what: 'a request to orders to get 403, but it got 200' }])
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
