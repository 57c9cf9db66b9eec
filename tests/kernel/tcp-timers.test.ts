import { describe, expect, it } from 'vitest'
import type { FaultSpec } from '../../src/contract/faults.ts'
import type { TcpTimers } from '../../src/contract/process.ts'
import { SECOND } from '../../src/lib/time.ts'
import { readStep } from '../../src/node/sandbox/guest-messages.ts'
import { booted, printed, text, type Memory, type Script } from './fake-process.ts'
import { link } from './faulty.ts'
import { diary } from './scripts.ts'

const KEEP_ALIVE = { idle: 5 * SECOND, interval: 2 * SECOND, probes: 3 }

interface Story {
  timers?: Partial<TcpTimers>
  fault?: FaultSpec
  /** In seconds: when the fault begins and ends, when `a` sends something, and when `b` resets the connection. */
  from?: number
  until?: number
  sendsAt?: number
  resetsAt?: number
}

/** `a` connects to `b` at 1 s. Returns when its connection ends, in whole seconds, and how. */
async function endOf({ timers, fault = { type: 'partition' }, from = 2, until, sendsAt, resetsAt }: Story) {
  const acting = (
    at: number | undefined,
    act: Script<Memory>['step'],
    first: Script<Memory>['step'],
  ): Script<Memory> => ({
    memory: () => ({}),
    step(turn) {
      first(turn)
      if (at !== undefined && turn.now < at * SECOND) turn.wakeAt(at * SECOND)
      else if (turn.now === at! * SECOND) act(turn)
    },
  })
  const a = acting(
    sendsAt,
    ({ out }) => out({ kind: 'send', fd: 1, bytes: text('hello') }),
    (turn) => {
      if (turn.now < SECOND) turn.wakeAt(SECOND)
      if (turn.now === SECOND) {
        turn.out({ kind: 'connect', fd: 1, host: 'b', port: 8000 })
        turn.out({ kind: 'timers', fd: 1, timers: { keepAlive: KEEP_ALIVE, userTimeout: 0, synRetries: 6, ...timers } })
      }
      diary().step({ ...turn, memory: {} })
    },
  )
  const b = acting(
    resetsAt,
    ({ out }) => out({ kind: 'abort', fd: 2 }),
    ({ inputs, out }) => {
      if (inputs.some(({ kind }) => kind === 'start')) out({ kind: 'listen', port: 8000 })
    },
  )
  const world = await booted({ scripts: { a, b } })
  await world.runUntil(from * SECOND)
  world.apply({ type: 'arm', id: 'f', spec: fault, scope: link })
  if (until !== undefined) {
    await world.runUntil(until * SECOND)
    world.apply({ type: 'clear', id: 'f' })
  }
  expect(await world.runUntil(Infinity)).toBe('idle')
  const [ms, , , errno] = printed(world, 'a').at(-1)!.split(' ')
  return errno && `${Math.floor(Number(ms) / 1000)} ${errno}`
}

describe('[N10] the timers of TCP', () => {
  it.each<[string, Story, string | undefined]>([
    ['keep-alive gives up after its probes', {}, '12 ETIMEDOUT'],
    ['a quiet connection without it notices nothing', { timers: { keepAlive: null } }, undefined],
    ['probes keep their rhythm until a later partition', { from: 103 }, '112 ETIMEDOUT'],
    ['traffic puts the first probe off', { from: 4, sendsAt: 3 }, '14 ETIMEDOUT'],
    ['a probe needs both directions', { fault: { type: 'partition', direction: 'from' } }, '12 ETIMEDOUT'],
    ['probes can be lost', { fault: { type: 'loss', percent: 100 } }, '12 ETIMEDOUT'],
    ['a link that is restored in time saves the connection', { until: 9 }, undefined],
    ['a probe finds out that the peer has gone meanwhile', { resetsAt: 3, until: 7 }, '8 ECONNRESET'],
    ['a proxy that swallows data acknowledges probes', { fault: { type: 'timeout' } }, undefined],
    ['unacknowledged data is left to its retransmissions', { sendsAt: 3 }, '927 ETIMEDOUT'],
    ['the user timeout limits those', { sendsAt: 3, timers: { userTimeout: 4 * SECOND } }, '7 ETIMEDOUT'],
    ['but not after they have arrived', { sendsAt: 3, until: 4, timers: { userTimeout: 4 * SECOND } }, undefined],
    ['it replaces the number of probes', { timers: { userTimeout: 21 * SECOND } }, '22 ETIMEDOUT'],
    ['it limits connecting', { from: 0, timers: { userTimeout: 4 * SECOND } }, '5 ETIMEDOUT'],
    ['so does the number of SYNs', { from: 0, timers: { synRetries: 2 } }, '8 ETIMEDOUT'],
  ])('%s', async (_what, story, end) => {
    expect(await endOf(story)).toBe(end)
  })

  it('are accepted from a guest, unless its probes have no pause', () => {
    const stepWith = (keepAlive: TcpTimers['keepAlive']) => () =>
      readStep({
        outputs: [{ kind: 'timers', fd: 1, timers: { keepAlive, userTimeout: 0, synRetries: 6 } }],
        deadline: null,
      })
    expect(stepWith(KEEP_ALIVE)).not.toThrow()
    expect(stepWith(null)).not.toThrow()
    expect(stepWith({ ...KEEP_ALIVE, interval: 0 })).toThrow('invalid response')
  })
})
