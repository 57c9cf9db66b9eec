/** Formats Unix time, in ms. A `Date` that is given its time reads no clock (SPEC T1). */

/** Sat, 31 Jan 2026 12:00:00 GMT, as in headers of HTTP. */
export const httpDate = (ms: number): string => new Date(ms).toUTCString()

/** 2026-01-31T12:00:00.000Z, always with thousandths. */
export const isoMillisecond = (ms: number): string => new Date(ms).toISOString()

/** 2026-01-31T12:00:00Z, to the second. */
export const isoSecond = (ms: number): string => isoMillisecond(ms).replace(/\.\d+Z$/, 'Z')

/** 2026-01-31T12:00:00.25Z, without a fraction where there is none. */
export const isoTime = (ms: number): string => isoMillisecond(ms).replace(/\.?0*Z$/, 'Z')

/** 31/Jan/2026:12:00:00 +0000, as web servers write it into their logs. */
export function logTime(ms: number): string {
  const [, day, month, year, time] = httpDate(ms).split(' ')
  return `${day}/${month}/${year}:${time} +0000`
}
