import { EventEmitter, on } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { describe, expect, it, vi } from 'vitest'
import type { Files } from '../../src/contract/files.ts'
import type { EngineMessage, HostMessage } from '../../src/contract/runtime.ts'
import { IMAGE } from '../../src/node/system/paths.ts'
import { MachinePool } from '../../src/process/pool.ts'
import { Engine } from '../../src/runtime/engine/engine.ts'
import { SPARE_INTERPRETERS, TRIM_AFTER } from '../../src/runtime/engine/housekeeping.ts'
import { interruptibleSleep } from '../../src/runtime/engine/sleep.ts'
import { TimeTravel } from '../../src/runtime/engine/time-travel.ts'
import { POSTGRES } from '../../src/runtime/memory-plan.ts'
import { booted, get, lab, service } from '../kernel/fake-process.ts'
import { echoServer } from '../kernel/scripts.ts'
import { image, platform } from '../process/sandbox.ts'
import { PAIR, runRequest } from './labs.ts'

vi.setConfig({ testTimeout: 120_000 })

const CHECKS = {
  'checks/test_pair.py': "def test_responds(lab):\n    assert lab.get('http://orders:8001/orders/1').ok\n",
}
/** A parked thread keeps its service from being checkpointed. */
const WITH_THREAD = {
  ...PAIR,
  'payments/main.py': `import threading
threading.Thread(target=threading.Event().wait, daemon=True).start()
${PAIR['payments/main.py']}`,
}
const [ROOMY, TIGHT] = [1500e6, 450e6]

const order = (number: number) => get(`http://orders:8001/orders/${number}`, { id: `order-${number}` })

type Message<T> = Extract<EngineMessage, { type: T }>

/** An engine whose clock is the test's own, and which keeps unused interpreters until the test calls `rest`. */
function openEngine(bytes: number, msOfEachEvent: number) {
  const collectGarbage = vi.fn<() => void>()
  const rested = Promise.withResolvers<void>()
  const pool = new MachinePool(image, { base: `${IMAGE}/`, collectGarbage, turn: setImmediate })
  let now = 0
  const posted = new EventEmitter()
  const messages: EngineMessage[] = []
  const engine = new Engine(
    pool,
    { ...platform, realNow: () => (now += 0.5) },
    {
      post(message) {
        if (message.type === 'events') now += msOfEachEvent * message.events.length
        messages.push(message)
        posted.emit('message', message)
      },
      turn: setImmediate,
      sleep: (ms) => (ms === TRIM_AFTER ? { done: rested.promise, wake() {} } : interruptibleSleep(ms)),
      controlPlane: () => Promise.reject(new Error('this lab has no cluster')),
    },
  )
  engine.receive({ type: 'budget', runId: '', bytes })
  /** Sends the messages, and waits for an answer of this type. */
  async function ask<T extends EngineMessage['type']>(sent: HostMessage[], type: T, fits = (_: Message<T>) => true) {
    const answers = on(posted, 'message') as AsyncIterable<[EngineMessage]>
    for (const message of sent) engine.receive(message)
    for await (const [answer] of answers) {
      if (answer.type === 'failed') throw new Error(answer.message)
      if (answer.type === type && fits(answer as Message<T>)) return answer as Message<T>
    }
    throw new Error('the engine has no further messages')
  }
  const rest = async (): Promise<void> => {
    await setImmediate()
    rested.resolve()
    await new Promise<void>((resolve) => {
      collectGarbage.mockImplementation(resolve)
    })
  }
  return { pool, collectGarbage, messages, ask, rest }
}

/** Runs a lab into the middle of a request, checks it in the same engine, and runs it on with another request. */
async function checkBesideLab(files: Files, bytes: number, msOfEachEvent = 0) {
  const engine = openEngine(bytes, msOfEachEvent)
  const { ask, messages } = engine
  const commands = [2e9, 3e9].map((t) => ({ t, step: 0, command: order(t / 1e9) }))
  const request = runRequest(files, { commands })
  const { runId } = request
  const runTo = (t: number, ...before: HostMessage[]) =>
    ask([...before, { type: 'pace', runId, pace: { mode: 'until', t } }], 'clock', (one) => one.clock.now === t)
  await runTo(2.005e9, { type: 'start', request, hasWorld: false, returns: true })
  const check = { run: runRequest(files), checks: CHECKS, seeds: [1] }
  const verdict = await ask([{ type: 'check', runId: 'check', request: check, hasWorld: false }], 'verdict')
  expect(verdict).toMatchObject({ points: 1, error: '' })
  const stopped = messages.find((one) => one.type === 'ended')
  if (!stopped) await runTo(5e9, { type: 'command', runId, command: order(8) })
  const used = engine.pool.budget.used
  const { summary } = stopped ?? (await ask([{ type: 'stop', runId }], 'ended'))
  const events = messages.flatMap((one) => (one.type === 'events' ? one.events : []))
  const wasLent = messages.some((one) => one.type === 'clock' && one.clock.isLent)
  return { ...engine, summary, events, wasLent, used }
}

