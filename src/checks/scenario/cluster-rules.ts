import { ENDPOINTS_LAG } from '../../contract/cluster.ts'
import type { EventOf, LabEvent } from '../../contract/events.ts'
import { kubectlLine } from '../../contract/kubectl.ts'
import type { World } from '../../kernel/index.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import type { Violation } from './violation.ts'

/** [E2] What a search expects of a Kubernetes cluster. */

/** How much longer than the faults a cluster may need: a back-off doubles, so it never exceeds the time before it. */
const PATIENCE = 60 * SECOND

/** Lets a rollout or a back-off end. `length`: for how long there have been faults. */
export async function letSettle(world: World, length: Ns): Promise<void> {
  const limit = world.now + length + PATIENCE
  while (world.unsettled() && !world.ended && world.now < limit) await world.runUntil(world.now + SECOND)
}

export function findUnsettledWorkload(world: World): Violation[] {
  const { workload, reason } = world.unsettled() ?? {}
  if (workload === undefined) return []
  return [{ rule: 'down', subject: workload, message: `${workload} is unstable at the end: ${reason}`, seq: null }]
}

export function findFailedCommands(events: readonly LabEvent[]): Violation[] {
  return events.flatMap((event): Violation[] => {
    if (event.kind !== 'command' || event.command.type !== 'kubectl') return []
    const { id, args } = event.command
    const output = events.filter((one): one is EventOf<'kubectl'> => one.kind === 'kubectl' && one.id === id)
    const last = output.at(-1)
    // A command that still waits is no finding of its own: the cluster that it waits for is.
    if (!last?.code) return []
    const subject = kubectlLine(args)
    return [{ rule: 'kubectl', subject, message: `${subject} failed: ${last.stderr.trim()}`, seq: last.seq }]
  })
}

/** Whether a container has failed. An init container and a Job's end with code 0, and a rollout stops its pods. */
export const isFailure = ({ cause, code }: EventOf<'process.exit'>): boolean =>
  cause !== 'stop' && (code !== 0 || cause === 'crash')

/** The names under which the cluster's Services can be called, each with its Service: a port of localhost or a name. */
function callers(events: readonly LabEvent[], service: string): string[] {
  const { services = [] } = events.findLast((event) => event.kind === 'cluster.services') ?? {}
  const published = services.find(({ name }) => name === service)?.published ?? []
  return [service, ...published.map((port) => `localhost:${port}`)]
}

/**
 * When each Service may have lost requests because one of its pods had failed: from then until the pod was back in it,
 * or gone. A pod that a rollout stops is no excuse.
 */
export function serviceOutages(events: readonly LabEvent[]): Map<string, [Ns, Ns][]> {
  const outages = new Map<string, [Ns, Ns][]>()
  const servicesOf = new Map<string, Set<string>>()
  const open = new Map<string, { span: [Ns, Ns]; listens: boolean; ready: boolean }>()
  for (const event of events) {
    if (event.kind === 'cluster.endpoints')
      for (const pod of event.pods) servicesOf.set(pod, new Set(servicesOf.get(pod)).add(event.service))
    if (event.kind === 'process.exit' && isFailure(event)) {
      const span = open.get(event.process)?.span ?? [event.t, Infinity]
      open.set(event.process, { span, listens: false, ready: false })
      for (const service of servicesOf.get(event.process) ?? [])
        for (const name of callers(events, service)) outages.set(name, [...(outages.get(name) ?? []), span])
    }
    const outage = open.get(event.process)
    if (!outage) continue
    if (event.kind === 'net.listen') outage.listens = true
    if (event.kind === 'cluster.pod') outage.ready = event.ready
    if ((outage.listens && outage.ready) || (event.kind === 'cluster.pod' && event.status === 'Deleted')) {
      outage.span[1] = event.t + ENDPOINTS_LAG.most * SECOND
      open.delete(event.process)
    }
  }
  return outages
}
