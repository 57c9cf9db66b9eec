import { expect, it } from 'vitest'
import { hasLittleMemory, isMemoryUnknown } from '../../src/lib/device.ts'

const LAPTOP = 'Mozilla/5.0 (X11; Linux x86_64)'

it.each([
  [{ deviceMemory: 8, userAgent: LAPTOP }, false],
  [{ deviceMemory: 4, userAgent: LAPTOP }, true],
  [{ userAgent: 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)' }, true],
  [{ deviceMemory: 8, userAgent: 'Mozilla/5.0 (Linux; Android 10; K) Mobile' }, true],
])('[K30] %j gets the frugal settings: %s', (device, isFrugal) => {
  expect(hasLittleMemory(device)).toBe(isFrugal)
})

it('[K30] does not take an iPad for a computer, although it calls itself a Mac', () => {
  const userAgent = 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)'
  expect([0, 5].map((maxTouchPoints) => isMemoryUnknown({ userAgent, maxTouchPoints }))).toEqual([true, false])
})
