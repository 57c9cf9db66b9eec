import { encodeUtf8 } from '../../../../payload.ts'
import { sortableNumber } from './number.ts'
import type { Value } from './value.ts'

/** A value that a key can have. */
export type Scalar = Extract<Value, { value: string }>

export const isScalar = (value: Value): value is Scalar =>
  value.type === 'S' || value.type === 'N' || value.type === 'B'

/** A text of one character a byte that sorts as DynamoDB sorts the value: by its bytes, or as a number. */
export function toSortableString({ type, value }: Scalar): string {
  if (type === 'N') return sortableNumber(value)
  if (type === 'B') return atob(value)
  return /[^\x00-\x7f]/.test(value)
    ? Array.from(encodeUtf8(value), (byte) => String.fromCharCode(byte)).join('')
    : value
}

/** Below 0, 0 or above 0; null for values that have no order. */
export function compareValues(a: Value, b: Value): number | null {
  if (a.type !== b.type || !isScalar(a) || !isScalar(b)) return null
  const [left, right] = [toSortableString(a), toSortableString(b)]
  return left < right ? -1 : left > right ? 1 : 0
}

export function equal(a: Value, b: Value): boolean {
  if (a.type !== b.type) return false
  switch (a.type) {
    case 'SS':
    case 'NS':
    case 'BS': {
      const members = new Set((b as typeof a).value)
      return a.value.length === members.size && a.value.every((member) => members.has(member))
    }
    case 'L': {
      const others = (b as typeof a).value
      return a.value.length === others.length && a.value.every((one, index) => equal(one, others[index]!))
    }
    case 'M': {
      const others = (b as typeof a).value
      return (
        a.value.size === others.size &&
        [...a.value].every(([name, one]) => others.has(name) && equal(one, others.get(name)!))
      )
    }
    default:
      return a.value === b.value
  }
}

/** Whether a text or binary content has this part, or a set or list this member. */
export function contains(whole: Value, part: Value): boolean {
  if (whole.type === 'L') return whole.value.some((one) => equal(one, part))
  if (!isScalar(part)) return false
  if (whole.type === 'SS' || whole.type === 'NS' || whole.type === 'BS')
    return whole.type === `${part.type}S` && whole.value.includes(part.value)
  return (
    isScalar(whole) &&
    whole.type === part.type &&
    whole.type !== 'N' &&
    toSortableString(whole).includes(toSortableString(part))
  )
}

export const beginsWith = (whole: Value, start: Value): boolean =>
  isScalar(whole) &&
  isScalar(start) &&
  whole.type === start.type &&
  whole.type !== 'N' &&
  toSortableString(whole).startsWith(toSortableString(start))
