import type { LabEvent } from '../../contract/events.ts'
import type { Finding, Scenario } from '../../contract/swarm.ts'
import { SECOND } from '../../lib/time.ts'
import type { Step } from '../generate/steps.ts'
import { writeBugCheck } from '../generate/try-check.ts'
import { extractSentRequests } from '../scenario/sent-requests.ts'
import { listSetUpSteps, nameCheck, toPlainSend } from './trial-check.ts'

/**
 * [E46] Writes a check for an invariant that a crash has broken. It kills the service at every point of the last
 * request, because the time of the one crash would miss the gap after the least change to the code. `seq`: the crash.
 */
export function crashCheck(
  { rule, cause, request: probed }: Finding,
  log: readonly LabEvent[],
  seq: number,
  scenario: Scenario,
): Finding['check'] {
  const probe = rule === 'invariant' && scenario.invariants[Number(probed?.split('-')[1]) - 1]
  const sent = extractSentRequests(log).filter((one) => one.seq < seq && one.id.startsWith('request-'))
  const last = sent.findLast(({ request }) => request.method !== 'GET') ?? sent.at(-1)
  // A workload's requests have values from earlier responses, which a fresh lab would not know.
  if (!probe || !last || scenario.workload) return undefined
  const { process } = log[seq]!
  const service = log.flatMap((one) => (one.kind === 'process.start' && one.process === process ? one.service : []))[0]!
  const when = `“${probe.name}” does not hold after ${service} was killed`
  const sweep: Step = {
    type: 'crash-points',
    service,
    during: [
      { ...toPlainSend(last.request), usually: [{ kind: 'served', when: 'even without a crash' }] },
      { type: 'sleep', time: SECOND / 5 },
    ],
    after: [{ type: 'sleep', time: scenario.recovery }, toPlainSend(probe.request, [{ kind: 'probe', probe, when }])],
  }
  const title = `Wherever ${service} crashes: ${probe.name}`
  return writeBugCheck({ name: nameCheck(cause), title, steps: [...listSetUpSteps(scenario), sweep] })
}
