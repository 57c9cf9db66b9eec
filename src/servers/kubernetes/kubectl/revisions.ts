import type { Deployment, ReplicaSet } from '../../../contract/kubernetes.ts'
import { getRevision } from '../controllers/deployment-revisions.ts'
import type { Cluster } from '../state.ts'
import { list } from '../store.ts'

export const CHANGE_CAUSE = 'kubernetes.io/change-cause'

/** A Deployment's ReplicaSets, from its oldest revision to its latest. */
export const listRevisions = (c: Cluster, { metadata }: Deployment): ReplicaSet[] =>
  list(c, 'ReplicaSet')
    .filter((set) => set.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid))
    .sort((a, b) => getRevision(a) - getRevision(b))
