import type { Job, KubeObject, Pod, ReplicaSet } from '../../../contract/kubernetes.ts'
import { withDefaults } from '../../../lab/kubernetes/defaults.ts'
import type { Ns } from '../../../lib/time.ts'
import { insert, remove } from '../api-server.ts'
import { newPodName } from '../identity.ts'
import { type Cluster, getComponentState, toVirtualTime } from '../state.ts'
import { recordEvent } from '../store.ts'
import { findCondition, isTrue } from './conditions.ts'
import { ownedBy } from './objects.ts'

/** Creating and deleting the pods of a ReplicaSet or a Job. Source: pkg/controller/controller_utils.go */

/** Far more than a lab can run. It keeps a slip such as `replicas: 30000` from freezing the page. */
export const POD_QUOTA = 200

export const hasEnded = ({ status }: Pod): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed'
export const isActive = (pod: Pod): boolean => !hasEnded(pod) && !pod.metadata.deletionTimestamp
export const isReady = ({ status }: Pod): boolean => isTrue(status, 'Ready')

/** When the pod last became ready, or stopped being so. */
export const readinessChanged = (c: Cluster, { metadata, status }: Pod): Ns =>
  toVirtualTime(c, findCondition(status, 'Ready')?.lastTransitionTime ?? metadata.creationTimestamp!)

const controllerOf = ({ kind }: KubeObject): string => `${kind.toLowerCase()}-controller`

export function createPods(c: Cluster, owner: ReplicaSet | Job, count: number): Pod[] {
  const created: Pod[] = []
  while (created.length < count) {
    if (c.state.objects.Pod.size >= POD_QUOTA) {
      reportQuota(c, owner)
      break
    }
    const { metadata, spec } = owner.spec.template
    const name = newPodName(c, owner.metadata.name)
    const pod: Pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { ...metadata, name, ownerReferences: ownedBy(owner) },
      spec,
    }
    created.push(insert(c, withDefaults(pod)))
    recordEvent(c, owner, controllerOf(owner), 'Normal', 'SuccessfulCreate', `Created pod: ${name}`)
  }
  return created
}

export function reportQuota(c: Cluster, owner: KubeObject): void {
  const reported = getComponentState(c, 'quota', () => new Set<string>())
  const key = `${owner.metadata.uid}/${owner.metadata.generation}`
  if (reported.has(key)) return
  reported.add(key)
  const message = `Error creating: exceeded quota: a lab holds at most ${POD_QUOTA} pods. Ask for fewer.`
  recordEvent(c, owner, controllerOf(owner), 'Warning', 'FailedCreate', message)
}

export function deletePods(c: Cluster, owner: ReplicaSet | Job, pods: Pod[]): void {
  for (const { name } of pods.map(({ metadata }) => metadata)) {
    remove(c, 'Pod', name)
    recordEvent(c, owner, controllerOf(owner), 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`)
  }
}

/**
 * The least valuable pod first: pending before running, unready before ready, then by deletion cost, ready for less
 * time, restarted more often, and younger. Times count as equal within a power of two, and then the uid decides.
 */
export function sortForDeletion(c: Cluster, pods: Pod[]): Pod[] {
  const running = (pod: Pod): number => Number(pod.status?.phase === 'Running')
  const cost = (pod: Pod): number =>
    Number(pod.metadata.annotations?.['controller.kubernetes.io/pod-deletion-cost']) || 0
  const restarts = (pod: Pod): number => pod.status?.containerStatuses?.[0]?.restartCount ?? 0
  const created = (c: Cluster, pod: Pod): Ns => toVirtualTime(c, pod.metadata.creationTimestamp!)
  const magnitude = (t: Ns): number => (t < c.host.now ? (c.host.now - t).toString(2).length : 0)
  const laterFirst = (a: Pod, b: Pod, time: typeof created): number => {
    if (time(c, a) === time(c, b)) return 0
    return magnitude(time(c, a)) - magnitude(time(c, b)) || (a.metadata.uid! < b.metadata.uid! ? -1 : 1)
  }
  return pods.toSorted(
    (a, b) =>
      running(a) - running(b) ||
      Number(isReady(a)) - Number(isReady(b)) ||
      cost(a) - cost(b) ||
      (isReady(a) ? laterFirst(a, b, readinessChanged) : 0) ||
      restarts(b) - restarts(a) ||
      laterFirst(a, b, created),
  )
}
