import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { HostMessage } from '../../src/contract/runtime.ts'
import type { ChannelHandlers } from '../../src/runtime/client/channel.ts'
import { UNUSED_ENGINE_TTL_MS } from '../../src/runtime/client/engine-pool.ts'
import { createRemoteRuntime } from '../../src/runtime/client/remote-runtime.ts'
import { BUDGETS, countFurtherEngines, hasRoomForJudge } from '../../src/runtime/memory-plan.ts'
import { checkResult } from '../page/fake-runtime.ts'
import { PAIR, runRequest } from './labs.ts'

interface Opened {
  received: HostMessage['type'][]
  isClosed: boolean
  budget?: number
  handlers: ChannelHandlers
}

/** A runtime whose engines only record what they are sent. */
function recorded(judges: number, hasRoom?: () => boolean, options: Parameters<typeof createRemoteRuntime>[1] = {}) {
  const engines: Opened[] = []
  const runtime = createRemoteRuntime(
    async (handlers) => {
      const engine: Opened = { received: [], isClosed: false, handlers }
      engines.push(engine)
      const post = (message: HostMessage): void => {
        if (message.type === 'budget') engine.budget = message.bytes
        else engine.received.push(message.type)
      }
      return { post, close: () => (engine.isClosed = true) }
    },
    { judges: () => judges, canLabEngineJudge: hasRoom, ...options },
  )
  return { engines, runtime }
}

const LISTENER = { events() {}, clock() {}, ended() {}, result() {}, log() {} }
const CHECK = { run: runRequest(PAIR), checks: {}, seeds: [1] }

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

describe('[K31] leaving a lab', () => {
  it('ends its engine once the work there is done, and later work gets a new one', async () => {
    const { engines, runtime } = recorded(0)
    const run = await runtime.start(runRequest(PAIR), LISTENER)
    runtime.release!()
    await runtime.warm()
    await vi.advanceTimersByTimeAsync(1)
    expect(engines.map(({ isClosed }) => isClosed)).toEqual([false, false])
    engines[0]!.handlers.message({ type: 'failed', runId: run.id, message: 'ended' })
    expect(engines.map(({ isClosed }) => isClosed)).toEqual([true, false])
  })

  it('keeps an engine that has done nothing for the next lab, but not for long', async () => {
    const { engines, runtime } = recorded(0)
    await runtime.warm()
    runtime.release!()
    await runtime.warm()
    await vi.advanceTimersByTimeAsync(2 * UNUSED_ENGINE_TTL_MS)
    expect(engines.map(({ isClosed }) => isClosed)).toEqual([false])
    runtime.release!()
    await vi.advanceTimersByTimeAsync(UNUSED_ENGINE_TTL_MS + 10)
    expect(engines.map(({ isClosed }) => isClosed)).toEqual([true])
  })
})

