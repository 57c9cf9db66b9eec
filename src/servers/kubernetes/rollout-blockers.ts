import type { Unsettled } from '../../contract/cluster.ts'
import type { Condition, Deployment, Job, KubeObject, Pod, StatefulSet } from '../../contract/kubernetes.ts'
import { getPodWorkers } from './kubelet/worker.ts'
import { currentContainer, isFinished, isReady, podStatus } from './pod-status.ts'
import { laggingService } from './proxy.ts'
import type { Cluster } from './state.ts'
import { get, list } from './store.ts'
import { resolveWorkload } from './workloads.ts'

/** A program may well crash a few times while its database starts. */
const HOPELESS_RESTARTS = 4
const HOPELESS_STATUS = /ImagePullBackOff|CreateContainerConfigError/

/** [KU10] What keeps the cluster, or one of its workloads, from being rolled out and reachable; null if nothing does. */
export function findRolloutBlocker(c: Cluster, only?: string): Unsettled | null {
  const found = [
    ...list(c, 'Job').map((job) => (isScheduled(c, job) ? null : ofJob(c, job))),
    ...list(c, 'Pod').map((pod) => (isScheduled(c, pod) ? null : ofPod(c, pod))),
    ...list(c, 'StatefulSet').map(ofStatefulSet),
    ...list(c, 'Deployment').map(ofDeployment),
  ].filter((one): one is Unsettled => one !== null && (only === undefined || one.workload === only))
  const service = laggingService(c)
  const lagging = service && { workload: service, reason: 'its endpoints are changing', hopeless: false }
  return found.find(({ hopeless }) => hopeless) ?? found[0] ?? (lagging || null)
}

/** A CronJob's work never ends, so nobody waits for it. */
function isScheduled(c: Cluster, { metadata }: KubeObject): boolean {
  const owner = metadata.ownerReferences?.[0]
  const job = owner?.kind === 'Job' ? get(c, 'Job', owner.name) : undefined
  return job ? isScheduled(c, job) : owner?.kind === 'CronJob'
}

function ofStatefulSet({ metadata, spec, status }: StatefulSet): Unsettled | null {
  // The controller replaces the next pod as soon as the last is available, so a rollout has no pause.
  const { replicas = 0, availableReplicas = 0 } = status ?? {}
  if (replicas === spec.replicas && availableReplicas === spec.replicas) return null
  const reason = `it is rolling out: ${availableReplicas} of ${spec.replicas} replicas are available`
  return { workload: metadata.name, reason, hopeless: false }
}

const conditionOf = (conditions: Condition[] = [], type: string): Condition | undefined =>
  conditions.find((one) => one.type === type && one.status === 'True')

function ofJob(c: Cluster, { metadata: { name }, status }: Job): Unsettled | null {
  if (conditionOf(status?.conditions, 'Complete')) return null
  const failed = conditionOf(status?.conditions, 'Failed')
  const pod = list(c, 'Pod').findLast((one) => resolveWorkload(c, one).workload === name)?.metadata.name
  const reason = failed ? `the Job has failed: ${failed.message}` : 'the Job has not completed'
  return { workload: name, ...(pod && { pod }), reason, hopeless: failed !== undefined }
}

function ofDeployment({ metadata, spec, status = {} }: Deployment): Unsettled | null {
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0 } = status
  if ([replicas, updatedReplicas, availableReplicas].every((count) => count === spec.replicas)) return null
  const isStalled = status.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded') ?? false
  const counts = `${updatedReplicas} of ${spec.replicas} replicas are updated and ${availableReplicas} are available`
  const reason = `${isStalled ? 'its rollout has exceeded its progress deadline' : 'it is rolling out'}: ${counts}`
  return { workload: metadata.name, reason, hopeless: isStalled }
}

function ofPod(c: Cluster, pod: Pod): Unsettled | null {
  const { name, deletionTimestamp, ownerReferences } = pod.metadata
  const isDone = pod.status?.phase === 'Succeeded' || (isFinished(pod) && ownerReferences !== undefined)
  if (deletionTimestamp === undefined && (isReady(pod) || isDone)) return null
  const { restartCount = 0, state, lastState } = currentContainer(pod) ?? {}
  const status = podStatus(pod)
  const ended = state?.terminated ?? (state?.waiting && lastState?.terminated)
  const warning = c.state.events.findLast((one) => one.name === name && one.type === 'Warning')?.message
  const cause = ended
    ? `its container ended with code ${ended.exitCode} (${ended.reason})`
    : (state?.waiting?.message ?? warning)
  return {
    workload: getPodWorkers(c).get(name)?.workload ?? resolveWorkload(c, pod).workload,
    pod: name,
    reason: `pod ${name} is ${status === 'Running' ? 'not ready' : status}${cause ? `: ${cause}` : ''}`,
    hopeless: isFinished(pod)
      ? deletionTimestamp === undefined
      : restartCount >= HOPELESS_RESTARTS || HOPELESS_STATUS.test(status),
  }
}
