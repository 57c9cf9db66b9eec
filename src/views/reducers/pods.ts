import type { EventOf } from '../../contract/events.ts'
import type { Ns } from '../../lib/time.ts'
import { emptyTraffic, type Traffic } from './traffic.ts'

/** What a pod does, from its status in `kubectl get pods` and its readiness. */
type PodPhase = 'starting' | 'ready' | 'unready' | 'failing' | 'terminating' | 'completed'

export interface PodView extends Pick<
  EventOf<'cluster.pod'>,
  'workload' | 'revision' | 'image' | 'status' | 'restarts'
> {
  name: string
  phase: PodPhase
  created: Ns
  /** The requests that it has answered or refused. */
  traffic: Traffic
}

/** The Kubernetes part of the topology. */
export interface ClusterView {
  /** The pods that exist, the oldest first. */
  pods: Map<string, PodView>
  /** The pods to which each Service sends new connections. */
  endpoints: Map<string, readonly string[]>
  /** The latest rollout of each Deployment. */
  rollouts: Map<string, EventOf<'cluster.rollout'>>
}

const STARTING = /^(Pending|ContainerCreating|PodInitializing|Init:\d+\/\d+)$/

function phaseOf({ status, ready }: EventOf<'cluster.pod'>, before: PodPhase = 'starting'): PodPhase {
  if (status === 'Terminating') return 'terminating'
  if (status === 'Completed') return before === 'terminating' ? before : 'completed'
  if (status === 'Running') return ready ? 'ready' : before === 'starting' ? 'starting' : 'unready'
  // A container that is killed at the end of its grace period leaves its pod in Error, for a moment.
  return STARTING.test(status) ? 'starting' : before === 'terminating' ? before : 'failing'
}

export function applyPodEvent({ pods }: ClusterView, event: EventOf<'cluster.pod'>): void {
  const { process: name, workload, revision, image, status, restarts } = event
  if (status === 'Deleted') return void pods.delete(name)
  const { phase, created = event.t, traffic = emptyTraffic() } = pods.get(name) ?? {}
  pods.set(name, { name, workload, revision, image, status, restarts, phase: phaseOf(event, phase), created, traffic })
}

/** Saves the view. A pod's traffic only grows, so its length is enough. */
export function snapshotCluster({ pods, endpoints, rollouts }: ClusterView): () => ClusterView {
  const kept = [...pods.values()].map((pod) => [pod, pod.traffic.times.length] as const)
  const [routes, latest] = [[...endpoints], [...rollouts]]
  return () => ({
    pods: new Map(
      kept.map(([pod, count]) => {
        const { times, errorsUpTo } = pod.traffic
        return [pod.name, { ...pod, traffic: { times: times.slice(0, count), errorsUpTo: errorsUpTo.slice(0, count) } }]
      }),
    ),
    endpoints: new Map(routes),
    rollouts: new Map(latest),
  })
}
