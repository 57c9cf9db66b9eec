import type { PlainRequest } from '../../../../contract/swarm.ts'
import type { LabEvent, TimedCommand } from '../../../shared/stores/contract.ts'

/** A request of the learner's, with the status of its response if that is known. */
export interface SentRequest extends PlainRequest {
  status?: number | undefined
}

/** The ids that a swarm gives its requests. They are in the learner's run after a failure was opened. */
const OF_SWARM = /^(first|request|read|after|last|invariant)-\d+$/

/** Adds the requests among a run's commands to those that are known. Each is listed once, where it was first sent. */
export function mergeSentRequests(
  known: readonly SentRequest[],
  commands: readonly TimedCommand[],
  events: readonly LabEvent[] = [],
): SentRequest[] {
  const statuses = new Map(
    events.flatMap((event) => (event.kind === 'http.response' ? [[event.request, event.status]] : [])),
  )
  const sent = commands.flatMap(({ command }): SentRequest[] => {
    if (command.type !== 'http' || OF_SWARM.test(command.request.id)) return []
    const { id, method, url, headers, body } = command.request
    return [{ method, url, headers, body, status: statuses.get(id) }]
  })
  const same = Map.groupBy([...known, ...sent], ({ method, url, body }) => JSON.stringify([method, url, body]))
  return [...same.values()].map((all) => all.find(({ status }) => status !== undefined) ?? all[0]!)
}
