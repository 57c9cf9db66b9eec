import * as Plain from 'temporal-polyfill/fns/PlainDateTime'
import * as Zoned from 'temporal-polyfill/fns/ZonedDateTime'
import { memoize } from './memoize.ts'

/** Calendar arithmetic in a named time zone, such as Europe/Berlin. Times are in ms since 1970. */

/** Intl also knows abbreviations such as PST, which Temporal refuses. */
const idOf = memoize((timeZone: string) => new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone, 100)

const zoned = (at: number, zone: string) => Zoned.create(BigInt(Math.floor(at)) * 1_000_000n, idOf(zone))

export function isTimeZone(timeZone: string): boolean {
  try {
    return Number.isFinite(offsetAt(0, timeZone))
  } catch {
    return false
  }
}

/** How far the zone's clocks are ahead of UTC at a moment. */
export const offsetAt = (at: number, zone: string): number => Zoned.offsetNanoseconds(zoned(at, zone)) / 1e6

/**
 * Returns when the zone's clocks show `clock`, which is written as if it were UTC. Of a time that comes twice, that is
 * the first. One that the clocks skip moves forward with them.
 */
export const zonedTimeToUtc = (clock: number, zone: string): number =>
  Plain.toZonedDateTime(Zoned.toPlainDateTime(zoned(clock, 'UTC')), idOf(zone)).epochMilliseconds

/** The same time of day, so many days later. Without a zone, every day has 24 hours. */
export const addDays = (at: number, days: number, zone: string | null | undefined): number =>
  zone ? Zoned.addDays(zoned(at, zone), days).epochMilliseconds : at + days * 86_400_000
