import type { ReplicaSet } from '../../../contract/kubernetes.ts'
import { SECOND } from '../../../lib/time.ts'
import { type Cluster, requeueAt } from '../state.ts'
import { claim, nonZero, setStatus } from './objects.ts'
import { createPods, deletePods, sortForDeletion, isActive, isReady, readinessChanged } from './pods.ts'

/**
 * Keeps the number of pods. One that is terminating no longer counts, so its replacement starts at once.
 * Source: pkg/controller/replicaset/replica_set.go
 */
export function syncReplicaSet(c: Cluster, set: ReplicaSet): void {
  const { replicas, minReadySeconds = 0 } = set.spec
  const before = claim(c, set, 'Pod').filter(isActive)
  const excess = before.length - replicas
  if (excess > 0) deletePods(c, set, sortForDeletion(c, before).slice(0, excess))
  const pods = [...before.filter(isActive), ...createPods(c, set, -excess)]

  const ready = pods.filter(isReady)
  const pending = ready.map((pod) => readinessChanged(c, pod) + minReadySeconds * SECOND).filter((t) => t > c.host.now)
  for (const t of pending) requeueAt(c, t)
  setStatus(c, set, {
    replicas: pods.length,
    ...nonZero({ readyReplicas: ready.length, availableReplicas: ready.length - pending.length }),
    observedGeneration: set.metadata.generation,
  })
}
