import { expect, it } from 'vitest'
import { createStore } from 'zustand/vanilla'
import { createDisplayedLog, type Frames } from '../../../src/page/lab/stores/displayed-log.ts'
import type { LabEvent } from '../../../src/page/shared/stores/contract.ts'
import type { RunState } from '../../../src/page/lab/stores/run/state.ts'

/** A page with a frame every 16 ms, which takes `cost` ms to draw. */
function page(cost: number) {
  let wall = 0
  let next: (() => void) | null = null
  const timers = new Set<{ at: number; action(): void }>()
  const frames: Frames & { frame(): void } = {
    after(ms, action) {
      const timer = { at: wall + ms, action }
      timers.add(timer)
      return () => timers.delete(timer)
    },
    now: () => wall,
    soon: (action) => {
      wall += cost
      action()
    },
    next(action) {
      next = action
      return () => {
        next = null
      }
    },
    frame() {
      wall += 16
      for (const timer of timers) if (timer.at <= wall && timers.delete(timer)) timer.action()
      const action = next
      next = null
      action?.()
    },
  }
  return frames
}

function watched(cost: number, isChecking?: () => boolean) {
  const events: LabEvent[] = []
  const run = createStore<RunState>()(
    () =>
      ({ events, version: 0, clock: { now: 0, steps: 0, pace: { mode: 'max' }, idle: false } }) as unknown as RunState,
  )
  const frames = page(cost)
  const pulse = createDisplayedLog(run, frames, isChecking)
  const disconnect = pulse.connect()
  let beats = 0
  pulse.store.subscribe(() => {
    beats++
  })
  const print = (...texts: string[]) => {
    for (const text of texts)
      events.push({ seq: events.length, t: events.length * 10, process: 'orders', kind: 'stdout', text })
    const { version, clock } = run.getState()
    run.setState({ version: version + 1, clock: { ...clock, now: events.length * 10 } })
  }
  const batch = () => print('a line\n')
  return { run, frames, pulse, disconnect, print, batch, beats: () => beats }
}

it('hands on what came since the last frame, once', () => {
  const { frames, pulse, batch, beats } = watched(1)
  for (let i = 0; i < 5; i++) batch()
  expect(beats()).toBe(0)
  frames.frame()
  expect([beats(), pulse.store.getState().version]).toEqual([1, 5])
  frames.frame()
  expect(beats()).toBe(1)
})

it('rests twice as long as the drawing took, and shows the last state in the end', () => {
  const { frames, pulse, batch, beats } = watched(80)
  for (let i = 0; i < 20; i++) {
    batch()
    frames.frame()
  }
  // The frames take 320 ms plus drawing. At one update every 240 ms, that makes at most three instead of twenty.
  expect(beats()).toBeLessThanOrEqual(3)
  for (let i = 0; i < 20; i++) frames.frame()
  expect(pulse.store.getState().version).toBe(20)
})

it('hands a long log on in pieces, each in a frame of its own, in order', () => {
  const { run, frames, pulse, print } = watched(1)
  print(...Array.from({ length: 64 }, () => 'x'.repeat(16_384)))
  const lengths: number[] = []
  while (pulse.store.getState().events.length < 64) {
    frames.frame()
    const { events, version, now } = pulse.store.getState()
    lengths.push(events.length)
    // The reported time is that of the displayed events.
    expect([version, now]).toEqual([events.length, events.length < 64 ? events.at(-1)!.t : 640])
  }
  expect(lengths).toEqual(Array.from({ length: 32 }, (_, i) => 2 * (i + 1)))
  expect(pulse.store.getState().events).toEqual(run.getState().events)
})

it('an event that is longer than a piece is one by itself; another run starts anew', () => {
  const { run, frames, pulse, print } = watched(1)
  print('x'.repeat(100_000), 'y')
  frames.frame()
  expect(pulse.store.getState().events).toHaveLength(1)
  const before = pulse.store.getState().events
  run.setState({ events: [] })
  frames.frame()
  expect(pulse.store.getState().events).toEqual([])
  expect(before).toHaveLength(1)
})

it('draws four times a second while the learner waits for checks, and every frame again afterwards', () => {
  let isChecking = true
  const { frames, batch, beats } = watched(0, () => isChecking)
  const countBeatsInASecond = () => {
    const before = beats()
    for (let i = 0; i < 62; i++) {
      batch()
      frames.frame()
    }
    return beats() - before
  }
  expect(countBeatsInASecond()).toBe(4)
  isChecking = false
  expect(countBeatsInASecond()).toBe(62)
})

it('says nothing more once nobody looks', () => {
  const { frames, batch, beats, disconnect } = watched(1)
  batch()
  disconnect()
  frames.frame()
  expect(beats()).toBe(0)
})

it('[Z4] draws a sitting that skips ahead every three seconds, and at once when it has arrived', () => {
  const { run, frames, pulse, batch, beats } = watched(0)
  run.setState({ began: { forwardOnly: true }, pace: { mode: 'until', t: 1e12 }, status: 'running' } as RunState)
  for (let i = 0; i < 500; i++) {
    batch()
    frames.frame()
  }
  expect(beats()).toBe(3)
  run.setState({ pace: { mode: 'paced', speed: 1 } })
  frames.frame()
  expect(pulse.store.getState().version).toBe(500)
})

it('[U24] draws an unattended page about once a second, loses nothing, and catches up with the first input', () => {
  const { run, frames, pulse, batch, beats } = watched(0)
  run.setState({ isUnattended: true })
  for (let i = 0; i < 300; i++) {
    batch()
    frames.frame()
  }
  expect(beats()).toBe(6)
  for (let i = 0; i < 60; i++) frames.frame()
  expect([beats(), pulse.store.getState().version]).toEqual([7, 300])
  batch()
  frames.frame()
  expect(beats()).toBe(7)
  run.setState({ isUnattended: false })
  frames.frame()
  expect(pulse.store.getState().version).toBe(301)
})
