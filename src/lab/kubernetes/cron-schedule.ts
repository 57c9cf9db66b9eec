import { parseDuration } from '../../lib/go-duration.ts'
import { zonedTimeToUtc, offsetAt } from '../../lib/time-zone.ts'
import { MONTHS, nextTime, parseCronField, WEEKDAYS, type Times } from '../sam/schedule-times.ts'

/** The `schedule` of a CronJob. Source: https://pkg.go.dev/github.com/robfig/cron/v3, ParseStandard */

/** It is due whenever one of them is. */
export type Schedule = Times[]

const SHORTHANDS = new Map([
  ['@yearly', '0 0 1 1 *'],
  ['@annually', '0 0 1 1 *'],
  ['@monthly', '0 0 1 * *'],
  ['@weekly', '0 0 * * 0'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@hourly', '0 * * * *'],
])

const FIELDS: [what: string, least: number, most: number, names?: string[]][] = [
  ['minute', 0, 59],
  ['hour', 0, 23],
  ['day of the month', 1, 31],
  ['month', 1, 12, MONTHS],
  ['day of the week', 0, 6, WEEKDAYS.slice(1)],
]

/** Returns the reason if the text is no schedule. */
export function readSchedule(text: string): Schedule | string {
  if (text.startsWith('@every ')) {
    const ns = parseDuration(text.slice('@every '.length))
    return ns === null
      ? `failed to parse duration ${text}`
      : [{ every: Math.max(1, Math.floor(Number(ns) / 1e9)) * 1000 }]
  }
  if (text.startsWith('@') && !SHORTHANDS.has(text)) return `unrecognized descriptor: ${text}`
  const written = (SHORTHANDS.get(text) ?? text).trim().split(/\s+/)
  if (written.length !== 5) return `expected exactly 5 fields, found ${written.length}: [${written.join(' ')}]`
  const fields = written.map((field) => field.toUpperCase().replaceAll('?', '*'))
  const sets = FIELDS.map(([, least, most, names], i) => parseCronField(fields[i]!, least, most, names))
  const wrong = FIELDS[sets.indexOf(null)]
  if (wrong) return `${written[sets.indexOf(null)]} is no ${wrong[0]}, which goes from ${wrong[1]} to ${wrong[2]}`
  const [minutes, hours, dates, months, ofWeek] = sets as Set<number>[]
  const cron = { minutes: minutes!, hours: hours!, months: months!, years: null }
  const [days, weekdays] = [[...dates!].map(String), [...ofWeek!].map((day) => String(day + 1))]
  // If both kinds of day are restricted, either will do.
  return [fields[2]!, fields[4]!].some((field) => /(^|,)\*(\/1)?(,|$)/.test(field))
    ? [{ cron: { ...cron, days, weekdays } }]
    : [{ cron: { ...cron, days, weekdays: null } }, { cron: { ...cron, days: null, weekdays } }]
}

/** The first time after `after`, in ms since 1970; Infinity if there is none. */
export function nextRun(schedule: Schedule, after: number, zone = 'UTC'): number {
  const onClock = (times: Times, clock: number): number => nextTime(times, clock, clock) ?? Infinity
  const next = (times: Times): number => {
    if (zone === 'UTC' || 'every' in times) return onClock(times, after)
    for (let clock = after + offsetAt(after, zone); (clock = onClock(times, clock)) < Infinity;) {
      // The clocks may skip this time, or show it twice.
      const at = [zonedTimeToUtc(clock, zone), clock - offsetAt(after, zone)].find(
        (one) => one > after && one + offsetAt(one, zone) === clock,
      )
      if (at !== undefined) return at
    }
    return Infinity
  }
  return Math.min(...schedule.map(next))
}
