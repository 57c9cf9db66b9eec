import type { Deployment, Labels, PodTemplate, ReplicaSet } from '../../../contract/kubernetes.ts'
import { insert, LAST_APPLIED, remove } from '../api-server.ts'
import { isSameValue, templateHash } from '../identity.ts'
import type { Cluster } from '../state.ts'
import { markChanged, get } from '../store.ts'
import { claim, ownedBy } from './objects.ts'

/** A Deployment's history: one ReplicaSet for each template. Source: pkg/controller/deployment/sync.go */

const PREFIX = 'deployment.kubernetes.io/'
const REVISION = `${PREFIX}revision`
const HISTORY = `${PREFIX}revision-history`
const HASH = 'pod-template-hash'
const MAX_NAME_LENGTH = 253

/** A Deployment and its ReplicaSets. `current` has its template, and `old` are the others, oldest first. */
export interface Rollout {
  deployment: Deployment
  current: ReplicaSet | undefined
  old: ReplicaSet[]
}

export const allSets = ({ current, old }: Rollout): ReplicaSet[] => (current ? [...old, current] : old)

export const getRevision = ({ metadata }: Deployment | ReplicaSet): number =>
  Number(metadata.annotations?.[REVISION]) || 0

export function annotate(c: Cluster, { metadata }: Deployment | ReplicaSet, annotations: Labels): void {
  if (Object.entries(annotations).every(([key, value]) => metadata.annotations?.[key] === value)) return
  metadata.annotations = { ...metadata.annotations, ...annotations }
  markChanged(c)
}

const withHash = (template: PodTemplate, hash: string): PodTemplate => ({
  ...template,
  metadata: { ...template.metadata, labels: { ...template.metadata?.labels, [HASH]: hash } },
})

export function resolveRollout(c: Cluster, deployment: Deployment): Rollout {
  const sets = claim(c, deployment, 'ReplicaSet')
  const template = withHash(deployment.spec.template, '')
  const current = sets.find(({ spec }) => isSameValue(withHash(spec.template, ''), template))
  const rollout = { deployment, current, old: sets.filter((set) => set !== current) }
  if (current) makeLatest(c, rollout, current)
  return rollout
}

/** A ReplicaSet that is used again, as after a rollback, gets the next revision and remembers its earlier ones. */
function makeLatest(c: Cluster, { deployment, old }: Rollout, set: ReplicaSet): void {
  const inherited = Object.entries(deployment.metadata.annotations ?? {}).filter(
    ([key]) => key !== LAST_APPLIED && !key.startsWith(PREFIX),
  )
  annotate(c, set, Object.fromEntries(inherited))
  const [own, next] = [getRevision(set), Math.max(0, ...old.map(getRevision)) + 1]
  if (own < next) {
    const history = set.metadata.annotations?.[HISTORY]
    if (own > 0) annotate(c, set, { [HISTORY]: history ? `${history},${own}` : String(own) })
    annotate(c, set, { [REVISION]: String(next) })
  }
  annotate(c, deployment, { [REVISION]: String(getRevision(set)) })
  if (set.spec.minReadySeconds !== deployment.spec.minReadySeconds) {
    set.spec.minReadySeconds = deployment.spec.minReadySeconds
    set.metadata.generation!++
    markChanged(c)
  }
}

/** Creates the ReplicaSet for the Deployment's template, without replicas. */
export function createCurrent(c: Cluster, rollout: Rollout, collisions = 0): ReplicaSet {
  const { deployment } = rollout
  const { selector, template: given } = structuredClone(deployment.spec)
  const hash = templateHash(given, collisions)
  const name = `${deployment.metadata.name.slice(0, MAX_NAME_LENGTH - hash.length - 1)}-${hash}`
  if (get(c, 'ReplicaSet', name)) return createCurrent(c, rollout, collisions + 1)
  const template = withHash(given, hash)
  rollout.current = insert<ReplicaSet>(c, {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: { name, labels: { ...template.metadata!.labels }, ownerReferences: ownedBy(deployment) },
    spec: { replicas: 0, selector: { ...selector, matchLabels: { ...selector.matchLabels, [HASH]: hash } }, template },
  })
  makeLatest(c, rollout, rollout.current)
  return rollout.current
}

/** Deletes the oldest revisions beyond `revisionHistoryLimit`, unless they still have pods. */
export function pruneHistory(c: Cluster, { deployment, old }: Rollout): void {
  const excess = Math.max(0, old.length - deployment.spec.revisionHistoryLimit)
  for (const { metadata, spec, status } of old.toSorted((a, b) => getRevision(a) - getRevision(b)).slice(0, excess))
    if (spec.replicas === 0 && !status?.replicas) remove(c, 'ReplicaSet', metadata.name)
}
