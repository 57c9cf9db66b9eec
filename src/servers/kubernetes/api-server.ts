import type { Job, Kind, KubeObject, ObjectOf, Pod } from '../../contract/kubernetes.ts'
import { listProcessNames } from '../../contract/lab.ts'
import { withDefaults } from '../../lab/kubernetes/defaults.ts'
import { invalidMessage, validate, validateUpdate } from '../../lab/kubernetes/validation.ts'
import { SECOND } from '../../lib/time.ts'
import { alreadyExists, ApiError, notFound } from './api-error.ts'
import { newUid, isSameValue, sortedJson } from './identity.ts'
import { assignAddresses, keepAddresses } from './service-addresses.ts'
import { type Cluster, toVirtualTime, timestamp } from './state.ts'
import { markChanged, get, list } from './store.ts'
import { hasOtherItems, threeWayMerge, pickManifestFields } from './three-way-merge.ts'

/** Creating, changing and deleting objects. A refusal is an `ApiError`, and changes no object. */

export { ApiError }

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'
const HAS_GENERATION = new Set<Kind>(['Deployment', 'StatefulSet', 'ReplicaSet', 'Job', 'CronJob', 'Pod', 'Ingress'])

const tableOf = ({ state }: Cluster, kind: Kind): Map<string, KubeObject> => state.objects[kind]
const specOf = (object: KubeObject): unknown => ('spec' in object ? object.spec : null)

function existing<K extends Kind>(c: Cluster, kind: K, name: string): ObjectOf<K> {
  const object = get(c, kind, name)
  if (!object) throw notFound(kind, name)
  return object
}

/** A copy with its defaults, and without what only the server may set. */
function admitted<T extends KubeObject>(object: T): T {
  const copy = withDefaults(object)
  const { name, labels, annotations } = copy.metadata
  copy.metadata = { name, namespace: 'default', ...(labels && { labels }), ...(annotations && { annotations }) }
  Reflect.deleteProperty(copy, 'status')
  return copy
}

function refuseIfInvalid(object: KubeObject, errors: ReturnType<typeof validate>): void {
  if (errors.length > 0) throw new ApiError('Invalid', invalidMessage(object, errors))
}

/** The log knows a process only by its name, so such a pod could speak for the service. */
export const runsBeside = ({ host }: Cluster, name: string): boolean =>
  host.lab.services.some((service) => !service.workload && listProcessNames(service).includes(name))

function refuseNameOfService(c: Cluster, { metadata: { name } }: Pod): void {
  if (runsBeside(c, name))
    throw new ApiError('AlreadyExists', `"${name}" already runs beside the cluster. Give the pod another name`)
}

/** Stores a new object as it is, and returns it. For controllers, whose objects are valid by construction. */
export function insert<T extends KubeObject>(c: Cluster, object: T): T {
  const { kind, metadata } = object
  metadata.namespace = 'default'
  metadata.uid = newUid(c, kind, metadata.name)
  metadata.creationTimestamp = timestamp(c)
  if (HAS_GENERATION.has(kind)) metadata.generation = 1
  tableOf(c, kind).set(metadata.name, object)
  markChanged(c)
  return object
}

/** Stores a copy of the object, and returns that. */
export function create<T extends KubeObject>(c: Cluster, object: T): T {
  const next = admitted(object)
  refuseIfInvalid(next, validate(next))
  if (get(c, next.kind, next.metadata.name)) throw alreadyExists(next.kind, next.metadata.name)
  if (next.kind === 'Pod') refuseNameOfService(c, next)
  if (next.kind === 'Service') assignAddresses(c, next)
  insert(c, next)
  if (next.kind === 'Job') generateSelector(next)
  return next
}

/** Source: pkg/registry/batch/job/strategy.go */
function generateSelector({ metadata, spec }: Job): void {
  const { name, uid = '' } = metadata
  const labels = {
    ...spec.template.metadata?.labels,
    'batch.kubernetes.io/controller-uid': uid,
    'batch.kubernetes.io/job-name': name,
    'controller-uid': uid,
    'job-name': name,
  }
  spec.template.metadata = { ...spec.template.metadata, labels }
  spec.selector = { matchLabels: { 'batch.kubernetes.io/controller-uid': uid } }
  metadata.labels ??= { ...labels }
}

