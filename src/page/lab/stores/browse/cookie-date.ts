const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']

/**
 * Parses the date of `Expires` to ms since 1970; null if it is invalid (RFC 6265, 5.1.1). Date.parse would accept `0`,
 * and read a date without a zone in local time.
 */
export function parseCookieDate(text: string): number | null {
  const tokens = text.toLowerCase().split(/[^a-z\d:]+/)
  const take = (pattern: RegExp): string => {
    const index = tokens.findIndex((token) => pattern.test(token))
    return index < 0 ? '' : tokens.splice(index, 1)[0]!
  }
  const [hour = NaN, minute = NaN, second = NaN] = take(/^\d\d?:\d\d?:\d\d?(?!\d)/)
    .split(':')
    .map(leadingNumber)
  const day = leadingNumber(take(/^\d\d?(?!\d)/))
  const written = leadingNumber(take(/^\d{2,4}(?!\d)/))
  const year = written < 70 ? written + 2000 : written < 100 ? written + 1900 : written
  const [month] = tokens.map((token) => MONTHS.indexOf(token.slice(0, 3))).filter((index) => index >= 0)
  if (month === undefined || !(year >= 1601 && hour < 24 && minute < 60 && second < 60)) return null
  const ms = Date.UTC(year, month, day, hour, minute, second)
  return new Date(ms).getUTCDate() === day ? ms : null
}

const leadingNumber = (token: string): number => Number.parseInt(token, 10)
