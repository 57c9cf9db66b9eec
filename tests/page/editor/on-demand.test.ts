import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createStore } from 'zustand/vanilla'
import { onDemand, UNUSED_MS } from '../../../src/page/editor/python/on-demand.ts'
import type { LessonStores } from '../../../src/page/lab/stores/lesson-stores.ts'

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('navigator', { deviceMemory: 8, userAgent: '' })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})
const becomeIdle = () => vi.advanceTimersByTimeAsync(1000)

/** A tool that has started, and then loaded, when the test says so. */
function setUp() {
  const run = createStore(() => ({ status: 'idle', boot: { phase: 'ready' }, clock: { isLent: false } }))
  const checks = createStore(() => ({ status: 'idle' }))
  const history: string[] = []
  const latest = { ...Promise.withResolvers<string>(), onLoaded: () => {} }
  const tool = onDemand({ run, checks } as unknown as LessonStores, (signal, onLoaded) => {
    history.push('start')
    signal.addEventListener('abort', () => history.push('end'))
    return Object.assign(latest, Promise.withResolvers<string>(), { onLoaded }).promise
  })
  const load = async () => {
    const used = tool.use()
    await becomeIdle()
    latest.resolve('tool')
    latest.onLoaded()
    expect(await used).toBe('tool')
  }
  const check = async (meanwhile = () => {}) => {
    checks.setState({ status: 'running' })
    meanwhile()
    await becomeIdle()
    history.push('verdict')
    checks.setState({ status: 'done' })
    await becomeIdle()
  }
  return { tool, run, history, latest, load, check }
}

it('[Y30] starts at its first use, once for all who wait', async () => {
  const { tool, history, load } = setUp()
  await vi.advanceTimersByTimeAsync(UNUSED_MS)
  expect(history).toEqual([])
  const early = tool.use()
  await load()
  expect([await early, history]).toEqual(['tool', ['start']])
})

it('[Y31] ends when it has been unused for a while, and returns when it is used', async () => {
  const { tool, history, load } = setUp()
  await load()
  await vi.advanceTimersByTimeAsync(UNUSED_MS - 1)
  await tool.use()
  await vi.advanceTimersByTimeAsync(UNUSED_MS - 1)
  expect(history).toEqual(['start'])
  await vi.advanceTimersByTimeAsync(1)
  expect(history).toEqual(['start', 'end'])
  await load()
  tool.dispose()
  expect(await tool.use()).toBeNull()
  expect(history).toEqual(['start', 'end', 'start', 'end'])
})

it('[Y31] a slow download does not count as unused', async () => {
  const { tool, history } = setUp()
  const used = tool.use()
  await vi.advanceTimersByTimeAsync(2 * UNUSED_MS)
  expect(history).toEqual(['start'])
  tool.dispose()
  expect(await used).toBeNull()
})

it('[Y30] a tool that has failed is not started again on every key', async () => {
  const { tool, history, latest } = setUp()
  const used = tool.use()
  await becomeIdle()
  latest.reject(new Error('offline'))
  expect([await used, await tool.use(), history]).toEqual([null, null, ['start']])
})

it('[Y32] tells whether a check holds up its start', async () => {
  const { tool, check } = setUp()
  void tool.use()
  expect(tool.isHeldUp()).toBe(false)
  await check(() => expect(tool.isHeldUp()).toBe(true))
})

it('[Y5] help that is still loading gives way to a check, but only once', async () => {
  const { tool, history, check } = setUp()
  void tool.use()
  await becomeIdle()
  await check()
  await check()
  expect(history).toEqual(['start', 'end', 'verdict', 'start', 'verdict'])
})

it('[Y5] help that has loaded stays during a check, and may return during one', async () => {
  const { tool, history, load, check } = setUp()
  await load()
  await check()
  tool.end()
  await check(() => void tool.use())
  expect(history).toEqual(['start', 'verdict', 'end', 'start', 'verdict'])
})

it('[K30] on a small device, it ends for a check, and returns only after it and when it is used', async () => {
  vi.stubGlobal('navigator', { deviceMemory: 4, userAgent: '' })
  const { tool, history, load, check } = setUp()
  await load()
  await check()
  expect(history.splice(0)).toEqual(['start', 'end', 'verdict'])
  await check(() => void tool.use())
  expect(history).toEqual(['verdict', 'start'])
})

it('[Y31] ends when the lab has to lend its interpreters to a check', async () => {
  const { run, history, load, check } = setUp()
  await load()
  await check()
  await check(() => run.setState({ clock: { isLent: true } }))
  expect(history).toEqual(['start', 'verdict', 'end', 'verdict'])
})
