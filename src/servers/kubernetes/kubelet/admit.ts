import type { Condition, Container, ContainerStatus, Pod } from '../../../contract/kubernetes.ts'
import { LIMITS } from '../../../contract/limits.ts'
import { timestamp, type Cluster } from '../state.ts'
import { markChanged, recordEvent } from '../store.ts'
import { resolveWorkload } from '../workloads.ts'
import { NODE_NAME } from './environment.ts'
import { randomDuration, getPodWorkers, type PodWorker } from './worker.ts'

/** Seconds from a pod's creation to the start of its first container. */
const CREATION = [0.5, 1.5] as const

/** Takes a new pod on, in place of a scheduler. If the lab is full, the pod stays pending. */
export function admit(c: Cluster, pod: Pod): PodWorker | undefined {
  const { name, uid = '' } = pod.metadata
  const workers = getPodWorkers(c)
  const most = c.host.lab.cluster?.maxPods ?? LIMITS.pods
  if ([...workers.values()].filter(({ phase }) => phase !== 'over').length >= most) {
    if (pod.status?.conditions) return undefined
    const message = `0/1 nodes are available: 1 Too many pods. This lab runs ${most} pods at a time: lower the replicas.`
    const unschedulable: Condition = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }
    pod.status = { phase: 'Pending', conditions: [unschedulable] }
    recordEvent(c, pod, 'default-scheduler', 'Warning', 'FailedScheduling', message)
    return undefined
  }
  const { workload } = resolveWorkload(c, pod)
  const { initContainers = [], containers } = pod.spec
  const reason = initContainers.length > 0 ? 'PodInitializing' : 'ContainerCreating'
  const waiting = ({ name, image }: Container): ContainerStatus => ({
    name,
    image,
    ready: false,
    started: false,
    restartCount: 0,
    state: { waiting: { reason } },
    lastState: {},
  })
  pod.status = {
    phase: 'Pending',
    podIP: c.host.addPod(name, workload),
    startTime: timestamp(c),
    ...(initContainers.length > 0 ? { initContainerStatuses: initContainers.map(waiting) } : {}),
    containerStatuses: containers.map(waiting),
  }
  recordEvent(
    c,
    pod,
    'default-scheduler',
    'Normal',
    'Scheduled',
    `Successfully assigned default/${name} to ${NODE_NAME}`,
  )
  markChanged(c)
  const { now } = c.host
  const worker: PodWorker = {
    uid,
    workload,
    admittedAt: now,
    index: 0,
    phase: 'waiting',
    due: now + randomDuration(c, 'creation', ...CREATION),
    starts: 0,
    startedAt: now,
    exitedAt: now,
    backOff: 0,
    pullBackOff: 0,
    restartAt: null,
    probes: {},
    attempts: {},
    stopping: null,
    volumes: [],
    projected: '',
    refreshAt: null,
  }
  workers.set(name, worker)
  return worker
}
