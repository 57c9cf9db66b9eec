import type { HorizontalPodAutoscaler, Job, LabelSelector, Pod, PodTemplate } from '../../../../contract/kubernetes.ts'
import { podStatus } from '../../pod-status.ts'
import { toVirtualTime, type Cluster } from '../../state.ts'
import type { Endpoints } from '../derived-objects.ts'
import type { Item, ItemOf } from '../resources.ts'
import { formatLabels, formatSelector } from '../selector.ts'
import { age, humanDuration } from './layout.ts'

/** The tables of `kubectl get`. Source: pkg/printers/internalversion/printers.go. */

/** Cells by their column's title, in order. */
type Cells = Record<string, string | number>

export const NODE = 'lab'

const ageOf = (c: Cluster, { metadata }: Item): string => age(c, metadata.creationTimestamp)

const containerCells = (template: PodTemplate): Cells => ({
  CONTAINERS: template.spec.containers.map(({ name }) => name).join(','),
  IMAGES: template.spec.containers.map(({ image }) => image).join(','),
})

const templateCells = ({ template, selector }: { template: PodTemplate; selector?: LabelSelector }): Cells => ({
  ...containerCells(template),
  SELECTOR: formatSelector(selector),
})

const COLUMNS: { [K in Item['kind']]: (item: ItemOf<K>, c: Cluster, wide: boolean) => Cells } = {
  Pod: (pod, c, wide) => ({
    READY: `${pod.status?.containerStatuses?.filter(({ ready }) => ready).length ?? 0}/${pod.spec.containers.length}`,
    STATUS: podStatus(pod),
    RESTARTS: restartsOf(c, pod),
    AGE: ageOf(c, pod),
    ...(wide && { IP: pod.status?.podIP ?? '<none>', NODE, 'NOMINATED NODE': '<none>', 'READINESS GATES': '<none>' }),
  }),
  Service: (service, c, wide) => ({
    TYPE: service.spec.type,
    'CLUSTER-IP': service.spec.clusterIP ?? '<none>',
    'EXTERNAL-IP': service.spec.type === 'LoadBalancer' ? 'localhost' : '<none>',
    'PORT(S)':
      service.spec.ports.map(({ port, nodePort }) => `${port}${nodePort ? `:${nodePort}` : ''}/TCP`).join(',') ||
      '<none>',
    AGE: ageOf(c, service),
    ...(wide && { SELECTOR: formatLabels(service.spec.selector) }),
  }),
  Deployment: (deployment, c, wide) => ({
    READY: `${deployment.status?.readyReplicas ?? 0}/${deployment.spec.replicas}`,
    'UP-TO-DATE': deployment.status?.updatedReplicas ?? 0,
    AVAILABLE: deployment.status?.availableReplicas ?? 0,
    AGE: ageOf(c, deployment),
    ...(wide && templateCells(deployment.spec)),
  }),
  ReplicaSet: (set, c, wide) => ({
    DESIRED: set.spec.replicas,
    CURRENT: set.status?.replicas ?? 0,
    READY: set.status?.readyReplicas ?? 0,
    AGE: ageOf(c, set),
    ...(wide && templateCells(set.spec)),
  }),
  StatefulSet: (set, c, wide) => ({
    READY: `${set.status?.readyReplicas ?? 0}/${set.spec.replicas}`,
    AGE: ageOf(c, set),
    ...(wide && containerCells(set.spec.template)),
  }),
  CronJob: (cronJob, c, wide) => ({
    SCHEDULE: cronJob.spec.schedule,
    TIMEZONE: cronJob.spec.timeZone ?? '<none>',
    SUSPEND: cronJob.spec.suspend ? 'True' : 'False',
    ACTIVE: cronJob.status?.active?.length ?? 0,
    'LAST SCHEDULE': cronJob.status?.lastScheduleTime ? age(c, cronJob.status.lastScheduleTime) : '<none>',
    AGE: ageOf(c, cronJob),
    ...(wide && templateCells(cronJob.spec.jobTemplate.spec)),
  }),
  HorizontalPodAutoscaler: (scaler, c) => ({
    REFERENCE: `${scaler.spec.scaleTargetRef.kind}/${scaler.spec.scaleTargetRef.name}`,
    TARGETS: metricsOf(scaler),
    MINPODS: scaler.spec.minReplicas,
    MAXPODS: scaler.spec.maxReplicas,
    REPLICAS: scaler.status?.currentReplicas ?? 0,
    AGE: ageOf(c, scaler),
  }),
  Job: (job, c, wide) => ({
    STATUS: jobStatus(job),
    COMPLETIONS: completionsOf(job),
    DURATION: formatJobDuration(c, job),
    AGE: ageOf(c, job),
    ...(wide && templateCells(job.spec)),
  }),
  Ingress: (ingress, c) => ({
    CLASS: ingress.spec.ingressClassName ?? '<none>',
    HOSTS: (ingress.spec.rules ?? []).flatMap(({ host }) => host || []).join(',') || '*',
    ADDRESS: 'localhost',
    PORTS: 80,
    AGE: ageOf(c, ingress),
  }),
  ConfigMap: (map, c) => ({ DATA: Object.keys(map.data ?? {}).length, AGE: ageOf(c, map) }),
  Secret: (secret, c) => ({ TYPE: secret.type, DATA: Object.keys(secret.data ?? {}).length, AGE: ageOf(c, secret) }),
  Endpoints: (endpoints, c) => ({ ENDPOINTS: addressesOf(endpoints), AGE: ageOf(c, endpoints) }),
  Event: (event, c, wide) => ({
    'LAST SEEN': age(c, event.lastTimestamp),
    TYPE: event.type,
    REASON: event.reason,
    OBJECT: `${event.involvedObject.kind.toLowerCase()}/${event.involvedObject.name}`,
    ...(wide && { SUBOBJECT: '', SOURCE: event.source.component }),
    MESSAGE: event.message.trim().replace(/\n.*/s, '...'),
    ...(wide && { 'FIRST SEEN': age(c, event.firstTimestamp), COUNT: event.count, NAME: event.metadata.name }),
  }),
}

