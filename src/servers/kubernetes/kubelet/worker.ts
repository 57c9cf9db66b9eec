import type { ContainerAction } from '../../../contract/cluster.ts'
import type { Container, ContainerStatus, Pod } from '../../../contract/kubernetes.ts'
import { SECOND, type Ns } from '../../../lib/time.ts'
import { getComponentState, type Cluster } from '../state.ts'
import { recordEvent } from '../store.ts'

export type ProbeKind = 'startup' | 'readiness' | 'liveness'
export type Purpose = ProbeKind | 'preStop'

/** The latest request or command of a probe or a hook. Its redirects share one `deadline`. */
export interface Attempt {
  action: ContainerAction
  timeout: Ns
  deadline: Ns
  requests: number
}

/** `due` is null while the probe runs. `streak` counts the results in a row that were like the `last`. */
interface ProbeState {
  due: Ns | null
  /** The first tick of its period since it last began. */
  tick: Ns
  last: boolean
  streak: number
}

/** What the kubelet knows about a pod beyond its status. */
export interface PodWorker {
  uid: string
  workload: string
  admittedAt: Ns
  /** Which container it is at: the init containers come first. */
  index: number
  /** `exited`: the container has ended, and the kubelet has yet to look at it. `over`: nothing will run again. */
  phase: 'waiting' | 'starting' | 'running' | 'exited' | 'over'
  /** When the next thing happens in the phases `waiting`, `exited` and `over`. */
  due: Ns | null
  /** Counts the starts of all its containers, so that the outcomes for an earlier one are recognised. */
  starts: number
  startedAt: Ns
  exitedAt: Ns
  /** The next wait after a crash, and after a failed pull. */
  backOff: Ns
  pullBackOff: Ns
  /** When a restart by command is to happen, whatever the back-off. */
  restartAt: Ns | null
  probes: Partial<Record<ProbeKind, ProbeState>>
  attempts: Partial<Record<Purpose, Attempt>>
  /** Set while the container is being stopped. `hookUntil` is null once SIGTERM has been sent. */
  stopping: { deadline: Ns; hookUntil: Ns | null } | null
  /** The volumes that end with the pod; what its ConfigMaps and Secrets held; when it gets their new content. */
  volumes: string[]
  projected: string
  refreshAt: Ns | null
}

export interface PodContext {
  c: Cluster
  pod: Pod
  worker: PodWorker
}

export const getPodWorkers = (c: Cluster): Map<string, PodWorker> => getComponentState(c, 'kubelet', () => new Map())

export const isInit = ({ pod, worker }: PodContext): boolean => worker.index < (pod.spec.initContainers?.length ?? 0)

export const getCurrentContainer = ({ pod, worker }: PodContext): Container =>
  pod.spec.initContainers?.[worker.index] ?? pod.spec.containers[0]!

export const getContainerStatus = ({ pod, worker }: PodContext): ContainerStatus =>
  pod.status!.initContainerStatuses?.[worker.index] ?? pod.status!.containerStatuses![0]!

export function report({ c, pod }: PodContext, type: 'Normal' | 'Warning', reason: string, message: string): void {
  recordEvent(c, pod, 'kubelet', type, reason, message)
}

/** A seeded duration between two numbers of seconds. */
export const randomDuration = ({ host }: Cluster, stream: string, from: number, to: number): Ns =>
  Math.round((from + host.random(stream) * (to - from)) * SECOND)

export const resolveContainerPort = ({ ports = [] }: Container, port: number | string): number | undefined =>
  typeof port === 'number' ? port : ports.find(({ name }) => name === port)?.containerPort
