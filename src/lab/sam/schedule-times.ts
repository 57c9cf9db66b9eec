/** When something is due: at equal distances, once, or at the times of a cron expression. */
export type Times = { every: number } | { at: number } | { cron: Cron }

/** `days` and `weekdays` have the forms of the expression, because L and # depend on the month. */
interface Cron {
  minutes: Set<number>
  hours: Set<number>
  days: string[] | null
  months: Set<number>
  weekdays: string[] | null
  years: Set<number> | null
}

const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000]
const UNITS: Readonly<Record<string, number>> = { minute: MINUTE, hour: HOUR, day: DAY }
export const MONTHS = ['', 'JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC']
export const WEEKDAYS = ['', 'SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT']

/**
 * Reads a schedule as EventBridge does, or returns null. Source:
 * https://docs.aws.amazon.com/scheduler/latest/UserGuide/schedule-types.html
 */
export function readTimes(expression: string): Times | null {
  const [, kind, inside = ''] = /^\s*(rate|cron|at)\((.*)\)\s*$/.exec(expression) ?? []
  if (kind === 'rate') {
    const [, count, unit = ''] = /^\s*([1-9]\d{0,8})\s+(minute|hour|day)s?\s*$/.exec(inside) ?? []
    return count === undefined ? null : { every: Number(count) * UNITS[unit]! }
  }
  if (kind === 'at') {
    const at = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d$/.test(inside.trim()) ? Date.parse(`${inside.trim()}Z`) : NaN
    return Number.isNaN(at) ? null : { at }
  }
  const fields = inside.trim().toUpperCase().split(/\s+/)
  return kind === 'cron' && fields.length === 6 ? readCron(fields) : null
}

function readCron([minute = '', hour = '', day = '', month = '', weekday = '', year = '']: string[]): Times | null {
  const [minutes, hours, months] = [
    parseCronField(minute, 0, 59),
    parseCronField(hour, 0, 23),
    parseCronField(month, 1, 12, MONTHS),
  ]
  const years = year === '*' ? null : parseCronField(year, 1970, 2199)
  const days = day === '?' || day === '*' ? null : day.split(',')
  const weekdays = weekday === '?' || weekday === '*' ? null : weekday.split(',')
  const isDay = (part: string): boolean => part === 'L' || parseCronField(part, 1, 31) !== null
  const isWeekday = (part: string): boolean =>
    /^[1-7]?L$|^[1-7]#[1-5]$/.test(part) || parseCronField(part, 1, 7, WEEKDAYS) !== null
  // One of the two has to be a question mark.
  if (
    (day === '?') === (weekday === '?') ||
    !minutes ||
    !hours ||
    !months ||
    (year !== '*' && !years) ||
    !(days ?? []).every(isDay) ||
    !(weekdays ?? []).every(isWeekday)
  )
    return null
  return { cron: { minutes, hours, days, months, weekdays, years } }
}

/** The numbers of a field such as 5, 1-5, MON-FRI, 0/15 or a list of such; null if it is none. */
export function parseCronField(
  field: string,
  least: number,
  most: number,
  names: readonly string[] = [],
): Set<number> | null {
  const found = new Set<number>()
  for (const part of field.split(',')) {
    const [, range = '', step] = /^([^/]+)(?:\/([1-9]\d*))?$/.exec(part) ?? []
    const [from, to, more] =
      range === '*'
        ? [least, most]
        : range
            .split('-')
            .map((one) =>
              names.includes(one) && one !== '' ? names.indexOf(one) : /^\d+$/.test(one) ? Number(one) : NaN,
            )
    const last = to ?? (step === undefined ? from : most)
    if (
      more !== undefined ||
      from === undefined ||
      last === undefined ||
      !(from >= least && last <= most && from <= last)
    )
      return null
    for (let n = from; n <= last; n += Number(step ?? 1)) found.add(n)
  }
  return found
}

/** The next time after `now`, in Unix ms; null if there is none. `since`: when the schedule began. */
export function nextTime(times: Times, since: number, now: number): number | null {
  if ('at' in times) return times.at > now ? times.at : null
  if ('every' in times) return since + (Math.floor((now - since) / times.every) + 1) * times.every
  const first = Math.floor(now / DAY)
  // Some dates come once in eight years: 29 February around 2100.
  for (let day = first; day < first + 9 * 366; day++) {
    if (!isOn(times.cron, day)) continue
    for (const hour of sorted(times.cron.hours)) {
      for (const minute of sorted(times.cron.minutes)) {
        const at = day * DAY + hour * HOUR + minute * MINUTE
        if (at > now) return at
      }
    }
  }
  return null
}

const sorted = (all: ReadonlySet<number>): number[] => [...all].sort((a, b) => a - b)

function isOn({ days, months, weekdays, years }: Cron, day: number): boolean {
  const { year, month, date, length } = dateOf(day)
  if (!months.has(month) || (years && !years.has(year))) return false
  if (days && !days.some((part) => (part === 'L' ? date === length : parseCronField(part, 1, 31)!.has(date))))
    return false
  const weekday = ((day + 4) % 7) + 1
  return (
    !weekdays ||
    weekdays.some((part) => {
      const [, one, nth] = /^([1-7]?)(L|#\d)$/.exec(part) ?? []
      if (nth === undefined) return parseCronField(part, 1, 7, WEEKDAYS)!.has(weekday)
      if (one === '') return weekday === 7
      return weekday === Number(one) && (nth === 'L' ? date > length - 7 : Math.ceil(date / 7) === Number(nth.slice(1)))
    })
  )
}

/** `length`: how many days its month has. */
function dateOf(day: number): { year: number; month: number; date: number; length: number } {
  const at = new Date(day * DAY)
  const [year, month] = [at.getUTCFullYear(), at.getUTCMonth() + 1]
  return { year, month, date: at.getUTCDate(), length: new Date(Date.UTC(year, month, 0)).getUTCDate() }
}
