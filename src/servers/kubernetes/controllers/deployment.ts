import type { Deployment, ReplicaSet } from '../../../contract/kubernetes.ts'
import type { Cluster } from '../state.ts'
import { findCondition } from './conditions.ts'
import { computeRolloutLimits } from './deployment-limits.ts'
import { allSets, createCurrent, pruneHistory, type Rollout, resolveRollout } from './deployment-revisions.ts'
import { resize, scale, getReplicaCount, wasScaled } from './deployment-scaling.ts'
import {
  logRolloutProgress,
  countedStatus,
  isComplete,
  notePause,
  progressStatus,
  setProgressing,
} from './deployment-status.ts'
import { claim, setStatus, sum } from './objects.ts'
import { hasEnded } from './pods.ts'

/** Takes one step towards the Deployment's spec. Source: pkg/controller/deployment/deployment_controller.go */
export function syncDeployment(c: Cluster, deployment: Deployment): void {
  const { paused, strategy } = deployment.spec
  notePause(c, deployment)
  const rollout = resolveRollout(c, deployment)
  if (rollout.current && !findCondition(deployment.status, 'Progressing')) {
    const message = `Found new replica set "${rollout.current.metadata.name}"`
    setProgressing(c, deployment, 'True', 'FoundNewReplicaSet', message)
  }
  if (paused || wasScaled(rollout)) {
    scale(c, rollout)
    setStatus(c, deployment, countedStatus(c, rollout))
  } else {
    if (strategy.type === 'Recreate') recreate(c, rollout)
    else roll(c, rollout)
    setStatus(c, deployment, progressStatus(c, rollout))
  }
  if (paused || isComplete(deployment, deployment.status)) pruneHistory(c, rollout)
  logRolloutProgress(c, rollout)
}

const availableIn = ({ status }: ReplicaSet): number => status?.availableReplicas ?? 0

function begin(c: Cluster, rollout: Rollout): ReplicaSet {
  const set = createCurrent(c, rollout)
  const message = `Created new replica set "${set.metadata.name}"`
  setProgressing(c, rollout.deployment, 'True', 'NewReplicaSetCreated', message)
  return set
}

/** No new pod starts until every old one has ended. Source: pkg/controller/deployment/recreate.go */
function recreate(c: Cluster, rollout: Rollout): void {
  const { deployment, old } = rollout
  const active = old.filter((set) => getReplicaCount(set) > 0)
  for (const set of active) resize(c, deployment, set, 0)
  if (active.length > 0 || !old.every((set) => claim(c, set, 'Pod').every(hasEnded))) return
  resize(c, deployment, rollout.current ?? begin(c, rollout), deployment.spec.replicas)
}

/** Grows the new ReplicaSet, or else shrinks the old ones. Source: pkg/controller/deployment/rolling.go */
function roll(c: Cluster, rollout: Rollout): void {
  const { deployment, old } = rollout
  const { replicas } = deployment.spec
  const { surge, unavailable } = computeRolloutLimits(deployment)
  const total = sum(allSets(rollout), getReplicaCount)
  const current = rollout.current ?? begin(c, rollout)
  const size = Math.min(replicas, getReplicaCount(current) + Math.max(0, replicas + surge - total))
  if ((size !== getReplicaCount(current) || !current.status) && resize(c, deployment, current, size)) return

  // New pods that are not available yet count against the budget, so a broken version stops the rollout.
  const minimum = replicas - unavailable
  const budget = total - minimum - (getReplicaCount(current) - availableIn(current))
  if (budget <= 0) return
  const shrink = (allowed: number, removable: (set: ReplicaSet) => number): void => {
    let left = allowed
    for (const set of old) {
      const count = Math.min(left, removable(set))
      if (count <= 0) continue
      resize(c, deployment, set, getReplicaCount(set) - count)
      left -= count
    }
  }
  // Old pods that are unavailable go first: losing them costs nothing.
  shrink(budget, (set) => getReplicaCount(set) - availableIn(set))
  shrink(sum(allSets(rollout), availableIn) - minimum, getReplicaCount)
}
