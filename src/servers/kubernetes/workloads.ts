import type { Pod } from '../../contract/kubernetes.ts'
import type { Cluster } from './state.ts'
import { get } from './store.ts'

/** The workload that a pod belongs to, and its revision there. A pod without an owner is its own workload. */
export function resolveWorkload(c: Cluster, { metadata }: Pod): { workload: string; revision: number } {
  const owner = metadata.ownerReferences?.[0]
  const set = owner?.kind === 'ReplicaSet' ? get(c, 'ReplicaSet', owner.name)?.metadata : undefined
  const job = owner?.kind === 'Job' ? get(c, 'Job', owner.name)?.metadata : undefined
  return {
    workload: ((set ?? job)?.ownerReferences?.[0] ?? owner ?? metadata).name,
    revision: Number(set?.annotations?.['deployment.kubernetes.io/revision'] ?? 0),
  }
}
