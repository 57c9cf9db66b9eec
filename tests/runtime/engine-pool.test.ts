import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { HostMessage } from '../../src/contract/runtime.ts'
import type { ChannelHandlers } from '../../src/runtime/client/channel.ts'
import { UNUSED_ENGINE_TTL_MS } from '../../src/runtime/client/engine-pool.ts'
import { createRemoteRuntime } from '../../src/runtime/client/remote-runtime.ts'
import { canLabEngineJudge, judgeCount } from '../../src/runtime/local/judge-count.ts'
import { PAIR, runRequest } from './labs.ts'

interface Opened {
  received: HostMessage['type'][]
  isClosed: boolean
  handlers: ChannelHandlers
}

/** A runtime whose engines only record what they are sent. */
function recorded(judges: number, hasRoom?: () => boolean) {
  const engines: Opened[] = []
  const runtime = createRemoteRuntime(
    async (handlers) => {
      const engine: Opened = { received: [], isClosed: false, handlers }
      engines.push(engine)
      return { post: ({ type }) => engine.received.push(type), close: () => (engine.isClosed = true) }
    },
    { spare: false, judges: () => judges, canLabEngineJudge: hasRoom },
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

  it('follow the cores, and the size of the lab', () => {
    const { lab } = runRequest(PAIR)
    const withReplicas = (replicas: number, files = {}) => ({
      lab: { ...lab, services: [{ ...lab.services[0]!, context: 'orders', replicas }] },
      files,
    })
    const count = (replicas: number, hardwareConcurrency: number, deviceMemory = 8): number =>
      judgeCount(withReplicas(replicas), { hardwareConcurrency, deviceMemory })
    expect([1, 2, 16].map((cores) => count(1, cores))).toEqual([1, 1, 2])
    expect([1, 2, 5, 6].map((replicas) => count(replicas, 16))).toEqual([2, 1, 1, 0])
    expect(count(6, 16, 16)).toBe(2)
    const joins = (replicas: number, isRunning: boolean, hardwareConcurrency = 2): boolean =>
      canLabEngineJudge(withReplicas(replicas), { hardwareConcurrency, deviceMemory: 8 }, isRunning)
    expect([joins(2, true), joins(3, true), joins(3, false), joins(1, true, 1)]).toEqual([true, false, true, false])
    const withOrmIn = (path: string) => withReplicas(2, { [path]: 'from sqlmodel import Session\n' })
    const laptop = { hardwareConcurrency: 2, deviceMemory: 8 }
    expect(['orders/db.py', 'other/db.py'].map((path) => canLabEngineJudge(withOrmIn(path), laptop, true))).toEqual([
      false,
      true,
    ])
    expect([joins(13, true), joins(13, false)]).toEqual([false, true])
  })
})
