import type { LabEvent } from '../../contract/events.ts'
import type { CheckResult } from '../../contract/grade.ts'

type Outcome = Pick<CheckResult, 'outcome' | 'message'>

/**
 * [G84] Corrects the outcome of a check that has ended without testing what it claims to. `log`: that of its lab, which
 * it has opened, so that its outcome may depend on the services.
 */
export function decideOutcome({ outcome, message }: Outcome, log: readonly LabEvent[], isGraded: boolean): Outcome {
  if (outcome === 'skipped' && isGraded)
    return { outcome: 'failed', message: `The check stopped before it could pass${message && `: ${message}`}` }
  const missing = outcome === 'passed' ? findMissingFunction(log) : undefined
  return missing === undefined ? { outcome, message } : { outcome: 'error', message: `call_error: ${missing}` }
}

/** [G87] The result of a check whose assertions have held, although the lab could not finish one of them. */
export const leaveUndecided = (reason: string): Outcome & Pick<CheckResult, 'hint'> => ({
  outcome: 'undecided',
  message: `The lab could not tell whether this check passes: ${reason}.`,
  hint: '',
})

/**
 * A process reports a name that it cannot resolve yet, but another process may have it, or it may be imported later. A
 * fault with `times=0` only lists calls, so it may name functions that a solution does not use.
 */
function findMissingFunction(log: readonly LabEvent[]): string | undefined {
  const reports = log.flatMap((event) =>
    event.kind === 'problem' && event.code === 'fallible-call' ? event.message : [],
  )
  if (reports.length === 0) return undefined
  const reached = new Set(log.flatMap((event) => (event.kind === 'process.fallible' ? event.call : [])))
  const unreached = log
    .flatMap((event) => (event.kind === 'fault.arm' ? event.spec : []))
    .flatMap((spec) => (spec.type === 'call_error' && spec.times !== 0 ? (spec.calls ?? []) : []))
    .filter((name) => !reached.has(name))
  return reports.find((report) => unreached.some((name) => report.includes(` ${name}: `)))
}
