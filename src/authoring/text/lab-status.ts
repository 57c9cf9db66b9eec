import type { EventOf, LabEvent } from '../../contract/events.ts'
import type { Lab } from '../../contract/lab.ts'
import { faults, type FaultsView } from '../../views/reducers/faults.ts'
import { reducer, type View } from '../../views/reducers/reducer.ts'

/** What a learner would look at before the next click. */
export interface LabStatus extends View {
  /** The service and the state of each process. */
  processes: Map<string, { service: string; is: 'starting' | 'ready' | 'down' }>
  pods: Map<string, EventOf<'cluster.pod'>>
  /** The learner's requests and kubectl commands that have not ended, by their ids, with their places in the log. */
  waiting: Map<string, number>
  faults: FaultsView
}

export const labStatus = reducer<LabStatus>(
  () => ({ version: 0, processes: new Map(), pods: new Map(), waiting: new Map(), faults: faults.create() }),
  (status, event) => {
    faults.apply(status.faults, [event])
    const process = status.processes.get(event.process)
    if (event.kind === 'process.start') status.processes.set(event.process, { service: event.service, is: 'starting' })
    if (process && event.kind === 'process.ready') process.is = 'ready'
    if (process && event.kind === 'process.exit') process.is = 'down'
    if (event.kind === 'cluster.pod') status.pods.set(event.process, event)
    const [begun, ended] = [getBegunId(event), getEndedId(event)]
    if (begun !== undefined) status.waiting.set(begun, event.seq)
    if (ended !== undefined) status.waiting.delete(ended)
  },
)

function getBegunId(event: LabEvent): string | undefined {
  if (event.kind !== 'command') return undefined
  const { command } = event
  return command.type === 'http' ? command.request.id : command.type === 'kubectl' ? command.id : undefined
}

function getEndedId(event: LabEvent): string | undefined {
  if (event.kind === 'kubectl') return event.code === undefined ? undefined : event.id
  const hasEnded = event.kind === 'http.response' || event.kind === 'http.failed' || event.kind === 'client.failed'
  return hasEnded ? event.request : undefined
}

/** Returns the services that open a port as soon as they can. Functions and pods start on demand. */
export const listServers = ({ services }: Lab): string[] =>
  services.flatMap((one) => (one.ports.length > 0 && !one.function && !one.workload ? one.name : []))

/** Whether a service has started, and each of its processes listens or has ended. */
export function hasSettled({ processes }: LabStatus, service: string): boolean {
  const own = [...processes.values()].filter((one) => one.service === service)
  return own.length > 0 && own.every(({ is }) => is !== 'starting')
}

export const arePodsReady = ({ pods }: LabStatus): boolean =>
  [...pods.values()].every(({ ready, status }) => ready || status === 'Completed' || status === 'Deleted')
