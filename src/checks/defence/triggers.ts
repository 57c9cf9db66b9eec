import type { FaultSpec } from '../../contract/faults.ts'
import type { Lab } from '../../contract/lab.ts'
import type { Action } from '../../contract/review.ts'
import { canTakeEffect } from '../../course/review/offered-faults.ts'
import type { Mistake } from './changes.ts'
import type { OfferList } from './offers.ts'

type Trigger = NonNullable<Mistake['cause']>['triggers'][number]

/** What each dependency is made to do. */
const FAULTS: FaultSpec[] = [
  { type: 'http_abort', httpStatus: 503 },
  { type: 'down' },
  { type: 'timeout', timeout: 0, direction: 'downstream' },
]
const SILENCES = ['timeout', 'latency', 'http_delay', 'limit_data']
const OUTAGES = ['down', 'reset_peer', 'partition']
const FAULT_TYPES: Partial<Record<Trigger, string[]>> = {
  slow: SILENCES,
  'lost-response': SILENCES,
  outage: OUTAGES,
  errors: ['http_abort'],
  redelivery: ['redelivery', 'lost_ack', 'rebalance'],
  'broker-outage': OUTAGES,
  'database-outage': OUTAGES,
}
const MAX = { dependencies: 4, before: 2 }
const WAIT: Action = { do: 'wait', seconds: 5 }

/** Whether a fault is what is likeliest to expose it. */
export const needsFault = ({ cause }: Mistake): boolean => cause !== undefined && cause.triggers[0]! in FAULT_TYPES

/** Whether a move can be such a trigger. */
export function isTrigger(action: Action, trigger: Trigger): boolean {
  if (trigger === 'crash') return action.do === 'restart'
  if (action.do === 'inject') return FAULT_TYPES[trigger]?.includes(action.fault.spec.type) ?? false
  if (action.do !== 'send') return false
  return trigger === 'crowd' ? (action.request.times ?? 1) > 1 : trigger === 'resend' || trigger === 'refusal'
}

/**
 * [DF9] Returns short scripts in which one dependency fails in one way, during the request that involves the most
 * services. `steps`: a good day, with the services that were called during each.
 */
export function scriptsOfTriggers(
  steps: readonly { action: Action; callees: string[] }[],
  offers: OfferList,
  lab: Lab,
): Action[][] {
  const sends = steps.filter(({ action }) => action.do === 'send')
  const [busiest] = sends.toSorted((a, b) => b.callees.length - a.callees.length)
  if (!busiest) return []
  const before = sends
    .slice(0, sends.indexOf(busiest))
    .map(({ action }) => action)
    .filter((action) => action.do === 'send' && action.request.method !== 'GET')
    .slice(0, MAX.before)
  const dependencies = [...new Set(steps.flatMap(({ callees }) => callees))].slice(0, MAX.dependencies)
  return dependencies
    .flatMap((to) => FAULTS.flatMap((spec) => offers.fault({ spec, scope: { to } }) ?? []))
    .filter((fault) => canTakeEffect(fault, lab))
    .map((fault) => [
      ...before,
      { do: 'inject', fault },
      busiest.action,
      WAIT,
      WAIT,
      { do: 'clear', fault: fault.name },
      WAIT,
    ])
}
