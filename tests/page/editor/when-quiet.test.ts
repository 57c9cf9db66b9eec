import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createStore } from 'zustand/vanilla'
import type { LessonStores } from '../../../src/page/lab/stores/lesson-stores.ts'
import { whenQuiet } from '../../../src/page/editor/python/when-idle.ts'

let idle: (() => void)[] = []
beforeEach(() => {
  idle = []
  vi.stubGlobal('requestIdleCallback', (work: () => void) => idle.push(work))
  vi.stubGlobal('cancelIdleCallback', (id: number) => {
    idle[id - 1] = () => {}
  })
})
afterEach(() => vi.unstubAllGlobals())
const becomeIdle = () => {
  for (const work of idle.splice(0)) work()
}

function page() {
  const run = createStore(() => ({ status: 'idle', boot: null as { phase: string } | null }))
  const checks = createStore(() => ({ status: 'idle' }))
  return { run, checks, stores: { run, checks } as unknown as LessonStores }
}

it('[Y5] waits for the sandbox, for a lab that starts and for a check', () => {
  const { run, checks, stores } = page()
  const work = vi.fn()
  whenQuiet(stores, work)
  run.setState({ status: 'warming' })
  becomeIdle()
  expect(work).not.toHaveBeenCalled()
  run.setState({ status: 'idle', boot: { phase: 'ready' } })
  // The learner started the check before the browser was idle.
  checks.setState({ status: 'running' })
  becomeIdle()
  expect(work).not.toHaveBeenCalled()
  checks.setState({ status: 'done' })
  run.setState({ status: 'starting' })
  becomeIdle()
  expect(work).not.toHaveBeenCalled()
  run.setState({ status: 'running' })
  becomeIdle()
  run.setState({ status: 'paused' })
  becomeIdle()
  expect(work).toHaveBeenCalledTimes(1)
})

it('does nothing once it is cancelled', () => {
  const { run, stores } = page()
  const work = vi.fn()
  whenQuiet(stores, work)()
  const cancel = whenQuiet(stores, work)
  run.setState({ boot: { phase: 'ready' } })
  cancel()
  becomeIdle()
  expect(work).not.toHaveBeenCalled()
})
