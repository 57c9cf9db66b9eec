import type { EventOf } from '../../contract/events.ts'
import { getPodWorkers } from './kubelet/worker.ts'
import { currentContainer, isReady, podStatus } from './pod-status.ts'
import { getComponentState, type Cluster } from './state.ts'
import { get, list } from './store.ts'
import { resolveWorkload } from './workloads.ts'

type Summary = Omit<EventOf<'cluster.pod'>, 'seq' | 't' | 'process' | 'kind' | 'aside'>

/** Logs each pod that has appeared, changed or gone since the last call. */
export function logPods(c: Cluster): void {
  const logged = getComponentState(c, 'pod-events', () => new Map<string, Summary>())
  // A StatefulSet replaces a pod at once with another of the same name.
  const uids = getComponentState(c, 'pod-uids', () => new Map<string, string | undefined>())
  for (const [name, last] of logged) {
    if (get(c, 'Pod', name)?.metadata.uid === uids.get(name)) continue
    uids.delete(name)
    logged.delete(name)
    c.host.emit('cluster.pod', name, { ...last, status: 'Deleted', ready: false })
  }
  for (const pod of list(c, 'Pod')) {
    const { name } = pod.metadata
    const last = logged.get(name)
    uids.set(name, pod.metadata.uid)
    // A pod can outlive its owners.
    const { workload, revision } = resolveWorkload(c, pod)
    const summary: Summary = {
      workload: getPodWorkers(c).get(name)?.workload ?? last?.workload ?? workload,
      revision: revision || (last?.revision ?? 0),
      image: pod.spec.containers[0]!.image,
      status: podStatus(pod),
      ready: isReady(pod),
      restarts: currentContainer(pod)?.restartCount ?? 0,
    }
    if (JSON.stringify(summary) === JSON.stringify(last)) continue
    logged.set(name, summary)
    c.host.emit('cluster.pod', name, summary)
  }
}
