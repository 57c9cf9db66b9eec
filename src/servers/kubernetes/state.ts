import type { ClusterHost } from '../../contract/cluster.ts'
import type { Kind, ObjectOf } from '../../contract/kubernetes.ts'
import { isoSecond } from '../../lib/calendar.ts'
import { MS, type Ns } from '../../lib/time.ts'

/** A line of `kubectl get events`. A repetition counts up instead of adding a line. */
interface KubeEvent {
  kind: Kind
  name: string
  uid: string
  type: 'Normal' | 'Warning'
  reason: string
  message: string
  /** The component that reports it, such as kubelet or deployment-controller. */
  from: string
  count: number
  first: Ns
  last: Ns
}

/** A cluster as plain data, so that the kernel's checkpoints include it. */
export interface ClusterState {
  objects: { [K in Kind]: Map<string, ObjectOf<K>> }
  /** Counts the changes of all objects. The controllers run until it stops changing. */
  version: number
  events: KubeEvent[]
  /** When a controller wants to run again although nothing has changed. */
  requeue: Ns | null
  /** What each component remembers for itself, by its name. */
  memory: Record<string, unknown>
}

/** What every part of a cluster works on. */
export interface Cluster {
  readonly state: ClusterState
  readonly host: ClusterHost
}

export const newClusterState = (): ClusterState => ({
  objects: {
    Pod: new Map(),
    ReplicaSet: new Map(),
    Deployment: new Map(),
    StatefulSet: new Map(),
    Job: new Map(),
    CronJob: new Map(),
    Service: new Map(),
    Ingress: new Map(),
    ConfigMap: new Map(),
    Secret: new Map(),
    HorizontalPodAutoscaler: new Map(),
  },
  version: 0,
  events: [],
  requeue: null,
  memory: {},
})

/** A component's own plain data, which `initial` creates on first use. */
export const getComponentState = <T>({ state }: Cluster, component: string, initial: () => T): T =>
  (state.memory[component] ??= initial()) as T

/** Has the controllers run again at this time. Each time they run, they must ask again. */
export function requeueAt({ state }: Cluster, t: Ns): void {
  state.requeue = Math.min(state.requeue ?? Infinity, t)
}

/** A virtual time as the API writes it: in whole seconds. */
export const timestamp = ({ host }: Cluster, t: Ns = host.now): string => isoSecond(host.epoch + t / MS)

export const toVirtualTime = ({ host }: Cluster, stamp: string): Ns => (Date.parse(stamp) - host.epoch) * MS
