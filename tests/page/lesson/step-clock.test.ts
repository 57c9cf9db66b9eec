import { expect, it, vi } from 'vitest'
import type { SchoolClient } from '../../../src/page/shared/stores/school/client.ts'
import { startStepClock } from '../../../src/page/lesson/stores/step-clock.ts'

function clockOf(role: string) {
  const [time, request] = [{ now: 0 }, vi.fn<(...args: unknown[]) => Promise<void>>(async () => {})]
  const school = { store: { getState: () => ({ account: { classes: [{ id: 'c', role }] } }) }, request }
  const clock = startStepClock(school as unknown as SchoolClient, 'a/b', { now: () => time.now })
  const after = (seconds: number) => {
    time.now += seconds * 1000
    return clock
  }
  return { after, sent: () => request.mock.calls.map(([, , body]) => body) }
}

it('[SC90] reports working time, without long pauses, and steps that end together in one report', async () => {
  const { after, sent } = clockOf('learner')
  after(30).active()
  after(3600).active()
  after(10).done('one')
  after(0).done('two')
  await vi.waitFor(() => expect(sent()).toHaveLength(2))
  expect(sent()).toEqual([
    { lesson: 'a/b', seconds: 210, done: [] },
    { lesson: 'a/b', seconds: 10, done: ['one', 'two'] },
  ])
})

it('[SC90] reports nothing about staff', async () => {
  const [staff, learner] = [clockOf('assistant'), clockOf('learner')]
  for (const { after } of [staff, learner]) after(100).active()
  await vi.waitFor(() => expect(learner.sent()).toHaveLength(1))
  expect(staff.sent()).toEqual([])
})
