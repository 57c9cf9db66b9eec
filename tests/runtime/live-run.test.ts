import { expect, it, vi } from 'vitest'
import type { EngineMessage } from '../../src/contract/runtime.ts'
import { DEFAULT_EPOCH, DEFAULT_LIMITS, type RunRequest } from '../../src/contract/run.ts'
import { MemoryBudget } from '../../src/process/memory-budget.ts'
import { LiveRun } from '../../src/runtime/engine/live-run.ts'
import type { World } from '../../src/kernel/index.ts'
import { newWorld } from '../../src/runtime/engine/new-world.ts'
import { Log } from '../../src/kernel/log.ts'
import { factoryOf, get, lab, service, type Script } from '../kernel/fake-process.ts'
import { echoServer } from '../kernel/scripts.ts'

/** A run on a wall clock under the test's control. It also advances by a millisecond with each turn. */
function live(script: Script<any> = echoServer(), more: Partial<RunRequest> = {}, returns = false) {
  const state = { wall: 1000, slept: [] as number[], messages: [] as EngineMessage[], world: null as World | null }
  let wakes: (() => void)[] = []
  const run = new LiveRun(
    {
      runId: 'r',
      lab: lab(service('b', { ports: [8000] })),
      seed: 1,
      epoch: DEFAULT_EPOCH,
      limits: DEFAULT_LIMITS,
      files: {},
      commands: [],
      ...more,
    },
    (onEvents) =>
      (state.world = newWorld({
        request: {
          lab: lab(service('b', { ports: [8000] })),
          seed: 1,
          epoch: DEFAULT_EPOCH,
          limits: DEFAULT_LIMITS,
          files: {},
          commands: [],
        },
        factory: factoryOf({ b: script }),
        onEvents,
      })),
    {
      post: (message) => {
        state.messages.push(message)
        wakes.splice(0).forEach((wake) => wake())
      },
      controlPlane: () => Promise.reject(new Error('this lab has no cluster')),
      turn: () =>
        new Promise((resolve) => {
          state.wall++
          setImmediate(resolve)
        }),
      sleep(ms) {
        state.slept.push(ms)
        wakes.splice(0).forEach((wake) => wake())
        let wake = (): void => {}
        const done = new Promise<void>((resolve) => {
          wake = resolve
        })
        return { done, wake }
      },
    },
    () => state.wall,
    returns ? new MemoryBudget() : undefined,
  )
  const ended = run.run()
  return {
    state,
    run,
    ended,
    /** Resolves when the run has done something more. */
    next: () =>
      new Promise<void>((resolve) => {
        wakes.push(resolve)
      }),
    commands: () =>
      state.messages
        .flatMap((message) => (message.type === 'events' ? message.events : []))
        .filter((event) => event.kind === 'command'),
  }
}

it('[H2] a command takes effect at the moment at which it came, not at the last look at the clock', async () => {
  const { state, run, ended, next, commands } = live()
  while (state.slept.length === 0) await next()
  state.wall += 20
  run.command(get('http://b:8000/'))
  while (commands().length === 0) await next()
  expect(commands()[0]!.t).toBe(20e6)
  run.stop()
  await ended
})

it('[L1] keeps nothing of the log that it has told, but its hash', async () => {
  const { state, run, ended, next, commands } = live()
  while (state.slept.length === 0) await next()
  run.command(get('http://b:8000/'))
  while (commands().length === 0) await next()
  run.stop()
  const summary = await ended
  const told = state.messages.flatMap((message) => (message.type === 'events' ? message.events : []))
  expect(told.map(({ seq }) => seq)).toEqual(Array.from({ length: summary.events }, (_, i) => i))
  expect(state.world!.log.events.length).toBeLessThan(3)
  const whole = new Log()
  for (const event of told) whole.append(event)
  expect(summary.hash).toBe(whole.hash())
})

it('[H2] an idle lab follows the clock, however long nobody has looked', async () => {
  const { state, run, ended, next, commands } = live()
  while (state.slept.length === 0) await next()
  state.wall += 3_600_000
  run.command(get('http://b:8000/'))
  while (commands().length === 0) await next()
  expect(commands()[0]!.t).toBe(3_600_000e6)
  run.stop()
  await ended
})

it('[H2] a lab that was busy catches up by a quarter of a second, and does not race after the rest', async () => {
  let cost = 10
  let beats = 0
  const busy: Script<Record<string, never>> = {
    memory: () => ({}),
    // A hundred times, a millisecond of virtual time takes ten of the clock's. After that, the process has little to
    // do.
    step({ now, wakeAt }) {
      state.wall += cost
      if (++beats === 100) cost = 0
      wakeAt(now + (cost === 0 ? 5e6 : 1e6))
    },
  }
  const { state, run, ended, next } = live(busy)
  while (state.slept.length === 0) await next()
  const behind = state.wall - 1000
  const now = state.messages.flatMap((message) => (message.type === 'clock' ? [message.clock.now / 1e6] : [])).at(-1)!
  expect(now).toBeGreaterThan(100)
  expect(behind - now).toBeGreaterThan(500)
  run.stop()
  await ended
})

