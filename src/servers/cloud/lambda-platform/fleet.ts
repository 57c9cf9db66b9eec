import { LIMITS } from '../../../contract/limits.ts'
import type { Ns } from '../../../lib/time.ts'
import { takeToken, type Bucket } from './token-bucket.ts'

/** The environments of a function, as far as their number matters. Plain data. */
export interface Fleet {
  /** How many there are, whatever they do. */
  size: number
  /** The numbers of those that wait for a request, the last used at the end. */
  idle: number[]
  /** The same, of the provisioned concurrency. They are used first. */
  provisioned: number[]
  /** Numbers below the highest that are free again. */
  free: number[]
  highest: number
  growth: Bucket
}

export const emptyFleet = (now: Ns): Fleet => ({
  size: 0,
  idle: [],
  provisioned: [],
  free: [],
  highest: 0,
  growth: { left: GROWTH.most, at: now },
})

/**
 * What limits the environments of a function: its own reservation, what others leave of the account's, and what the lab
 * can run.
 */
export interface Limits {
  reserved?: number
  unreserved: number
  lab: number
}

/**
 * Each function grows by 1,000 environments in 10 s. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/scaling-behavior.html
 */
const GROWTH = { most: 1000, perSecond: 100 }

/**
 * Why a request found no environment. `code`: what AWS calls it; `why`: the same in words. `isOfLab`: AWS itself would
 * start one.
 */
export interface Throttled {
  code: string
  why: string
  isOfLab?: true
}

const RESERVED = 'ReservedFunctionConcurrentInvocationLimitExceeded'
const ACCOUNT = 'ConcurrentInvocationLimitExceeded'

/** A request for which the lab cannot start another environment. */
export const FULL: Throttled = {
  code: ACCOUNT,
  isOfLab: true,
  why: `all functions together have ${LIMITS.allEnvironments} environments, and a lab runs no more with programs`,
}

/** The environment for one more request: one that waits, or a new one. */
export function findPlace(fleet: Fleet, limits: Limits, now: Ns): { warm: number } | { cold: number } | Throttled {
  if (limits.reserved === 0) return { code: RESERVED, why: 'its reserved concurrency is 0' }
  // Idle environments do not count: there may be more of them than the limits now allow.
  const full = fullAt(fleet.size - fleet.idle.length - fleet.provisioned.length, limits)
  if (full) return full
  const warm = fleet.provisioned.pop() ?? fleet.idle.pop()
  if (warm !== undefined) return { warm }
  if (!takeToken(fleet.growth, GROWTH, now))
    return { code: ACCOUNT, why: `a function starts at most ${GROWTH.most} environments in 10 s` }
  return { cold: add(fleet) }
}

function fullAt(working: number, { reserved, unreserved, lab }: Limits): Throttled | null {
  const busy = (most: number): string =>
    most === 1 ? 'its only environment is busy' : `all ${most} environments are busy`
  if (reserved !== undefined && working >= reserved)
    return { code: RESERVED, why: `${busy(reserved)}, and it has no more reserved concurrency` }
  if (working >= lab) return { code: ACCOUNT, isOfLab: true, why: `${busy(lab)}, and a lab runs no more with programs` }
  if (reserved === undefined && working >= unreserved)
    return { code: ACCOUNT, why: `${busy(unreserved)}, and the account has no more concurrency` }
  return null
}

/** Adds an environment, and returns its number. */
export function add(fleet: Fleet): number {
  fleet.size++
  return fleet.free.pop() ?? ++fleet.highest
}

/** An environment waits for its next request. */
export function release(fleet: Fleet, number: number, isProvisioned: boolean): void {
  ;(isProvisioned ? fleet.provisioned : fleet.idle).push(number)
}

/** An environment has ended. */
export function remove(fleet: Fleet, number: number): void {
  fleet.size--
  fleet.free.push(number)
  fleet.idle = fleet.idle.filter((one) => one !== number)
  fleet.provisioned = fleet.provisioned.filter((one) => one !== number)
}
