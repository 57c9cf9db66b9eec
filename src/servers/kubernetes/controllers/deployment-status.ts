import type { Condition, Deployment } from '../../../contract/kubernetes.ts'
import { SECOND } from '../../../lib/time.ts'
import { type Cluster, getComponentState, requeueAt, toVirtualTime, timestamp } from '../state.ts'
import { findCondition } from './conditions.ts'
import { computeRolloutLimits } from './deployment-limits.ts'
import { allSets, getRevision, type Rollout } from './deployment-revisions.ts'
import { getReplicaCount } from './deployment-scaling.ts'
import { nonZero, setStatus, sum } from './objects.ts'

/** A Deployment's counts and conditions. Source: pkg/controller/deployment/progress.go */

type Status = NonNullable<Deployment['status']>

const DONE = 'NewReplicaSetAvailable'
const TIMED_OUT = 'ProgressDeadlineExceeded'

/** A condition keeps its times and its message while its status and reason stay, unless it is to be `renewed`. */
function withCondition(c: Cluster, status: Status, next: Condition, renewed = false): Status {
  const old = findCondition(status, next.type)
  const steady = old?.status === next.status
  if (steady && old.reason === next.reason && !renewed) return status
  const times = { lastUpdateTime: timestamp(c), lastTransitionTime: steady ? old.lastTransitionTime : timestamp(c) }
  return { ...status, conditions: [...(status.conditions ?? []).filter((one) => one !== old), { ...next, ...times }] }
}

export function setProgressing(
  c: Cluster,
  deployment: Deployment,
  status: Condition['status'],
  reason: string,
  message: string,
): void {
  setStatus(c, deployment, withCondition(c, deployment.status ?? {}, { type: 'Progressing', status, reason, message }))
}

/** The progress deadline does not run during a pause, and starts afresh after it. */
export function notePause(c: Cluster, deployment: Deployment): void {
  const reason = findCondition(deployment.status, 'Progressing')?.reason
  if (reason === TIMED_OUT) return
  if (deployment.spec.paused) setProgressing(c, deployment, 'Unknown', 'DeploymentPaused', 'Deployment is paused')
  else if (reason === 'DeploymentPaused')
    setProgressing(c, deployment, 'Unknown', 'DeploymentResumed', 'Deployment is resumed')
}

/** The counts, and the condition Available. */
export function countedStatus(c: Cluster, rollout: Rollout): Status {
  const { deployment, current } = rollout
  const sets = allSets(rollout)
  const available = sum(sets, ({ status }) => status?.availableReplicas)
  const status = {
    observedGeneration: deployment.metadata.generation,
    ...nonZero({
      replicas: sum(sets, ({ status }) => status?.replicas),
      updatedReplicas: current?.status?.replicas ?? 0,
      readyReplicas: sum(sets, ({ status }) => status?.readyReplicas),
      availableReplicas: available,
      unavailableReplicas: Math.max(0, sum(sets, getReplicaCount) - available),
    }),
    conditions: deployment.status?.conditions,
  }
  const enough = available >= deployment.spec.replicas - computeRolloutLimits(deployment).unavailable
  return withCondition(c, status, {
    type: 'Available',
    status: enough ? 'True' : 'False',
    reason: enough ? 'MinimumReplicasAvailable' : 'MinimumReplicasUnavailable',
    message: `Deployment ${enough ? 'has' : 'does not have'} minimum availability.`,
  })
}

export const isComplete = ({ metadata, spec }: Deployment, status: Status = {}): boolean =>
  [status.replicas, status.updatedReplicas, status.availableReplicas].every((count = 0) => count === spec.replicas) &&
  status.observedGeneration === metadata.generation

function hasProgressed(before: Status, after: Status): boolean {
  const outdated = ({ replicas = 0, updatedReplicas = 0 }: Status): number => replicas - updatedReplicas
  const counts = ['updatedReplicas', 'readyReplicas', 'availableReplicas'] as const
  return outdated(after) < outdated(before) || counts.some((count) => (after[count] ?? 0) > (before[count] ?? 0))
}

/** The counts and both conditions. A missed deadline is only reported: nothing is rolled back. */
export function progressStatus(c: Cluster, rollout: Rollout): Status {
  const { deployment, current } = rollout
  const status = countedStatus(c, rollout)
  const condition = findCondition(status, 'Progressing')
  if (condition?.reason === DONE && status.replicas === status.updatedReplicas) return status

  const { kind, metadata } = current ?? deployment
  const progressing = (is: Condition['status'], reason: string, predicate: string, renewed = false): Status => {
    const message = `${kind} "${metadata.name}" ${predicate}.`
    return withCondition(c, status, { type: 'Progressing', status: is, reason, message }, renewed)
  }
  if (isComplete(deployment, status)) return progressing('True', DONE, 'has successfully progressed')
  if (hasProgressed(deployment.status ?? {}, status))
    return progressing('True', 'ReplicaSetUpdated', 'is progressing', true)
  if (!condition || condition.reason === DONE || condition.reason === TIMED_OUT) return status
  // The real controller also looks one second after the deadline.
  const deadline = toVirtualTime(c, condition.lastUpdateTime!) + (deployment.spec.progressDeadlineSeconds + 1) * SECOND
  if (c.host.now >= deadline) return progressing('False', TIMED_OUT, 'has timed out progressing')
  requeueAt(c, deadline)
  return status
}

/** Writes to the lab's log when a revision's rollout starts, stalls or completes. */
export function logRolloutProgress(c: Cluster, { deployment, current }: Rollout): void {
  if (!current) return
  const { name, uid = '' } = deployment.metadata
  const announced = getComponentState(c, 'rollouts', () => new Map<string, { revision: number; state: string }>())
  const revision = getRevision(current)
  const emit = (state: 'started' | 'complete' | 'stalled'): void => {
    announced.set(uid, { revision, state })
    const { image } = current.spec.template.spec.containers[0]!
    c.host.emit('cluster.rollout', '', { deployment: name, revision, image, state })
  }
  if (announced.get(uid)?.revision !== revision) return emit('started')
  const { state } = announced.get(uid)!
  if (state !== 'complete' && isComplete(deployment, deployment.status)) emit('complete')
  else if (state === 'started' && findCondition(deployment.status, 'Progressing')?.reason === TIMED_OUT) emit('stalled')
}