describe('[G3] the engines of the checks', () => {
  it.each([
    [0, [['start', 'check']]],
    [2, [['start'], ['check'], ['check']]],
  ])('with room for %i judges', async (judges, received) => {
    const { engines, runtime } = recorded(judges)
    await runtime.start(runRequest(PAIR), LISTENER)
    runtime.prepareCheck!(CHECK)
    await vi.advanceTimersByTimeAsync(1)
    void runtime.check(CHECK, LISTENER)
    await vi.advanceTimersByTimeAsync(1)
    expect(engines.map((engine) => engine.received)).toEqual(received)
  })

  it.each([
    [true, [['start', 'check'], ['check']]],
    [false, [['start'], ['check']]],
  ])("include the lab's own before another is open, if it has the memory: %s", async (hasMemory, received) => {
    const { engines, runtime } = recorded(1, () => hasMemory)
    await runtime.start(runRequest(PAIR), LISTENER)
    void runtime.check(CHECK, LISTENER)
    await vi.advanceTimersByTimeAsync(1)
    expect(engines.map((engine) => engine.received)).toEqual(received)
  })

  it('[G4] run ahead with an outside world too, in one engine, because its handlers may remember requests', async () => {
    const { engines, runtime } = recorded(2)
    const world = async () => null
    runtime.prepareCheck!(CHECK, 'run', world)
    await vi.advanceTimersByTimeAsync(1)
    expect(engines.flatMap(({ received }) => received)).toEqual(['check'])
    void runtime.check(CHECK, LISTENER, world)
    await vi.advanceTimersByTimeAsync(1)
    expect(engines.flatMap(({ received }) => received)).toEqual(['check'])
  })

  it('[G4] go on for the same packages, whose megabytes are never compared', async () => {
    const { engines, runtime } = recorded(1)
    const toJSON = vi.fn<() => void>()
    const withPackage = (name: string) => {
      const packages = { [name]: Object.assign(new Uint8Array(8), { toJSON }) }
      return { ...CHECK, run: { ...CHECK.run, lab: { ...CHECK.run.lab, packages } } }
    }
    for (const name of ['jiter-1', 'jiter-1', 'jiter-2']) {
      runtime.prepareCheck!(withPackage(name), 'run')
      await vi.advanceTimersByTimeAsync(1)
    }
    expect(engines[1]!.received).toEqual(['check', 'cancel', 'check'])
    expect(toJSON).not.toHaveBeenCalled()
  })

  it('[G4] are replaced if earlier files have hung them, and the new files are not blamed', async () => {
    const { engines, runtime } = recorded(1)
    await runtime.start(runRequest(PAIR), LISTENER)
    runtime.prepareCheck!({ ...CHECK, seeds: [2] }, 'run')
    await vi.advanceTimersByTimeAsync(1)
    runtime.prepareCheck!(null)
    const answered = vi.fn<(verdict: unknown) => void>()
    void runtime.check(CHECK, LISTENER).then(answered)
    await vi.advanceTimersByTimeAsync(1)
    expect(engines[1]!.received).toEqual(['check', 'cancel', 'check'])
    engines[1]!.handlers.failed('hung')
    await vi.advanceTimersByTimeAsync(1)
    expect([engines[0]!.received, answered.mock.calls]).toEqual([['start', 'check'], []])
  })

  it.each([
    [100, 300e6, 1],
    [1000, 300e6, 2],
    [1000, 500e6, 1],
  ])('are more than one only for slow checks that fit: %i ms, %i bytes, %i engines', async (ms, neededBytes, count) => {
    const { engines, runtime } = recorded(1, () => true, {
      slowChecksMs: 3000,
      budget: () => BUDGETS.usual,
      judges: (lab, needed) => countFurtherEngines(lab, BUDGETS.usual, 4, needed),
    })
    void runtime.check(CHECK, LISTENER)
    await vi.advanceTimersByTimeAsync(1)
    const tell = (message: object) => engines[0]!.handlers.message({ runId: 'check-1', ...message })
    const planned = Array.from({ length: 12 }, (_one, i) => ({
      id: `test_${i}`,
      seed: 1,
      title: '',
      points: 1,
      hidden: false,
    }))
    tell({ type: 'collected', count: planned.length, planned })
    for (const check of planned.slice(0, 3)) {
      tell({ type: 'next', neededBytes })
      await vi.advanceTimersByTimeAsync(ms)
      tell({ type: 'result', result: checkResult(check.id, 'passed') })
    }
    await vi.advanceTimersByTimeAsync(1)
    expect(engines.map(({ received }) => received.includes('check'))).toEqual(Array(count).fill(true))
    expect(engines.map(({ budget }) => budget)).toEqual(Array(count).fill(BUDGETS.usual / count))
  })

  it.each([
    [300e6, 2],
    [500e6, 1],
  ])('[K44] limit the locator, the debugger and the search too: %i bytes, %i engines', async (neededBytes, count) => {
    const { engines, runtime } = recorded(1, () => true, {
      slowChecksMs: 3000,
      judges: (lab, needed) => countFurtherEngines(lab, BUDGETS.usual, 4, needed),
    })
    await runtime.start(CHECK.run, LISTENER)
    void runtime.check(CHECK, LISTENER)
    await vi.advanceTimersByTimeAsync(1)
    const planned = [{ id: 'test_0', seed: 1, title: '', points: 1, hidden: false }]
    engines[0]!.handlers.message({ type: 'collected', runId: 'check-1', count: 1, planned })
    engines[0]!.handlers.message({ type: 'next', runId: 'check-1', neededBytes })
    expect(await runtime.spareEngines!(CHECK.run, true)).toHaveLength(count)
    void runtime.bisect({ request: CHECK, id: 'test_0', seed: 1 }, {})
    await vi.advanceTimersByTimeAsync(1)
    expect([engines.length, engines.at(-1)!.received.at(-1)]).toEqual([count, 'bisect'])
    runtime.release!()
    expect(await runtime.spareEngines!(CHECK.run, true)).toHaveLength(2)
  })

  it('[K45] leave a lab alone once it has had to lend its interpreters, until somebody waits', async () => {
    const { engines, runtime } = recorded(0, () => true)
    const run = await runtime.start(runRequest(PAIR), LISTENER)
    runtime.prepareCheck!(CHECK, 'run')
    await vi.advanceTimersByTimeAsync(1)
    const clock = { now: 0, steps: 0, pace: { mode: 'paused' }, idle: true, isLent: true }
    engines[0]!.handlers.message({ type: 'clock', runId: run.id, clock })
    runtime.prepareCheck!({ ...CHECK, seeds: [2] }, 'run')
    await vi.advanceTimersByTimeAsync(1)
    expect(engines[0]!.received).toEqual(['start', 'check', 'cancel'])
    void runtime.check(CHECK, LISTENER)
    await vi.advanceTimersByTimeAsync(1)
    expect(engines[0]!.received).toEqual(['start', 'check', 'cancel', 'check'])
  })

  it('[K44] follow the budget, the cores and the size of the lab', () => {
    const { lab } = runRequest(PAIR)
    const withReplicas = (replicas: number, files = {}) => ({
      lab: { ...lab, services: [{ ...lab.services[0]!, context: 'orders', replicas }] },
      files,
    })
    const count = (replicas: number, cores: number, budget = BUDGETS.usual): number =>
      countFurtherEngines(withReplicas(replicas), budget, cores)
    expect([1, 2, 16].map((cores) => count(1, cores, BUDGETS.large))).toEqual([0, 1, 2])
    expect([1, 2, 3].map((replicas) => count(replicas, 16))).toEqual([1, 1, 0])
    expect(count(6, 16, BUDGETS.large)).toBe(2)
    const fits = (replicas: number, isRunning: boolean, files = {}): boolean =>
      hasRoomForJudge(withReplicas(replicas, files), BUDGETS.usual, isRunning)
    expect([fits(4, true), fits(5, true), fits(5, false)]).toEqual([true, false, true])
    const withOrmIn = (path: string) => fits(3, true, { [path]: 'from sqlmodel import Session\n' })
    expect([withOrmIn('orders/db.py'), withOrmIn('other/db.py')]).toEqual([false, true])
  })
})
