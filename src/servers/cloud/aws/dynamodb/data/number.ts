import { invalid } from '../error.ts'

/** ±0.DIGITS × 10^point. Zero has no digits. */
interface Decimal {
  negative: boolean
  digits: string
  point: number
}

const FORM = /^([+-]?)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d+))?$/

function parse(text: string): Decimal {
  const [, sign, whole = '', fraction = '', exponent = '0'] = FORM.exec(text) ?? []
  if (whole + fraction === '') throw invalid(`The parameter cannot be converted to a numeric value: ${text}`)
  const significant = (whole + fraction).replace(/^0+/, '')
  // A pattern for the zeros at the end would begin anew at each zero of a long text.
  let end = significant.length
  while (significant[end - 1] === '0') end--
  const digits = significant.slice(0, end)
  if (digits === '') return { negative: false, digits, point: 0 }
  return { negative: sign === '-', digits, point: significant.length - fraction.length + Number(exponent) }
}

function plain({ negative, digits, point }: Decimal): string {
  const sign = negative ? '-' : ''
  if (digits === '') return '0'
  if (point <= 0) return `${sign}0.${'0'.repeat(-point)}${digits}`
  return digits.length <= point
    ? sign + digits.padEnd(point, '0')
    : `${sign}${digits.slice(0, point)}.${digits.slice(point)}`
}

/**
 * A number as DynamoDB keeps it: without an exponent, leading or trailing zeros. Throws for one beyond 38 digits or its
 * range.
 */
export function normalizeNumber(text: string): string {
  const number = parse(text)
  if (number.digits !== '' && number.point > 126)
    throw invalid('Number overflow. Attempting to store a number with magnitude larger than supported range')
  if (number.digits !== '' && number.point < -129)
    throw invalid('Number underflow. Attempting to store a number with magnitude smaller than supported range')
  if (number.digits.length > 38) throw invalid('Attempting to store more than 38 significant digits in a Number')
  return plain(number)
}

/** The sum of two normal numbers, exactly. */
export function add(a: string, b: string): string {
  const places = Math.max(...[a, b].map((number) => number.split('.')[1]?.length ?? 0))
  const [left, right] = [a, b].map((number) => {
    const [whole, fraction = ''] = number.split('.')
    return BigInt(whole + fraction.padEnd(places, '0'))
  })
  return normalizeNumber(`${left! + right!}e-${places}`)
}

export const negateNumber = (number: string): string =>
  number === '0' ? number : number.startsWith('-') ? number.slice(1) : `-${number}`

/** A text that sorts as the normal number does. */
export function sortableNumber(text: string): string {
  const { negative, digits, point } = parse(text)
  if (digits === '') return '1'
  if (!negative) return `2${String(point + 500)}${digits}`
  // The greater its digits, the smaller a negative number.
  return `0${String(500 - point)}${[...digits].map((digit) => 9 - Number(digit)).join('')}~`
}

/**
 * How many bytes the normal number takes of an item. Digits before and after the point are rounded up to pairs apart
 * from each other.
 */
export function numberBytes(text: string): number {
  const { negative, digits, point } = parse(text)
  const whole = Math.min(Math.max(point, 0), digits.length)
  return 1 + Math.ceil(whole / 2) + Math.ceil((digits.length - whole) / 2) + (negative ? 1 : 0)
}