/** Replaces an object, except for its status. Pass a changed copy. Returns whether anything has changed. */
export function update(c: Cluster, object: KubeObject): boolean {
  const old = existing(c, object.kind, object.metadata.name)
  const next = admitted(object)
  const { labels: _labels, annotations, ...assigned } = old.metadata
  Object.assign(next.metadata, assigned)
  if ('status' in old) Object.assign(next, { status: old.status })
  if (next.kind === 'Service' && old.kind === 'Service') keepAddresses(old, next)

  refuseIfInvalid(next, validateUpdate(old, next))
  if (next.kind === 'Service') assignAddresses(c, next)
  if (isSameValue(old, next)) return false

  // A Deployment's annotations count because they are copied to its ReplicaSet.
  const annotated = next.kind === 'Deployment' && !isSameValue(annotations, next.metadata.annotations)
  if (next.metadata.generation && (annotated || !isSameValue(specOf(old), specOf(next)))) next.metadata.generation++
  tableOf(c, next.kind).set(next.metadata.name, next)
  markChanged(c)
  return true
}

/**
 * Client-side apply. `object` has its defaults, and `given` is the manifest as written. A field that the manifest
 * omits keeps its live value, unless the manifest applied before had it.
 */
export function apply(c: Cluster, object: KubeObject, given: unknown): 'created' | 'configured' | 'unchanged' {
  const manifest = given as KubeObject
  const metadata = { ...manifest.metadata, namespace: 'default', annotations: { ...manifest.metadata.annotations } }
  delete metadata.annotations[LAST_APPLIED]
  const recorded = <T extends KubeObject>(next: T): T => {
    const annotations = { ...next.metadata.annotations, [LAST_APPLIED]: `${sortedJson({ ...manifest, metadata })}\n` }
    return { ...next, metadata: { ...next.metadata, annotations } }
  }

  const live = get(c, object.kind, object.metadata.name)
  if (!live) {
    create(c, recorded(object))
    return 'created'
  }
  const previous = JSON.parse(live.metadata.annotations?.[LAST_APPLIED] ?? '{}') as Partial<KubeObject>
  // The record always has `annotations`, which must not take those of the controllers with it.
  const next = recorded(
    (manifest.apiVersion === object.apiVersion ? pickManifestFields(object, given) : object) as KubeObject,
  )
  if (next.kind === 'Secret' && object.kind === 'Secret' && object.data) next.data = object.data
  const merged = threeWayMerge(live, previous, next) as KubeObject
  return update(c, merged) || hasOtherItems(merged, next) ? 'configured' : 'unchanged'
}

/** Deletes an object and all that it owns. A Pod stays, marked for deletion, until the kubelet purges it. */
export function remove(c: Cluster, kind: Kind, name: string, graceSeconds?: number): void {
  const object: KubeObject = existing(c, kind, name)
  if (object.kind === 'Pod') return markForDeletion(c, object, graceSeconds)
  tableOf(c, kind).delete(name)
  markChanged(c)
  for (const { kind, metadata } of [...list(c, 'ReplicaSet'), ...list(c, 'Job'), ...list(c, 'Pod')])
    if (metadata.ownerReferences?.[0]?.uid === object.metadata.uid) remove(c, kind, metadata.name)
}

/**
 * `deletionTimestamp` is the end of the grace period, which a second deletion can only shorten.
 * Source: k8s.io/apiserver/pkg/registry/rest/delete.go
 */
function markForDeletion(c: Cluster, { metadata, spec, status }: Pod, graceSeconds?: number): void {
  const { deletionTimestamp, deletionGracePeriodSeconds: earlier = 0 } = metadata
  if (deletionTimestamp && (graceSeconds === undefined || graceSeconds >= earlier)) return
  const ended = status?.phase === 'Succeeded' || status?.phase === 'Failed'
  const grace = ended ? 0 : (graceSeconds ?? spec.terminationGracePeriodSeconds)
  const requested = deletionTimestamp ? toVirtualTime(c, deletionTimestamp) - earlier * SECOND : c.host.now
  metadata.deletionTimestamp = timestamp(c, Math.max(c.host.now, requested + grace * SECOND))
  metadata.deletionGracePeriodSeconds = grace
  markChanged(c)
}

/** The kubelet's last step, once the pod's containers have ended. */
export function purgePod(c: Cluster, name: string): void {
  if (c.state.objects.Pod.delete(name)) markChanged(c)
}
