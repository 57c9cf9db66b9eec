import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { watchTimeLimit } from '../../src/grading/time-limit.ts'

beforeEach(() => void vi.useFakeTimers({ now: 0 }))
afterEach(() => void vi.useRealTimers())

/** `usedBy`: the sandbox's processor time after so many seconds. Returns how and when a limit of 100 s ends. */
async function endOf(usedBy: (seconds: number) => number): Promise<[string, number][]> {
  const ends: [string, number][] = []
  watchTimeLimit(
    100,
    async () => usedBy(Date.now() / 1000),
    (how) => ends.push([how, Date.now() / 1000]),
  )
  await vi.runAllTimersAsync()
  return ends
}

it.each([
  ['an idle machine', (t: number) => t, 'used-up', 100],
  ['two threads', (t: number) => 2 * t, 'used-up', 100],
  ['a machine that is shared with another job', (t: number) => t / 2, 'used-up', 200],
  ['a machine that was suspended for the whole limit', (t: number) => Math.max(0, t - 100), 'used-up', 200],
  ['a machine that gives it a tenth', (t: number) => t / 10, 'stalled', 400],
])('[G22] the time limit on %s', async (_, usedBy, how, at) => {
  expect(await endOf(usedBy)).toEqual([[how, at]])
})

it('[G22] never fails work whose processor time cannot be read', async () => {
  const unreadable = (): number => {
    throw new Error('no such process')
  }
  expect(await endOf(unreadable)).toEqual([['stalled', 400]])
})
