import type { CheckRequest, CheckResult, Verdict } from '../contract/grade.ts'
import type { CheckListener, SandboxRuntime } from '../contract/runtime.ts'
import type { OutsideWorld } from '../contract/outside-world.ts'
import { failingServiceLog } from './service-log.ts'

/** The checks' verdict, and the last output of failing services (by check and seed). */
export interface VerdictWithLogs {
  verdict: Verdict
  logs: ReadonlyMap<string, string>
}

export type RunChecks = (
  runtime: SandboxRuntime,
  request: CheckRequest,
  world: OutsideWorld | null,
) => Promise<VerdictWithLogs>

export const logKey = ({ id, seed }: CheckResult): string => `${id} ${seed}`

/** Keeps only the part of a failed check's log that may be shown, because a log of ten virtual minutes is large. */
export const runChecks: RunChecks = async (runtime, request, world) => {
  const logs = new Map<string, string>()
  let last: CheckResult | null = null
  const listener: CheckListener = {
    result: (result) => {
      last = result
    },
    log: (_id, _seed, events) => {
      if (last) logs.set(logKey(last), failingServiceLog(last, events))
    },
  }
  return { verdict: await runtime.check(request, listener, world ?? undefined), logs }
}
