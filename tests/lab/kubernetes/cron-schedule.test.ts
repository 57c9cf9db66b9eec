import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { nextRun, readSchedule, type Schedule } from '../../../src/lab/kubernetes/cron-schedule.ts'

/** A Friday. In Berlin the clocks skip from 02:00 to 03:00 on the Sunday. */
const NOW = Date.parse('2026-03-27T12:00:00Z')

it.each([
  ['*/15 * * * *', 'UTC', '2026-03-27T12:15'],
  ['0 9 ? * mon-fri', 'UTC', '2026-03-30T09:00'],
  ['0 0 1 * 0', 'UTC', '2026-03-29T00:00'],
  ['0 0 28 * 1', 'UTC', '2026-03-28T00:00'],
  ['@monthly', 'UTC', '2026-04-01T00:00'],
  ['@every 90m', 'UTC', '2026-03-27T13:30'],
  ['0 14 * * *', 'Europe/Berlin', '2026-03-27T13:00'],
  ['30 2 * * 0', 'Europe/Berlin', '2026-04-05T00:30'],
])('[KU14] finds the next time of "%s" in %s', (text, zone, time) => {
  expect(nextRun(readSchedule(text) as Schedule, NOW, zone)).toBe(Date.parse(`${time}Z`))
})

it('[KU14] says why a text is no schedule, or else gives a later time', async () => {
  expect(readSchedule('* * * * 7')).toBe('7 is no day of the week, which goes from 0 to 6')
  const field = fc.constantFrom('*', '*', '?', '1', '2', '1-5', '*/2', '0', '31', '1,3', '5-1', '*/0', 'feb', '')
  const later = fc.property(fc.array(field, { minLength: 5, maxLength: 5 }), (fields) => {
    const schedule = readSchedule(fields.join(' '))
    return typeof schedule === 'string' || nextRun(schedule, NOW) > NOW
  })
  await fc.assert(later, { seed: 1, numRuns: 200 })
})
