import { MS } from '../../../lib/time.ts'
import { isoSecond } from '../../../lib/calendar.ts'
import type { BrokerIo } from '../../message-broker.ts'

/** A wall-clock time to the nanosecond: milliseconds since 1970, and nanoseconds within that millisecond. */
export interface Stamp {
  ms: number
  ns: number
}

export const currentStamp = (io: BrokerIo): Stamp => ({ ms: io.wall, ns: Math.floor(io.now % MS) })

/** Formats a time as Go does (RFC 3339), without trailing zeros in the fraction. */
export function rfc3339({ ms, ns }: Stamp): string {
  const fraction = `${String(ms % 1000).padStart(3, '0')}${String(ns).padStart(6, '0')}`.replace(/0+$/, '')
  return fraction === '' ? isoSecond(ms) : isoSecond(ms).replace('Z', `.${fraction}Z`)
}

/** Nanoseconds since 1970 as digits, because they exceed the range of exact numbers. */
export const nanosText = ({ ms, ns }: Stamp): string => `${ms}${String(ns).padStart(6, '0')}`

/** Parses a client's time to milliseconds with a fraction; null if it is invalid. */
export function parseTime(text: string): number | null {
  // A time without a zone would be read in this machine's time zone.
  const ms = /(Z|[-+]\d{2}:\d{2})$/.test(text) ? Date.parse(text) : NaN
  return Number.isNaN(ms) ? null : ms
}
