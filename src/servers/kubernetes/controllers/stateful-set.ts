import type { Pod, PodTemplate, StatefulSet } from '../../../contract/kubernetes.ts'
import { withDefaults } from '../../../lab/kubernetes/defaults.ts'
import { buildStatefulPodTemplate } from '../../../lab/kubernetes/stateful-set.ts'
import { SECOND } from '../../../lib/time.ts'
import { insert, remove, runsBeside } from '../api-server.ts'
import { templateHash } from '../identity.ts'
import { getComponentState, requeueAt, type Cluster } from '../state.ts'
import { get, list, recordEvent, recordOnce } from '../store.ts'
import { nonZero, ownedBy, setStatus } from './objects.ts'
import { hasEnded, isActive, isReady, POD_QUOTA, readinessChanged, reportQuota } from './pods.ts'

/** [KU13] Keeps pods with numbers, names and claims of their own. Source: pkg/controller/statefulset/stateful_set_control.go */

const REVISION = 'controller-revision-hash'
const FROM = 'statefulset-controller'

const ordinalOf = ({ metadata }: Pod): number => Number(metadata.name.split('-').at(-1))
const revisionOf = ({ metadata }: Pod): string | undefined => metadata.labels?.[REVISION]
const nameOf = (set: StatefulSet, template: PodTemplate): string => `${set.metadata.name}-${templateHash(template, 0)}`

/** In the order of their numbers. */
const podsOfSet = (c: Cluster, { metadata: { uid } }: StatefulSet): Pod[] =>
  list(c, 'Pod')
    .filter(({ metadata }) => metadata.ownerReferences?.[0]?.uid === uid)
    .sort((a, b) => ordinalOf(a) - ordinalOf(b))

export function syncStatefulSet(c: Cluster, set: StatefulSet): void {
  const { uid = '', generation } = set.metadata
  // By its uid, the template that all of a set's pods last had.
  const templates = getComponentState(c, 'stateful-sets', () => new Map<string, PodTemplate>())
  if (!templates.has(uid)) templates.set(uid, set.spec.template)
  const isAvailable = (pod: Pod): boolean => {
    if (!isActive(pod) || !isReady(pod)) return false
    const from = readinessChanged(c, pod) + (set.spec.minReadySeconds ?? 0) * SECOND
    if (from > c.host.now) requeueAt(c, from)
    return from <= c.host.now
  }
  managePods(c, set, templates.get(uid)!, isAvailable)

  const pods = podsOfSet(c, set)
  const count = (revision: string): number => pods.filter((pod) => isActive(pod) && revisionOf(pod) === revision).length
  const [updateRevision, readyReplicas] = [nameOf(set, set.spec.template), pods.filter(isReady).length]
  if ([count(updateRevision), readyReplicas, pods.length].every((one) => one === set.spec.replicas))
    templates.set(uid, set.spec.template)
  const currentRevision = nameOf(set, templates.get(uid)!)
  setStatus(c, set, {
    observedGeneration: generation,
    replicas: pods.length,
    availableReplicas: pods.filter(isAvailable).length,
    ...nonZero({ readyReplicas, currentReplicas: count(currentRevision), updatedReplicas: count(updateRevision) }),
    currentRevision,
    updateRevision,
  })
}

/** Creates pods upwards, removes and then updates them downwards. Unless they are `Parallel`, each waits for the last. */
function managePods(c: Cluster, set: StatefulSet, current: PodTemplate, isAvailable: (pod: Pod) => boolean): void {
  const { replicas, template, podManagementPolicy, updateStrategy } = set.spec
  const isOrdered = podManagementPolicy === 'OrderedReady'
  const partition = updateStrategy.rollingUpdate?.partition ?? 0
  const pods = podsOfSet(c, set)
  for (let ordinal = 0; ordinal < Math.min(replicas, POD_QUOTA + 1); ordinal++) {
    const pod = pods.find((one) => ordinalOf(one) === ordinal)
    if (!pod) createPod(c, set, ordinal, ordinal < partition ? current : template)
    else if (hasEnded(pod)) deletePod(c, set, pod)
    if (isOrdered && !(pod && isAvailable(pod))) return
  }
  for (const pod of pods.filter((one) => ordinalOf(one) >= replicas).reverse()) {
    deletePod(c, set, pod)
    if (isOrdered) return
  }
  if (updateStrategy.type === 'OnDelete') return
  for (let ordinal = replicas - 1; ordinal >= partition; ordinal--) {
    const pod = pods.find((one) => ordinalOf(one) === ordinal)
    if (pod && revisionOf(pod) !== nameOf(set, template)) return deletePod(c, set, pod)
    if (!pod || !isAvailable(pod)) return
  }
}

function createPod(c: Cluster, set: StatefulSet, ordinal: number, template: PodTemplate): void {
  const name = `${set.metadata.name}-${ordinal}`
  // The pod of a deleted set with the same name may still be terminating.
  if (get(c, 'Pod', name)) return
  if (c.state.objects.Pod.size >= POD_QUOTA) return reportQuota(c, set)
  if (runsBeside(c, name))
    return recordOnce(
      c,
      set,
      FROM,
      'Warning',
      'FailedCreate',
      `"${name}" already runs beside the cluster. Rename one of them`,
    )
  const { metadata, spec } = buildStatefulPodTemplate({ ...set, spec: { ...set.spec, template } }, name)
  const labels = {
    ...metadata?.labels,
    'apps.kubernetes.io/pod-index': String(ordinal),
    [REVISION]: nameOf(set, template),
    'statefulset.kubernetes.io/pod-name': name,
  }
  const pod: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, name, labels, ownerReferences: ownedBy(set) },
    spec: { ...spec, hostname: name, subdomain: set.spec.serviceName },
  }
  insert(c, withDefaults(pod))
  recordEvent(
    c,
    set,
    FROM,
    'Normal',
    'SuccessfulCreate',
    `create Pod ${name} in StatefulSet ${set.metadata.name} successful`,
  )
}

function deletePod(c: Cluster, set: StatefulSet, { metadata: { name, deletionTimestamp } }: Pod): void {
  if (deletionTimestamp) return
  remove(c, 'Pod', name)
  recordEvent(
    c,
    set,
    FROM,
    'Normal',
    'SuccessfulDelete',
    `delete Pod ${name} in StatefulSet ${set.metadata.name} successful`,
  )
}
