import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { measureProcessorShare } from '../../src/runtime/client/processor-share.ts'
import { Watchdog } from '../../src/runtime/client/watchdog.ts'
import { FramePulse } from '../../src/runtime/local/frame-pulse.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const pass = (seconds: number): void => void vi.advanceTimersByTime(1000 * seconds)

describe('[K32] a silent engine', () => {
  function watch(share: number) {
    const said: unknown[] = []
    const say = (what: unknown): void => void said.push(what)
    const watchdog = new Watchdog({ ping() {}, measureShare: () => share, busy: say, gone: say })
    watchdog.watch(true)
    return { said, watchdog }
  }

  it('is hung after fifteen seconds on an idle computer', () => {
    const { said } = watch(1)
    pass(15)
    expect(said).toEqual([])
    pass(1)
    expect(said).toEqual(['hung'])
  })

  it('gets as much processor time on a busy one, and the learner is told meanwhile', () => {
    const { said, watchdog } = watch(0.25)
    pass(45)
    expect(said).toEqual([true])
    watchdog.heard()
    pass(52)
    expect(said).toEqual([true, false, true, false, 'hung'])
  })

  it('is never called hung if it has hardly run', () => {
    const { said } = watch(0.05)
    pass(200)
    expect(said).toEqual([true, false, 'busy'])
  })
})

it('[K32] the share of a core is the time without gaps', () => {
  const measure = (steps: number[]): number => {
    let [now, reads] = [0, 0]
    return measureProcessorShare(() => (now += steps[reads++ % steps.length]!))
  }
  // Firefox and Safari count whole milliseconds.
  expect([measure([0.01]), measure([0, 0, 1]), measure([0])]).toEqual([1, 1, 1])
  expect(measure([1, 1, 1, 12])).toBeCloseTo(0.2, 1)
})

describe('[K26] [K32] a silent frame', () => {
  function watch() {
    const probe = { respond() {}, isOpen: false }
    const killed = vi.fn<() => void>()
    const openProbe = (respond: () => void) => {
      Object.assign(probe, { respond, isOpen: true })
      return () => void (probe.isOpen = false)
    }
    return { probe, killed, pulse: new FramePulse({ ping() {}, openProbe, killed }) }
  }

  it('is only stalled as long as a new frame is silent too', () => {
    const { probe, killed, pulse } = watch()
    pass(300)
    expect([pulse.isStalled, probe.isOpen]).toEqual([true, true])
    probe.respond()
    pulse.heard()
    pass(2)
    expect([pulse.isStalled, probe.isOpen, killed.mock.calls]).toEqual([false, false, []])
  })

  it('has been killed if a new frame responds', () => {
    const { probe, killed } = watch()
    pass(4)
    probe.respond()
    pass(4)
    expect([probe.isOpen, killed.mock.calls]).toEqual([false, [[]]])
  })
})