export function buildRowCells(c: Cluster, item: Item, name: string, wide: boolean): Cells {
  const cells = COLUMNS[item.kind](item as never, c, wide)
  return item.kind === 'Event' ? cells : { NAME: name, ...cells }
}

/** While a pod initialises, the restarts are those of its init containers. */
function restartsOf(c: Cluster, { status }: Pod): string {
  const { initContainerStatuses: first = [], containerStatuses: main = [] } = status ?? {}
  const statuses = first.some(({ state }) => state.terminated?.exitCode !== 0) ? first : main
  const count = statuses.reduce((sum, { restartCount }) => sum + restartCount, 0)
  const last = statuses.flatMap(({ lastState }) => lastState.terminated?.finishedAt ?? []).sort()
  return count > 0 && last.length > 0 ? `${count} (${age(c, last.at(-1))} ago)` : String(count)
}

function metricsOf({ spec, status }: HorizontalPodAutoscaler): string {
  const metrics = spec.metrics.map(({ resource: { name, target } }, index) => {
    const current = status?.currentMetrics?.[index]?.resource?.current
    if (target.averageValue !== undefined)
      return `${name}: ${current?.averageValue ?? '<unknown>'}/${target.averageValue}`
    const used = current?.averageUtilization
    return `${name}: ${used === undefined ? '<unknown>' : `${used}%`}/${target.averageUtilization}%`
  })
  return metrics.join(', ') || '<none>'
}

const jobStatus = ({ status }: Job): string =>
  ['Complete', 'Failed', 'FailureTarget', 'SuccessCriteriaMet'].find((type) =>
    status?.conditions?.some((one) => one.type === type && one.status === 'True'),
  ) ?? 'Running'

function completionsOf({ spec, status }: Job): string {
  const parallel = spec.completions === undefined && spec.parallelism > 1 ? ` of ${spec.parallelism}` : ''
  return `${status?.succeeded ?? 0}/${spec.completions ?? 1}${parallel}`
}

export function formatJobDuration(c: Cluster, { status }: Job): string {
  if (!status?.startTime) return ''
  return humanDuration(
    (status.completionTime ? toVirtualTime(c, status.completionTime) : c.host.now) - toVirtualTime(c, status.startTime),
  )
}

function addressesOf({ subsets }: Endpoints): string {
  if (!subsets) return '<none>'
  return firstThree(
    subsets.flatMap(({ ports, addresses = [] }) =>
      ports.flatMap(({ port }) => addresses.map(({ ip }) => `${ip}:${port}`)),
    ),
  )
}

export const firstThree = (all: string[]): string =>
  all.slice(0, 3).join(',') + (all.length > 3 ? ` + ${all.length - 3} more...` : '')