describe('[K45] a lab that does not fit beside a check', () => {
  it.each([
    ['a checkpoint', PAIR],
    ['a replay', WITH_THREAD],
  ])('lends its interpreters, and continues by %s as if nothing had happened', async (_how, files) => {
    const beside = await checkBesideLab(files, ROOMY)
    const lent = await checkBesideLab(files, TIGHT)
    expect([beside.wasLent, lent.wasLent]).toEqual([false, true])
    expect(lent.summary).toMatchObject({ reason: 'stopped', hash: beside.summary.hash })
    expect(lent.summary.commands).toHaveLength(3)
    expect(lent.events).toEqual(beside.events)
    expect(beside.used - lent.used).toBeGreaterThan(100e6)
  })

  it('lends them too if the check needs more than was foreseen', async () => {
    const files = { ...PAIR, 'payments/main.py': `BALLAST = bytearray(150_000_000)\n${PAIR['payments/main.py']}` }
    const { wasLent, summary } = await checkBesideLab(files, 700e6)
    expect([wasLent, summary.reason]).toEqual([true, 'stopped'])
  })

  it('is stopped instead, and says why, if it would have to replay for long', async () => {
    const { summary } = await checkBesideLab(WITH_THREAD, TIGHT, 5000)
    expect(summary).toMatchObject({ reason: 'made-room', detail: 'the checks needed its memory' })
  })
})

it('[K44] garbage is collected during a check only if the budget is filling up', async () => {
  expect((await checkBesideLab(PAIR, ROOMY)).collectGarbage).not.toHaveBeenCalled()
  expect((await checkBesideLab(PAIR, 650e6)).collectGarbage).toHaveBeenCalled()
})

it('[K44] an idle engine keeps only its spare interpreters, and not even those beyond its budget', async () => {
  const { pool, rest, ask } = await checkBesideLab(PAIR, ROOMY)
  const discard = vi.spyOn(pool, 'discard')
  await rest()
  expect(discard).toHaveBeenCalledTimes(5 - SPARE_INTERPRETERS)
  const ping: HostMessage = { type: 'ping', runId: '', nonce: 1 }
  await ask([{ type: 'budget', runId: '', bytes: 1 }, ping], 'pong')
  expect(discard).toHaveBeenCalledTimes(5)
  expect(pool.budget.used).toBeLessThan(160e6)
})

it('[K44] the budget counts a PostgreSQL server for as long as it runs', async () => {
  const { pool, ask, messages } = openEngine(ROOMY, 0)
  const compose = 'services: {db: {image: postgres:17, environment: {POSTGRES_HOST_AUTH_METHOD: trust}}}'
  const request = runRequest({ 'compose.yaml': compose })
  const { runId } = request
  const before = pool.budget.needed
  const start: HostMessage = { type: 'start', request, hasWorld: false }
  await ask([start, { type: 'pace', runId, pace: { mode: 'until', t: 5e9 } }], 'clock', (one) => one.clock.now === 5e9)
  expect(JSON.stringify(messages)).toContain('ready to accept connections')
  expect(pool.budget.needed - before).toBe(POSTGRES)
  await ask([{ type: 'stop', runId }], 'ended')
  expect(pool.budget.needed).toBe(before)
})

it('[K45] a lab that is stopped on its way back ends at the step at which it had paused', async () => {
  const world = await booted({ scripts: { b: echoServer() }, lab: lab(service('b', { ports: [8000] })) })
  let now = 0
  const travel = new TimeTravel(world, () => (now += 20))
  travel.begin()
  world.apply(get('http://b:8000/'))
  await world.runUntil(1e9)
  const before = [world.steps, world.now, world.log.hash()]
  vi.spyOn(world, 'checkpoint').mockReturnValue(null)
  const stop = vi.fn(() => null)
  await travel.suspend()!(stop)
  expect(stop).toHaveBeenCalledOnce()
  expect([world.steps, world.now, world.log.hash()]).toEqual(before)
  world.stop()
  expect(world.ended?.reason).toBe('stopped')
})
