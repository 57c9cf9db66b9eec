import type { Deployment, ReplicaSet } from '../../../contract/kubernetes.ts'
import type { Cluster } from '../state.ts'
import { markChanged, list, recordEvent } from '../store.ts'
import { computeRolloutLimits } from './deployment-limits.ts'
import { allSets, annotate, type Rollout } from './deployment-revisions.ts'
import { sum } from './objects.ts'

/** Changing the size of a Deployment's ReplicaSets. Source: pkg/controller/deployment/sync.go */

const DESIRED = 'deployment.kubernetes.io/desired-replicas'
const MAXIMUM = 'deployment.kubernetes.io/max-replicas'

export const getReplicaCount = ({ spec }: ReplicaSet): number => spec.replicas
const hasReplicas = (set: ReplicaSet): boolean => getReplicaCount(set) > 0
const annotated = ({ metadata }: ReplicaSet, key: string): number => Number(metadata.annotations?.[key])

/** Also notes on the ReplicaSet which size of the Deployment this was for. Returns whether its size has changed. */
export function resize(c: Cluster, deployment: Deployment, set: ReplicaSet, size: number): boolean {
  const { replicas } = deployment.spec
  annotate(c, set, {
    [DESIRED]: String(replicas),
    [MAXIMUM]: String(replicas + computeRolloutLimits(deployment).surge),
  })
  const before = getReplicaCount(set)
  if (size === before) return false
  set.spec.replicas = size
  // A ReplicaSet without a status has only just been created, and this is its first size.
  if (set.status) set.metadata.generation!++
  markChanged(c)
  const message = `Scaled ${size > before ? 'up' : 'down'} replica set ${set.metadata.name} from ${before} to ${size}`
  recordEvent(c, deployment, 'deployment-controller', 'Normal', 'ScalingReplicaSet', message)
  return true
}

/** Whether `replicas` has changed since the ReplicaSets got their sizes. */
export const wasScaled = (rollout: Rollout): boolean =>
  allSets(rollout).some(
    (set) =>
      hasReplicas(set) && annotated(set, DESIRED) >= 0 && annotated(set, DESIRED) !== rollout.deployment.spec.replicas,
  )

/** Follows a change of `replicas` without advancing the rollout. */
export function scale(c: Cluster, rollout: Rollout): void {
  const { deployment, current, old } = rollout
  const { replicas, strategy } = deployment.spec
  const active = allSets(rollout).filter(hasReplicas)
  if (active.length <= 1) {
    const only = active[0] ?? current ?? old.at(-1)
    if (only) resize(c, deployment, only, replicas)
    return
  }
  const saturated =
    current &&
    [getReplicaCount(current), annotated(current, DESIRED), current.status?.availableReplicas ?? 0].every(
      (n) => n === replicas,
    )
  if (saturated || strategy.type === 'Recreate')
    for (const set of old.filter(hasReplicas)) resize(c, deployment, set, 0)
  else scaleInProportion(c, deployment, active)
}

/** In the middle of a rollout, each ReplicaSet keeps its share. The largest takes what rounding leaves over. */
function scaleInProportion(c: Cluster, deployment: Deployment, active: ReplicaSet[]): void {
  const { replicas } = deployment.spec
  const allowed = replicas > 0 ? replicas + computeRolloutLimits(deployment).surge : 0
  const change = allowed - sum(active, getReplicaCount)
  // Among equals, the newer one grows first and the older one shrinks first.
  const byAge = list(c, 'ReplicaSet').filter((set) => active.includes(set))
  const sets = (change > 0 ? byAge.toReversed() : byAge).toSorted((a, b) => getReplicaCount(b) - getReplicaCount(a))
  let left = change
  const sizes = sets.map((set) => {
    if (left === 0) return getReplicaCount(set)
    const earlier = annotated(set, MAXIMUM) || deployment.status?.replicas || allowed || 1
    const wanted = Math.round((getReplicaCount(set) * allowed) / earlier) - getReplicaCount(set)
    const share = change > 0 ? Math.min(wanted, left) : Math.max(wanted, left)
    left -= share
    return getReplicaCount(set) + share
  })
  sizes[0] = Math.max(0, sizes[0]! + left)
  for (const [index, set] of sets.entries()) resize(c, deployment, set, sizes[index]!)
}
