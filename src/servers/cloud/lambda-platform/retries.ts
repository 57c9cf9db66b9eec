import { SECOND, type Ns } from '../../../lib/time.ts'
import type { FunctionSettings } from '../../../contract/functions.ts'

const MINUTE = 60 * SECOND

/**
 * An event that nobody waits for. `failures`: how often the function failed on it; `throttles`: how often in a row it
 * found no environment.
 */
export interface RetryState {
  queued: Ns
  failures: number
  throttles: number
}

/** Why an event is given up, in the words of invocation records. */
export type Condition = 'RetriesExhausted' | 'EventAgeExceeded' | 'ZeroReservedConcurrency'
export type RetryDecision = { at: Ns } | { drop: Condition; at: Ns }

type Asynchronous = FunctionSettings['asynchronous']

/**
 * What becomes of an event after a try. An error of the function has two retries, after 1 and 2 minutes. Without a free
 * environment it is tried until it is too old, after waits that double from 1 s to 5 minutes. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html
 */
export function nextTry({ queued, failures, throttles }: RetryState, settings: Asynchronous, now: Ns): RetryDecision {
  if (throttles === 0 && failures > (settings?.retries ?? 2)) return { drop: 'RetriesExhausted', at: now }
  const wait = throttles === 0 ? failures * MINUTE : Math.min(2 ** (throttles - 1) * SECOND, 5 * MINUTE)
  const end = computeEventExpiry(queued, settings)
  return now + wait < end ? { at: now + wait } : { drop: 'EventAgeExceeded', at: Math.max(end, now) }
}

/** When an event is too old: after 6 hours, or what the settings say. */
export const computeEventExpiry = (queued: Ns, settings: Asynchronous): Ns =>
  queued + (settings?.maxAgeS ?? 6 * 3600) * SECOND
