/** A time as a person or a platform has written it. */
export interface WrittenTime {
  /** The clock's reading, as if it were UTC, in ms since 1970. */
  clock: number
  /** The time zone's offset from UTC in ms; undefined if the text has none. */
  offset?: number
}

/** Which comes first in a date such as 01/02/2026. */
export type DateOrder = 'day' | 'month'

const MINUTE = 60_000
const YEAR = 365 * 24 * 60 * MINUTE
const LANGUAGES = ['en', 'de', 'fr', 'es', 'it', 'pt', 'nl', 'sv', 'da', 'nb', 'fi', 'pl', 'cs', 'tr', 'ru', 'uk']

let months: Map<string, number> | undefined

/**
 * The names of the months, alone and as they are inflected in a date. Short names only in English: "mar" is also a
 * Tuesday.
 */
function monthNamed(word: string): number | undefined {
  const formats: Intl.DateTimeFormatOptions[] = [{ month: 'long' }, { month: 'long', day: 'numeric' }]
  months ??= new Map(
    [
      ...LANGUAGES.flatMap((language) => formats.map((format) => [language, format] as const)),
      ['en', { month: 'short' }] as const,
    ].flatMap(([language, format]) => {
      const formatter = new Intl.DateTimeFormat(language, { ...format, timeZone: 'UTC' })
      const nameOf = (month: number): string =>
        formatter.formatToParts(Date.UTC(2026, month, 1)).find(({ type }) => type === 'month')!.value
      return Array.from({ length: 12 }, (_, month): [string, number] => [nameOf(month).toLowerCase(), month + 1])
    }),
  )
  return months.get(word === 'sept' ? 'sep' : word)
}

const TIME =
  /(?<![\d:+-])(\d\d?):(\d\d)(?::(\d\d)(?:[.,]\d+)?)?(?:\s*([ap])\.?\s?m\b\.?)?(?:\s*(?:(z|utc|gmt)\b)?(?:([+-])(\d\d?):?(\d\d)?)?)?/
const NUMERIC = /(?<!\d)(\d\d?)([./-])(\d\d?)\2(\d{4})(?!\d)/

/**
 * Reads a date with a time of day: ISO 8601, Moodle's "Thursday, 24 December 2026, 11:59 PM" in many languages,
 * 24.12.2026 23:59, and 12/24/2026 11:59 PM. Returns null for anything else, and if the order of day and month is in
 * doubt.
 * A date without a year is the one nearest to `near`.
 */
export function readTime(written: string, order?: DateOrder, near?: number): WrittenTime | null {
  const text = written
    .normalize('NFKC')
    .toLowerCase()
    .replace(/(?<=\d)t(?=\d)/, ' ')
  const time = TIME.exec(text)
  if (!time) return null
  const [whole, hours, minutes, seconds = '0', half, utc, sign, zoneHours, zoneMinutes = '0'] = time
  // Abbreviations such as CST stand for several zones.
  if (/^\s*[a-z]{1,4}t\b/.test(text.slice(time.index + whole.length))) return null
  const date = dateIn(text.replace(whole, ' '), order, near)
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === 'p' ? 12 : 0)
  if (!date || Number(hours) > (half === undefined ? 24 : 12) || Number(minutes) > 59 || Number(seconds) > 59)
    return null
  const [year, month, day] = date
  const midnight = new Date(Date.UTC(year, month - 1, day))
  if (midnight.getUTCMonth() !== month - 1 || midnight.getUTCDate() !== day) return null
  const clock = midnight.getTime() + (hour * 60 + Number(minutes)) * MINUTE + Number(seconds) * 1000
  if (sign === undefined) return utc === undefined ? { clock } : { clock, offset: 0 }
  return { clock, offset: (sign === '-' ? -1 : 1) * (Number(zoneHours) * 60 + Number(zoneMinutes)) * MINUTE }
}

function dateIn(
  text: string,
  order: DateOrder | undefined,
  near: number | undefined,
): [year: number, month: number, day: number] | null {
  const yearFirst = /(?<!\d)(\d{4})[-/.年] ?(\d\d?)[-/.月] ?(\d\d?)(?!\d)/.exec(text)
  if (yearFirst) return [Number(yearFirst[1]), Number(yearFirst[2]), Number(yearFirst[3])]
  const numeric = NUMERIC.exec(text)
  if (numeric) {
    const [first, second, year] = [numeric[1], numeric[3], numeric[4]].map(Number) as [number, number, number]
    const known = detectDateOrder([text]) ?? order ?? (first === second ? 'day' : undefined)
    return known === undefined ? null : known === 'day' ? [year, second, first] : [year, first, second]
  }
  const [year, day] = [/(?<!\d)\d{4}(?!\d)/, /(?<!\d)\d\d?(?!\d)/].map((pattern) => pattern.exec(text)?.[0])
  const month = (text.match(/\p{L}+/gu) ?? []).map(monthNamed).findLast((one) => one !== undefined)
  if (day === undefined || month === undefined) return null
  if (year !== undefined) return [Number(year), month, Number(day)]
  // Canvas leaves out the current year. Of all such dates, one lies within half a year of `near`.
  if (near === undefined) return null
  const nearYear = new Date(near).getUTCFullYear()
  return [nearYear - Math.round((Date.UTC(nearYear, month - 1, Number(day)) - near) / YEAR), month, Number(day)]
}

/** The order of day and month in a column of dates, if some date shows it and none contradicts. */
export function detectDateOrder(texts: readonly string[]): DateOrder | undefined {
  const orders = new Set(
    texts.flatMap((text): DateOrder[] => {
      const [, first, separator, second] = NUMERIC.exec(text) ?? []
      return Number(first) > 12 || separator === '.' ? ['day'] : Number(second) > 12 ? ['month'] : []
    }),
  )
  return orders.size === 1 ? [...orders][0] : undefined
}

/** 2026-12-24 23:59 +01:00 */
export function timeText(at: number, offset = 0): string {
  const zone =
    offset === 0 ? 'UTC' : `${offset < 0 ? '-' : '+'}${new Date(Math.abs(offset)).toISOString().slice(11, 16)}`
  return `${new Date(at + offset).toISOString().slice(0, 16).replace('T', ' ')} ${zone}`
}
