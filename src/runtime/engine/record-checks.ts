import type { CheckRequest, Verdict } from '../../contract/grade.ts'
import type { PlainRequest } from '../../contract/swarm.ts'
import { dedupeRequests } from '../../checks/scenario/scenario.ts'
import { runChecks, type CheckDeps } from '../../checks/grade/run-checks.ts'

/** Runs a project's checks and collects the different requests that they send: the traffic that its author expects. */
export async function recordChecks(
  request: CheckRequest,
  deps: CheckDeps,
): Promise<{ verdict: Verdict; requests: PlainRequest[] }> {
  const sent: PlainRequest[] = []
  const createWorld: CheckDeps['createWorld'] = (run, onEvents) =>
    deps.createWorld(run, (event) => {
      if (event.kind === 'command' && event.command.type === 'http') {
        const { id: _id, from: _from, ...plain } = event.command.request
        sent.push(plain)
      }
      onEvents(event)
    })
  const verdict = await runChecks(request, { ...deps, createWorld }, { result: () => {}, log: () => {} })
  return { verdict, requests: dedupeRequests(sent) }
}
