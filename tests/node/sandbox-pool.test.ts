import { expect, it } from 'vitest'
import type { SandboxRuntime } from '../../src/contract/runtime.ts'
import { SandboxPool } from '../../src/node/sandbox/pool.ts'
import { settle } from '../page/fakes.ts'
import { fakeRuntime } from '../page/fake-runtime.ts'

it('gives each sandbox a lesson of its own, and lets them share the last one', async () => {
  const runtimes = [fakeRuntime(), fakeRuntime()]
  const pool = new SandboxPool(2, () => runtimes.pop()!)
  const bySandbox = new Map<unknown, string[]>()
  const running: (() => void)[] = []
  const tasks = ['a1', 'a2', 'a3', 'a4', 'b1', 'b2', 'c1', 'c2', 'c3', 'c4'].map((name) =>
    pool.run(
      (runtime) =>
        new Promise<void>((finish) => {
          bySandbox.set(runtime, [...(bySandbox.get(runtime) ?? []), name])
          running.push(finish)
        }),
      name[0],
    ),
  )
  for (let left = tasks.length; left > 0; left--) {
    await settle()
    expect(running).toHaveLength(Math.min(2, left))
    running.shift()!()
  }
  await Promise.all(tasks)
  expect([...bySandbox.values()]).toEqual([
    ['a1', 'b1', 'b2', 'c1', 'c3'],
    ['a2', 'a3', 'a4', 'c2', 'c4'],
  ])
})

/** Runs tasks in one sandbox at a time. Each names its lesson and the megabytes that it leaves behind. */
async function sandboxesOf(
  tasks: [lesson: string, mb: number][],
  limit?: number,
): Promise<{ used: number[]; disposed: number[] }> {
  const made: { runtime: SandboxRuntime; onMemory(bytes: number): void }[] = []
  const disposed: number[] = []
  const pool = new SandboxPool(
    1,
    (onMemory) => {
      const number = made.length
      made.push({ runtime: { ...fakeRuntime(), dispose: () => void disposed.push(number) }, onMemory })
      return made[number]!.runtime
    },
    limit,
  )
  const used = await Promise.all(
    tasks.map(([lesson, mb]) =>
      pool.run(async (runtime) => {
        const number = made.findIndex((one) => one.runtime === runtime)
        made[number]!.onMemory(mb * 1e6)
        return number
      }, lesson),
    ),
  )
  return { used, disposed }
}

it('[G26] replaces a sandbox that has grown, and does so sooner before a new lesson', async () => {
  expect(
    await sandboxesOf([
      ['a', 900],
      ['a', 1200],
      ['a', 500],
      ['b', 900],
      ['c', 300],
    ]),
  ).toEqual({ used: [0, 0, 1, 1, 2], disposed: [0, 1] })
})

it('[G26] keeps a sandbox up to the size that the user allows', async () => {
  const tasks = [2900, 3100, 500].map((mb): [string, number] => ['a', mb])
  expect(await sandboxesOf(tasks, 3000)).toEqual({ used: [0, 0, 1], disposed: [0] })
})

it('[G26] starts no sandbox once it has been disposed of', async () => {
  const pool = new SandboxPool(1, () => expect.unreachable())
  pool.dispose()
  await expect(pool.run(async () => {})).rejects.toThrow('disposed of')
})
