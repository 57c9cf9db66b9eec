import {
  type CronJob,
  type Deployment,
  type Job,
  type KubeObject,
  matchesLabelSelector,
  type ObjectMeta,
  type ObjectOf,
  type ReplicaSet,
  type StatefulSet,
} from '../../../contract/kubernetes.ts'
import { isSameValue } from '../identity.ts'
import type { Cluster } from '../state.ts'
import { markChanged, list } from '../store.ts'

/** What all controllers do with objects: own them, and write their status. */

type Owner = Deployment | StatefulSet | ReplicaSet | Job

export const ownedBy = ({ apiVersion, kind, metadata }: Owner | CronJob): ObjectMeta['ownerReferences'] => [
  { apiVersion, kind, name: metadata.name, uid: metadata.uid!, controller: true },
]

/**
 * The objects that an owner controls. It first adopts orphans that its selector matches, and releases pods that it no
 * longer matches. Source: pkg/controller/controller_ref_manager.go
 */
export function claim<K extends 'Pod' | 'ReplicaSet'>(c: Cluster, owner: Owner, kind: K): ObjectOf<K>[] {
  return list(c, kind).filter(({ metadata }: KubeObject) => {
    const controller = metadata.ownerReferences?.[0]
    if (controller ? controller.uid !== owner.metadata.uid : metadata.deletionTimestamp) return false
    // A Deployment that released the ReplicaSet it has just created would create others without end.
    const selected =
      (controller && kind === 'ReplicaSet') || matchesLabelSelector(owner.spec.selector!, metadata.labels)
    if (selected !== Boolean(controller)) {
      if (selected) metadata.ownerReferences = ownedBy(owner)
      else delete metadata.ownerReferences
      markChanged(c)
    }
    return selected
  })
}

export function setStatus<T extends { status?: object }>(c: Cluster, object: T, status: T['status']): void {
  if (object.status && isSameValue(object.status, status)) return
  object.status = status
  markChanged(c)
}

/** The API omits most counts while they are zero. */
export const nonZero = <T extends Record<string, number>>(counts: T): Partial<T> =>
  Object.fromEntries(Object.entries(counts).filter(([, count]) => count !== 0)) as Partial<T>

export const sum = <T>(items: T[], count: (item: T) => number | undefined): number =>
  items.reduce((total, item) => total + (count(item) ?? 0), 0)
