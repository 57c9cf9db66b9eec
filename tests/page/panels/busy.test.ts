import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import { speedText, withSample, type Sample } from '../../../src/page/panels/timebar/measured-speed.ts'

const TEN = { mode: 'paced', speed: 10 } as const

/** Takes a sample twice a second for `seconds`. Each second of wall time brings `speed` seconds of virtual time. */
function looks(speed: number, seconds: number): readonly Sample[] {
  let samples: readonly Sample[] = []
  for (let ms = 0; ms <= seconds * 1000; ms += 500)
    samples = withSample(samples, { wall: ms, now: (ms / 1000) * speed * SECOND })
  return samples
}

describe('speedText', () => {
  it('says when a run does not keep its pace', () => {
    expect(speedText(looks(0.3, 4), TEN)).toBe('Slow: this device is busy')
    expect(speedText(looks(9.5, 4), TEN)).toBe('')
    expect(speedText(looks(1, 4), { mode: 'paced', speed: 1 })).toBe('')
  })

  it('says how fast as fast as possible is', () => {
    expect(speedText(looks(1234, 4), { mode: 'max' })).toBe('running at \u00d71230')
    expect(speedText(looks(0, 4), { mode: 'max' })).toBe('running')
  })

  it('waits until it knows', () => {
    expect(speedText(looks(0.3, 1), TEN)).toBe('')
    expect(speedText([], TEN)).toBe('')
  })

  it('forgets what is long ago, and a run before', () => {
    const slow = looks(0.3, 4)
    expect(slow.length).toBeLessThanOrEqual(7)
    expect(withSample(slow, { wall: 4500, now: 0 })).toHaveLength(1)
  })
})
