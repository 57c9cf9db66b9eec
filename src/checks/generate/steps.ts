import type { Yield } from '../../contract/workload.ts'
import type { Ns } from '../../lib/time.ts'
import type { Act, ActOfType } from './acts.ts'
import type { LabClaim } from './lab-claims.ts'
import type { ResponseClaim } from './response-claims.ts'

/** A request of a check, with what became of it when it was recorded. */
export interface Send extends ActOfType<'http'> {
  claims: ResponseClaim[]
  /** What holds besides if nothing provokes the bug. */
  usually?: ResponseClaim[]
  /** The values that it has from earlier requests, if that is known. Otherwise they are recognised. */
  uses?: { seq: number; yields: Yield[] }[]
  /** A fault may rightly make it fail. The check then ends, if it needs a value from the response. */
  mayFail?: boolean
  /** Its copies are sent one after the other. */
  isInTurn?: boolean
}

/** One thing that a check does. */
export type Step =
  | Send
  | Exclude<Act, { type: 'http' }>
  | { type: 'sleep'; time: Ns }
  | { type: 'ready'; process: string }
  /** Claims about the lab count from here. */
  | { type: 'start' }
  | { type: 'claim'; claim: LabClaim }
  /** Kills a service at every point of `during`, and takes the steps `after` each time. */
  | { type: 'crash-points'; service: string; during: Step[]; after: Step[] }
  | { type: 'python'; line: string }

/** Puts the pauses between acts, in multiples of `unit`. With `until`, time passes to that moment at the end. */
export function withPauses(acts: readonly (Step & { at: Ns })[], unit: Ns, until = 0): Step[] {
  let now = acts[0]?.at ?? 0
  const pauseTo = (at: Ns): Step[] => {
    const time = Math.round((at - now) / unit) * unit
    now = Math.max(now, at)
    return time > 0 ? [{ type: 'sleep', time }] : []
  }
  const steps = acts.flatMap((act) => {
    const pause = pauseTo(act.at)
    if (act.type === 'http') now = Math.max(now, ...act.outcomes.map(({ elapsed }) => act.at + elapsed))
    return [...pause, act]
  })
  return [...steps, ...pauseTo(until)]
}

/**
 * The steps of a check's control: without its faults, and with concurrent requests in turn. If the bug needs neither,
 * the claims that it breaks are left out instead.
 */
export function listControlSteps(steps: readonly Step[]): Step[] {
  const isFault = ({ type }: Step): boolean => ['arm', 'crash', 'restart', 'crash-points'].includes(type)
  const isProvoked = steps.some((step) => isFault(step) || (step.type === 'http' && step.times > 1))
  const calm = (step: Step): Step[] => {
    if (step.type === 'crash-points') return [...step.during, ...step.after].flatMap(calm)
    if (step.type !== 'http')
      return isFault(step) || (!isProvoked && ['start', 'claim'].includes(step.type)) ? [] : [step]
    const kept = step.claims.filter(({ kind }) => isProvoked && kind !== 'promises')
    return [{ ...step, isInTurn: true, mayFail: false, claims: [...(step.usually ?? []), ...kept] }]
  }
  return steps.flatMap(calm)
}
