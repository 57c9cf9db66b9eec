import { setImmediate } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { PLAN as BUILD } from '../../tools/plan/build-plan.ts'
import { Schedule, type Task } from '../../tools/plan/schedule.ts'
import { PLAN as SETUP } from '../../tools/plan/setup-plan.ts'

/** A schedule whose tasks run until the test ends them. */
function scheduleOf(tasks: Record<string, Omit<Task, 'step'>>, { size = 2, fresh = [] as string[] } = {}) {
  const running = new Map<string, PromiseWithResolvers<void>>()
  const ran: string[] = []
  const plan = Object.entries(tasks).map(([name, task]): [string, Task] => [
    name,
    { ...task, step: () => ({ name, inputs: [], outputs: [], run() {} }) },
  ])
  const schedule = new Schedule(Object.fromEntries(plan), {
    size,
    isFresh: ({ name }) => fresh.includes(name),
    run(name) {
      ran.push(name)
      running.set(name, Promise.withResolvers())
      return running.get(name)!.promise.finally(() => running.delete(name))
    },
  })
  /** Returns the running tasks, once the schedule has had its turn. */
  async function now(): Promise<string[]> {
    await setImmediate()
    await setImmediate()
    return [...running.keys()].sort()
  }
  function end(name: string, error?: Error): Promise<string[]> {
    if (error) running.get(name)!.reject(error)
    else running.get(name)!.resolve()
    return now()
  }
  return { schedule, ran, now, end }
}

describe('a schedule', () => {
  it('runs what is asked for and what that needs, side by side, each once', async () => {
    const { schedule, ran, now, end } = scheduleOf({ a: {}, b: {}, c: { needs: ['a', 'b'] }, other: {} })
    const made = Promise.all([schedule.make('c'), schedule.make('a', 'c')])
    expect(await now()).toEqual(['a', 'b'])
    expect(await end('a')).toEqual(['b'])
    expect(await end('b')).toEqual(['c'])
    await end('c')
    await made
    expect(ran).toEqual(['a', 'b', 'c'])
  })

  it('gives a free place to the earliest task of the plan, even if it has only just become ready', async () => {
    const { schedule, now, end } = scheduleOf({ first: {}, second: { needs: ['first'] }, last: {} }, { size: 1 })
    void schedule.make('last', 'second')
    expect(await now()).toEqual(['first'])
    expect(await end('first')).toEqual(['second'])
    expect(await end('second')).toEqual(['last'])
  })

  it('needs no place for a task that runs elsewhere, or is fresh', async () => {
    const tasks = { a: {}, b: { runs: 'here' }, c: { runs: 'alone' }, d: {} } as const
    const { schedule, now } = scheduleOf(tasks, { size: 1, fresh: ['d'] })
    void schedule.make('a', 'b', 'c')
    expect(await now()).toEqual(['a', 'b', 'c'])
    await schedule.make('d')
  })

  it('starts nothing after a failure, lets what runs end, and reports the first error', async () => {
    const { schedule, ran, now, end } = scheduleOf({ a: {}, b: {}, waiting: {}, after: { needs: ['b'] } })
    const errors = ['a', 'waiting', 'after'].map((name) => schedule.make(name).catch((error: Error) => error.message))
    await now()
    expect(await end('a', new Error('no network'))).toEqual(['b'])
    let isSettled = false
    void schedule.settled().then(() => (isSettled = true))
    await now()
    expect(isSettled).toBe(false)
    await end('b')
    expect(await Promise.all(errors)).toEqual(['no network', 'no network', 'no network'])
    await now()
    expect([ran, isSettled]).toEqual([['a', 'b'], true])
  })
})

it.each([
  ['set-up', SETUP],
  ['the build', BUILD],
])('every task of %s can be made', async (_, plan) => {
  const step = () => ({ name: '', inputs: [], outputs: [], run() {} })
  const idle = Object.fromEntries(Object.entries(plan).map(([name, task]) => [name, { ...task, step }]))
  await new Schedule(idle, { size: 1, isFresh: () => false, run: async () => {} }).make(...Object.keys(plan))
})
