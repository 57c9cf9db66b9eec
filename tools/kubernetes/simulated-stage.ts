import { purgePod } from '../../src/servers/kubernetes/api-server.ts'
import { reconcile } from '../../src/servers/kubernetes/controllers/index.ts'
import { runKubectl } from '../../src/servers/kubernetes/kubectl/index.ts'
import { type Cluster, newClusterState, timestamp } from '../../src/servers/kubernetes/state.ts'
import { markChanged, get, list } from '../../src/servers/kubernetes/store.ts'
import type { ClusterHost } from '../../src/contract/cluster.ts'
import type { EventOf, LabEvent } from '../../src/contract/events.ts'
import { SECOND } from '../../src/lib/time.ts'
import type { Stage } from './stage.ts'

/** About as long as the real control plane takes over a step. */
const STEP = 2 * SECOND

export interface SimulatedStage extends Stage {
  cluster: Cluster
  log: LabEvent[]
}

/** The lab's kubectl, API server and controllers, on a clock of their own. */
export function simulatedStage(): SimulatedStage {
  const log: LabEvent[] = []
  const meters = new Map<string, { t: number; used: number }>()
  let [load, taken] = [0, 0]
  const host = {
    now: 0,
    epoch: Date.UTC(2030, 0, 1),
    files: {},
    emit: (kind: string, process: string, fields: object) =>
      log.push({ t: host.now, kind, process, ...fields } as LabEvent),
    cpuTime(pod: string): number {
      const { t, used } = meters.get(pod)!
      meters.set(pod, { t: host.now, used: used + ((host.now - t) * load) / 1000 })
      return meters.get(pod)!.used
    },
  }
  const cluster: Cluster = { state: newClusterState(), host: host as unknown as ClusterHost }

  const runUntil = (end: number): void => {
    for (;;) {
      cluster.state.requeue = null
      reconcile(cluster)
      // The real API server removes these itself. In a lab, the kubelet does.
      for (const { metadata } of list(cluster, 'Pod'))
        if (metadata.deletionGracePeriodSeconds === 0) purgePod(cluster, metadata.name)
      if (host.now === end) return
      host.now = Math.min(cluster.state.requeue ?? end, end)
    }
  }

  return {
    cluster,
    log,
    async kubectl(args, manifest) {
      host.files = { 'manifest.yaml': manifest }
      runKubectl(cluster, { type: 'kubectl', id: '', args })
      const { code = 0, stdout, stderr } = log.at(-1) as EventOf<'kubectl'>
      return { code, stdout, stderr }
    },
    list: async (kind) => list(cluster, kind),
    takeEvents() {
      const events = log.slice(taken).filter((event) => event.kind === 'cluster.event')
      taken = log.length
      return events.map(({ object, reason, message }) => {
        const [kind = '', name = ''] = object.split('/')
        return { kind, name, reason, message }
      })
    },
    async setStatus(pod, status) {
      get(cluster, 'Pod', pod)!.status = status
      if (!meters.has(pod)) meters.set(pod, { t: host.now, used: 0 })
      markChanged(cluster)
    },
    purge: async (pod) => purgePod(cluster, pod),
    async load(millicores) {
      load = millicores
      runUntil(cluster.state.requeue!)
    },
    now: () => timestamp(cluster),
    settle: async (seconds) => runUntil(host.now + seconds * SECOND + STEP),
  }
}
