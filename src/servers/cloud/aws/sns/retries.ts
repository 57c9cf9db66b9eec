import { isRecord } from '../../../../lib/is-record.ts'
import { explainOnce } from '../../../explain-once.ts'
import type { OperationContext } from '../service.ts'
import { invalid } from './topic.ts'
import type { Subscription, Topic } from './types.ts'

/**
 * When a topic repeats a delivery. Times are in seconds. Source:
 * https://docs.aws.amazon.com/sns/latest/dg/sns-message-delivery-retries.html
 */
const HTTP_DEFAULTS = {
  minDelayTarget: 20,
  maxDelayTarget: 20,
  numRetries: 3,
  numNoDelayRetries: 0,
  numMinDelayRetries: 0,
  numMaxDelayRetries: 0,
  backoffFunction: 'linear',
}
type RetryPolicy = typeof HTTP_DEFAULTS

/** A function is tried quickly at first, and then every 20 s for 23 days. */
const FUNCTION = { first: [0, 0, 1, 1, 1, 2, 4, 8, 16], later: 20, attempts: 100_015 }

/** The pause at a point between 0 and 1 of the backoff phase. AWS publishes a graph of these curves, but no formulas. */
const CURVES: Readonly<Record<string, (least: number, most: number, point: number) => number>> = {
  linear: (least, most, point) => least + (most - least) * point,
  arithmetic: (least, most, point) => least + (most - least) * point ** 2,
  geometric: (least, most, point) => least * (most / least) ** point,
  exponential: (least, most, point) => least * (most / least) ** point,
}

const recordOf = (value: unknown): Record<string, unknown> => (isRecord(value) ? value : {})
const parsed = (text: string | undefined): Record<string, unknown> => recordOf(JSON.parse(text || '{}'))
const withDefaults = (given: unknown): RetryPolicy => ({
  ...HTTP_DEFAULTS,
  ...Object.fromEntries(Object.entries(recordOf(given)).filter(([, value]) => value !== null)),
})

/** The pause after a failed attempt, which counts from 1; undefined if it was the last. */
export function computeRetryDelay(
  attempt: number,
  topic: Topic,
  { protocol, attributes }: Subscription,
): number | undefined {
  if (protocol === 'lambda')
    return attempt < FUNCTION.attempts ? (FUNCTION.first[attempt - 1] ?? FUNCTION.later) : undefined
  const shared = recordOf(parsed(topic.attributes['DeliveryPolicy'])['http'])
  const own = shared['disableSubscriptionOverrides'] ? null : parsed(attributes['DeliveryPolicy'])['healthyRetryPolicy']
  const policy = withDefaults(own ?? shared['defaultHealthyRetryPolicy'])
  if (attempt > policy.numRetries) return undefined
  if (attempt <= policy.numNoDelayRetries) return 0
  const before = policy.numNoDelayRetries + policy.numMinDelayRetries
  const steps = policy.numRetries - policy.numMaxDelayRetries - before
  if (attempt > before + steps) return policy.maxDelayTarget
  const point = Math.max(0, attempt - before - 1) / Math.max(1, steps - 1)
  return CURVES[policy.backoffFunction.toLowerCase()]!(policy.minDelayTarget, policy.maxDelayTarget, point)
}

/** Throws if the DeliveryPolicy of a topic or a subscription is invalid, and reports the parts that a lab ignores. */
export function checkDeliveryPolicy({ io, state }: OperationContext, text: string | undefined): void {
  let given: Record<string, unknown>
  try {
    given = parsed(text)
  } catch {
    throw invalid('DeliveryPolicy: failed to parse JSON.')
  }
  const parts = { ...given, ...recordOf(given['http']) }
  for (const name of ['healthyRetryPolicy', 'defaultHealthyRetryPolicy']) {
    const problem = problemIn(withDefaults(parts[name]))
    if (problem !== null) throw invalid(`DeliveryPolicy: ${problem}`)
  }
  for (const name of ['throttlePolicy', 'defaultThrottlePolicy', 'requestPolicy', 'defaultRequestPolicy'])
    if (parts[name])
      explainOnce(io, state, 'aws', `${name} in a DeliveryPolicy has no effect in a lab. Only the retries do.`)
}

function problemIn({ backoffFunction, ...numbers }: RetryPolicy): string | null {
  const wrong = Object.entries(numbers).find(([, value]) => !Number.isInteger(value) || value < 0)
  if (wrong) return `${wrong[0]} must be a whole number`
  if (numbers.numRetries > 100) return 'numRetries must be less than or equal to 100'
  if (numbers.minDelayTarget < 1 || numbers.minDelayTarget > numbers.maxDelayTarget || numbers.maxDelayTarget > 3600)
    return 'minDelayTarget and maxDelayTarget must be between 1 and 3600, in this order'
  if (numbers.numNoDelayRetries + numbers.numMinDelayRetries + numbers.numMaxDelayRetries > numbers.numRetries)
    return 'numRetries must be greater than or equal to the retries of all phases'
  return typeof backoffFunction === 'string' && Object.hasOwn(CURVES, backoffFunction.toLowerCase())
    ? null
    : `backoffFunction must be one of ${Object.keys(CURVES).join(', ')}`
}