it('[H2] a lab that keeps to the date catches up with it at twice the speed', async () => {
  const { state, run, ended, next, commands } = live()
  while (state.slept.length === 0) await next()
  run.pace({ mode: 'paced', speed: 1, since: performance.timeOrigin + state.wall - 2000 })
  for (const passed of [1000, 3000]) {
    state.wall += passed
    const before = commands().length
    run.command(get('http://b:8000/'))
    while (commands().length === before) await next()
  }
  const seconds = commands().map(({ t }) => Math.round(t / 1e8) / 10)
  expect(seconds).toEqual([2, 6])
  run.stop()
  await ended
})

it('[C4] stops by itself right after the event that it was told, and goes on to the next one', async () => {
  const { state, run, ended, next } = live()
  const stops = () =>
    state.messages.flatMap((message) =>
      message.type === 'clock' && message.clock.stoppedAt !== undefined ? [message.clock] : [],
    )
  const log = () => state.messages.flatMap((message) => (message.type === 'events' ? message.events : []))
  run.stopAt({ kind: 'http.response', is: { to: ['b'], status: [200] }, least: {} })
  run.pace({ mode: 'max' })
  while (state.slept.length === 0) await next()
  run.command(get('http://b:8000/1'))
  run.command(get('http://b:8000/2'))
  for (const nth of [1, 2]) {
    while (stops().length < nth) await next()
    const { stoppedAt, pace, now } = stops()[nth - 1]!
    const responses = log().filter(({ kind }) => kind === 'http.response')
    expect([responses.length, responses.at(-1)!.seq, pace.mode]).toEqual([nth, stoppedAt, 'paused'])
    expect(log().at(-1)!.t).toBe(now)
    run.pace({ mode: 'max' })
  }
  run.stop()
  await ended
})

it('[C4] a step to the next event passes over what only connections have to say', async () => {
  const { state, run, ended, next } = live()
  while (state.slept.length === 0) await next()
  run.pace({ mode: 'paused' })
  run.command(get('http://b:8000/'))
  const log = () => state.messages.flatMap((message) => (message.type === 'events' ? message.events : []))
  const kinds = () =>
    log()
      .filter(({ kind }) => !kind.startsWith('net.') && kind !== 'dns')
      .map(({ kind }) => kind)
  while (kinds().at(-1) !== 'command') await next()
  for (const kind of ['http.request', 'http.response']) {
    const before = kinds().length
    run.singleStep(true)
    while (kinds().length === before) await next()
    expect(kinds().slice(before)).toEqual([kind])
  }
  run.stop()
  await ended
})

it('[Z4] a sitting tells a command at once, and all else four times a second', async () => {
  const { state, run, ended, next, commands } = live(echoServer(), { forwardOnly: true })
  const pass = async (ms: number) => {
    const slept = state.slept.length
    state.wall += ms
    run.pace({ mode: 'paced', speed: 1 })
    while (state.slept.length === slept) await next()
  }
  const hasResponse = () =>
    state.messages.some(
      (message) => message.type === 'events' && message.events.some(({ kind }) => kind === 'http.response'),
    )
  while (state.slept.length === 0) await next()
  run.command(get('http://b:8000/'))
  while (commands().length === 0) await next()
  for (let i = 0; i < 30 && !state.world!.log.events.some(({ kind }) => kind === 'http.response'); i++) await pass(1)
  expect([state.world!.log.events.some(({ kind }) => kind === 'http.response'), hasResponse()]).toEqual([true, false])
  await pass(250)
  expect(hasResponse()).toBe(true)
  run.stop()
  await ended
})

it.each([
  { work: 100, atOnce: 0 },
  { work: 600, atOnce: 1 },
])('[C3] after $work ms of work for a command, $atOnce checkpoints delay the next one', async ({ work, atOnce }) => {
  const { state, run, ended, next } = live(echoServer(), {}, true)
  const rest = async (act: () => void) => {
    const before = state.slept.length
    act()
    while (state.slept.length === before) await next()
  }
  while (state.slept.length === 0) await next()
  const world = state.world!
  const checkpoint = vi.spyOn(world, 'checkpoint')
  const apply = world.apply.bind(world)
  world.apply = (command) => {
    state.wall += work
    apply(command)
  }
  await rest(() => run.command(get('http://b:8000/')))
  expect(checkpoint).toHaveBeenCalledTimes(atOnce)
  // A second later nobody is waiting, and a checkpoint that was put off is taken.
  state.wall += 1000
  await rest(() => run.pace({ mode: 'paced', speed: 1 }))
  expect(checkpoint).toHaveBeenCalledTimes(1)
  run.stop()
  await ended
})

it('[U24] an unattended run reports once a second, and at once when somebody is back', async () => {
  const { state, run, ended, next } = live()
  const pass = async (ms: number, isUnattended: boolean) => {
    const slept = state.slept.length
    state.wall += ms
    run.setUnattended(isUnattended)
    while (state.slept.length === slept) await next()
  }
  while (state.slept.length === 0) await next()
  state.messages.length = 0
  const reported = () => state.messages.flatMap((message) => (message.type === 'clock' ? message.clock.now / 1e6 : []))
  for (let i = 0; i < 35; i++) await pass(100, true)
  expect(reported()).toEqual([1000, 2000, 3000])
  expect(state.slept.at(-1)).toBe(500)
  await pass(0, false)
  expect(reported().at(-1)).toBe(3500)
  run.stop()
  await ended
})
