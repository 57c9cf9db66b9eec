import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { daysAfter } from '../../src/grading/lateness/deadline.ts'
import { addDays, zonedTimeToUtc, isTimeZone, offsetAt } from '../../src/lib/time-zone.ts'

/** The reference is Node's Temporal, which the compiler's library and many browsers lack. */
interface Zoned {
  epochMilliseconds: number
  offsetNanoseconds: number
  add(duration: { days: number }): Zoned
  getTimeZoneTransition(direction: 'next'): Zoned | null
}
declare const Temporal: {
  Instant: { fromEpochMilliseconds(at: number): { toZonedDateTimeISO(zone: string): Zoned } }
  PlainDateTime: { from(text: string): { toZonedDateTime(zone: string): Zoned } }
}
const zoned = (at: number, zone: string): Zoned => Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone)

const MINUTE = 60_000
const DAY = 24 * 60 * MINUTE
/** Their clocks change at night, at midnight, by half an hour, by two hours, for Ramadan, or never. */
const ZONES = [
  'Europe/Berlin',
  'Europe/London',
  'America/St_Johns',
  'America/New_York',
  'America/Santiago',
  'Australia/Lord_Howe',
  'Antarctica/Troll',
  'Africa/Casablanca',
  'Pacific/Chatham',
  'Asia/Kathmandu',
  'UTC',
]

/** A whole minute within hours of a change of the clocks, or of the same time on a day near it. */
const nearChange = fc
  .record({
    zone: fc.constantFrom(...ZONES),
    from: fc.integer({ min: Date.UTC(2020, 0) / DAY, max: Date.UTC(2036, 0) / DAY }),
    days: fc.oneof(fc.constant(0), fc.integer({ min: -4, max: 1 })),
    minutes: fc.oneof(fc.integer({ min: -150, max: 150 }), fc.constantFrom(-60, -1, 0, 60)),
  })
  .map(({ zone, from, days, minutes }) => {
    const change = zoned(from * DAY, zone).getTimeZoneTransition('next')?.epochMilliseconds ?? from * DAY
    return { zone, at: change + days * DAY + minutes * MINUTE }
  })
const RUNS = { seed: 1, numRuns: 3000 }

describe('[GR5] across a change of the clocks', () => {
  it('offsets, and the moments of times that are skipped or come twice, agree with Temporal', async () => {
    await fc.assert(
      fc.property(nearChange, fc.constantFrom(-DAY, DAY), ({ zone, at }, side) => {
        expect(offsetAt(at, zone)).toBe(zoned(at, zone).offsetNanoseconds / 1e6)
        const clock = at + offsetAt(at + side, zone)
        const written = Temporal.PlainDateTime.from(new Date(clock).toISOString().slice(0, -1))
        expect(zonedTimeToUtc(clock, zone)).toBe(written.toZonedDateTime(zone).epochMilliseconds)
      }),
      RUNS,
    )
  })

  it('adding days agrees with Temporal', async () => {
    await fc.assert(
      fc.property(nearChange, fc.oneof(fc.integer({ min: -5, max: 5 }), fc.nat(400)), ({ zone, at }, days) => {
        expect(addDays(at, days, zone)).toBe(zoned(at, zone).add({ days }).epochMilliseconds)
      }),
      RUNS,
    )
  })

  it("a deadline and each late day last until the end of the deadline's minute", async () => {
    const delay = fc.oneof(fc.constantFrom(-1, 0, MINUTE - 1, MINUTE), fc.integer({ min: -DAY / 8, max: DAY / 8 }))
    await fc.assert(
      fc.property(nearChange, fc.boolean(), fc.nat(6), delay, ({ zone, at: due }, hasZone, day, ms) => {
        const lastMinute = (days: number): number => zoned(due, hasZone ? zone : 'UTC').add({ days }).epochMilliseconds
        const at = lastMinute(day) + ms
        let days = 0
        while (at >= lastMinute(days) + MINUTE) days++
        expect(daysAfter(due, at, hasZone ? zone : undefined)).toBe(days)
      }),
      RUNS,
    )
  })
})

it('[GR5] knows the names of time zones', () => {
  expect([...ZONES, 'Berlin', ''].filter(isTimeZone)).toEqual(ZONES)
})

it('[GR5] calculates in a zone that is named by an abbreviation', () => {
  const noon = Date.parse('2026-03-07T12:00Z')
  expect(offsetAt(noon + 0.5, 'PST')).toBe(-8 * 60 * MINUTE)
  expect(addDays(zonedTimeToUtc(noon, 'PST'), 1, 'PST')).toBe(Date.parse('2026-03-08T12:00-07:00'))
})
