/** Calendar arithmetic in a named time zone, such as Europe/Berlin. Times are in ms since 1970. */

const DAY = 24 * 60 * 60_000

const formats = new Map<string, Intl.DateTimeFormat>()

function formatFor(timeZone: string): Intl.DateTimeFormat {
  if (!formats.has(timeZone))
    formats.set(timeZone, new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }))
  return formats.get(timeZone)!
}

export function isTimeZone(timeZone: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone }).format(0) !== ''
  } catch {
    return false
  }
}

/** How far the zone's clocks are ahead of UTC at a moment. */
export function offsetAt(at: number, zone: string): number {
  const [, sign, hours = 0, minutes = 0] = /GMT([+-])(\d\d):(\d\d)/.exec(formatFor(zone).format(at)) ?? []
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000
}

/**
 * Returns when the zone's clocks show `clock`, which is written as if it were UTC. Of a time that comes twice, that is
 * the first. One that the clocks skip moves forward with them.
 */
export function zonedTimeToUtc(clock: number, zone: string): number {
  const candidates = [clock - DAY, clock + DAY].map((near) => clock - offsetAt(near, zone))
  return candidates.find((at) => at + offsetAt(at, zone) === clock) ?? candidates[0]!
}

/** The same time of day, so many days later. Without a zone, every day has 24 hours. */
export const addDays = (at: number, days: number, zone: string | null | undefined): number =>
  zone && days !== 0 ? zonedTimeToUtc(at + offsetAt(at, zone) + days * DAY, zone) : at + days * DAY
