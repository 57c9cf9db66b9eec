import { describe, expect, it } from 'vitest'
import type { WorldCommand } from '../../src/contract/commands.ts'
import type { Process } from '../../src/contract/process.ts'
import { Checkpoints } from '../../src/runtime/engine/checkpoints.ts'
import { MemoryBudget } from '../../src/process/memory-budget.ts'
import { booted, factoryOf, get, lab, service } from '../kernel/fake-process.ts'
import { echoServer } from '../kernel/scripts.ts'

const SETUP = { scripts: { b: echoServer() }, lab: lab(service('b', { ports: [8000] })) }

/** A world with checkpoints on a clock of the test's own. Making a checkpoint takes `cost` ms of that clock. */
async function kept({ cost = 1, factory = factoryOf(SETUP.scripts) } = {}) {
  const world = await booted({ ...SETUP, factory })
  const clock = { now: 0 }
  const { checkpoint } = world
  world.checkpoint = (earlier) => {
    clock.now += cost
    return checkpoint.call(world, earlier)
  }
  const checkpoints = new Checkpoints(() => clock.now, new MemoryBudget(400e6))
  checkpoints.look(world, 0)
  return {
    world,
    clock,
    checkpoints,
    /** Returns the time in seconds of the nearest checkpoint before a moment. */
    nearest: (seconds: number, commands = world.recorded()) =>
      checkpoints.take({ t: seconds * 1e9, commands, known: Infinity }).checkpoint.state.now / 1e9,
    /** Runs one virtual second that takes this many ms of the clock, all of it work. */
    async second(ms: number) {
      await world.runUntil(world.now + 1e9)
      clock.now += ms
      checkpoints.look(world, clock.now)
    },
  }
}

describe('[C3] checkpoints of a run', () => {
  it('are made as often as their cost allows', async () => {
    for (const [cost, most] of [
      [1, 20],
      [10, 3],
    ] as const) {
      const { checkpoints, clock, second } = await kept({ cost })
      while (clock.now < 1000) await second(10)
      expect(checkpoints.count).toBeLessThanOrEqual(most)
      expect(checkpoints.count).toBeGreaterThan(1)
      expect((checkpoints.count - 1) * cost).toBeLessThanOrEqual(0.02 * clock.now)
    }
  })

  it('lie near each other in what has just happened, and further apart the longer ago it is', async () => {
    const { checkpoints, nearest, second } = await kept({ cost: 0 })
    for (let at = 0; at < 2000; at++) await second(100)
    expect(checkpoints.count).toBe(60)
    const gap = (at: number) => at - nearest(at - 0.5)
    const late = Array.from({ length: 10 }, (_, i) => gap(2000 - i))
    const early = Array.from({ length: 100 }, (_, i) => gap(1000 + i))
    expect(Math.max(...late)).toBeLessThan(4)
    expect(Math.max(...early)).toBeGreaterThan(Math.max(...late))
    // For early moments, too, the distance from the nearest checkpoint is short in relation to their age.
    expect(Math.max(...early)).toBeLessThan(250)
    expect(nearest(0)).toBe(0)
  })

  it('belong to what was done: after another command there is another way', async () => {
    const { world, nearest, second } = await kept()
    const act = (command: WorldCommand) => world.apply(command)
    for (let at = 0; at < 5; at++) await second(100)
    act(get('http://b:8000/first'))
    for (let at = 0; at < 5; at++) await second(100)
    const first = world.recorded()
    expect(nearest(9, first)).toBe(9)
    // Without the command, or with another one in its place, only checkpoints from before it are valid.
    expect(nearest(9, [])).toBe(5)
    expect(nearest(9, [{ ...first[0]!, command: get('http://b:8000/other') }])).toBe(5)
    expect(nearest(9, [{ ...first[0]!, t: 2.5e9 }])).toBe(2)
    // The commands in the form in which a page sends them back.
    expect(nearest(9, JSON.parse(JSON.stringify(first)) as typeof first)).toBe(9)
  })

  it('take no more memory than they may, equal parts counted once', async () => {
    const MB = 1024 ** 2
    const shared = new Uint8Array(100 * MB)
    const factory = {
      create: (): Process => ({
        step: () => ({ outputs: [], deadline: null }),
        restore() {},
        kill() {},
        checkpoint: () => {
          const parts = [shared, new Uint8Array(50 * MB)]
          return { parts: () => parts }
        },
      }),
    }
    const { checkpoints, second } = await kept({ factory })
    for (let at = 0; at < 4; at++) await second(100)
    expect(checkpoints.count).toBe(5)
    expect(checkpoints.bytes / MB).toBeCloseTo(350, 0)
    for (let at = 0; at < 10; at++) {
      await second(100)
      expect(checkpoints.bytes).toBeLessThanOrEqual(400e6)
    }
    expect(checkpoints.count).toBe(5)
  })
})
