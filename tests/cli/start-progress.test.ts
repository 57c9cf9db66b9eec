import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { StartProgressReporter } from '../../src/cli/output/start-progress.ts'

describe('[P1] how far the start of many services is', () => {
  const { isTTY } = process.stderr
  let said = ''
  let now = 0

  beforeEach(() => {
    said = ''
    now = 1000
    vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
      said += String(text)
      return true
    })
    vi.spyOn(performance, 'now').mockImplementation(() => now)
  })

  afterEach(() => {
    vi.restoreAllMocks()
    process.stderr.isTTY = isTTY
  })

  function start(isWatched: boolean, json: boolean, everyMs: number): string {
    process.stderr.isTTY = isWatched
    const starts = new StartProgressReporter(json)
    for (let done = 1; done <= 60; done++) {
      now += everyMs
      starts.take({ made: Math.min(done, 30), started: Math.max(0, done - 30), of: 30 })
    }
    return said
  }

  it('is shown on a terminal, in one line that goes away', () => {
    const line = start(true, false, 250)
    expect(line).toContain('\r\x1b[2KStarting 30 services: 12 loaded\r\x1b[2KStarting 30 services: 13 loaded')
    expect(line).toContain('Starting 30 services: 7 started')
    expect(line).toMatch(/29 started\r\x1b\[2K$/)
  })

  it('is said elsewhere only where it takes long', () => {
    expect(start(false, false, 100)).toBe('')
    expect(start(false, false, 500)).toBe('Starting 30 services: 20 loaded\nStarting 30 services: 10 started\n')
  })

  it('is not said beside JSON', () => {
    expect(start(true, true, 500) + start(false, true, 500)).toBe('')
  })
})
