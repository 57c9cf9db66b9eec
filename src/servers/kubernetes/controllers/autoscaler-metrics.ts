import { type MetricTarget, parseQuantity, type Pod } from '../../../contract/kubernetes.ts'
import { type Ns, SECOND } from '../../../lib/time.ts'
import { type Cluster, toVirtualTime } from '../state.ts'
import { findCondition } from './conditions.ts'
import { sum } from './objects.ts'
import { isReady, readinessChanged } from './pods.ts'

/** From the pods' CPU use to a number of replicas. Source: pkg/controller/podautoscaler/replica_calculator.go */

const TOLERANCE = 0.1
const CPU_INITIALISATION = 300 * SECOND
const INITIAL_READINESS_DELAY = 30 * SECOND
/** metrics-server reports on a new container once it has run for this long. */
const MIN_METRICS_WINDOW = 10 * SECOND

/** The processor time that each running pod had used at one instant, by its uid. */
export interface Sample {
  t: Ns
  used: Map<string, Ns>
}

/** A pod's average use of CPU, from `since` until now. */
interface Usage {
  millicores: number
  since: Ns
}

export type Proposal = { replicas: number; current: MetricTarget } | { error: string }

const runningSince = ({ status }: Pod): string | undefined => status?.containerStatuses?.[0]?.state.running?.startedAt

export const sample = ({ host }: Cluster, pods: Pod[]): Sample => ({
  t: host.now,
  used: new Map(pods.filter(runningSince).map(({ metadata }) => [metadata.uid!, host.cpuTime(metadata.name)])),
})

export function usageBetween(c: Cluster, pods: Pod[], earlier: Sample, later: Sample): Map<Pod, Usage> {
  const usage = new Map<Pod, Usage>()
  for (const pod of pods.filter(runningSince)) {
    const [before, after = 0] = [earlier, later].map(({ used }) => used.get(pod.metadata.uid!))
    const since = before === undefined ? toVirtualTime(c, runningSince(pod)!) : earlier.t
    if (later.t - since < MIN_METRICS_WINDOW) continue
    usage.set(pod, { millicores: Math.ceil((Math.max(0, after - (before ?? 0)) * 1000) / (later.t - since)), since })
  }
  return usage
}

const millicoresOf = (quantity = ''): number => Math.round((parseQuantity(quantity) ?? 0) * 1000)
const requestOf = ({ spec }: Pod): string | undefined => spec.containers[0]!.resources?.requests?.['cpu']

/** Whether the pod's use may still be that of its start, and so says nothing about the load. */
function isWarmingUp(c: Cluster, pod: Pod, usage: Usage): boolean {
  if (!pod.status?.startTime || !findCondition(pod.status, 'Ready')) return true
  const [start, change] = [toVirtualTime(c, pod.status.startTime), readinessChanged(c, pod)]
  if (c.host.now < start + CPU_INITIALISATION) return !isReady(pod) || usage.since < change
  return !isReady(pod) && change < start + INITIAL_READINESS_DELAY
}

export function propose(
  c: Cluster,
  selected: Pod[],
  usage: Map<Pod, Usage>,
  { averageUtilization: percent, averageValue }: MetricTarget,
  replicas: number,
): Proposal {
  const failure = (cause: string): Proposal => ({
    error: `failed to get cpu ${percent ? 'utilization' : 'usage'}: ${cause}`,
  })
  if (usage.size === 0)
    return failure('unable to get metrics for resource cpu: no metrics returned from resource metrics API')

  const pods = selected.filter(({ metadata, status }) => !metadata.deletionTimestamp && status?.phase !== 'Failed')
  const missing = pods.filter((pod) => !usage.has(pod) && (pod.status?.phase ?? 'Pending') !== 'Pending')
  const measured = pods.filter((pod) => usage.has(pod) && !isWarmingUp(c, pod, usage.get(pod)!))
  if (measured.length === 0) return failure('did not receive metrics for targeted pods (pods might be unready)')
  const lacking = percent && selected.find((pod) => requestOf(pod) === undefined)
  if (lacking)
    return failure(
      `missing request for cpu in container ${lacking.spec.containers[0]!.name} of Pod ${lacking.metadata.name}`,
    )

  const requested = (some: Pod[]): number => sum(some, (pod) => millicoresOf(requestOf(pod)))
  if (percent && requested(measured) === 0) return failure('no metrics returned matched known pods')
  const target = percent ?? millicoresOf(averageValue)
  const levelOf = (used: number, some: Pod[]): number =>
    Math.floor(percent ? (used * 100) / requested(some) : used / some.length)
  const used = sum(measured, (pod) => usage.get(pod)!.millicores)
  const ratio = levelOf(used, measured) / target
  const current = {
    averageValue: quantityOf(Math.floor(used / measured.length)),
    ...(percent && { averageUtilization: levelOf(used, measured) }),
  }

  // Pods without a usable figure damp the change: they count as idle on the way up, and as busy on the way down.
  const counted = ratio > 1 ? pods : ratio < 1 ? [...measured, ...missing] : measured
  const busy = percent ? (requested(missing) * Math.max(100, percent)) / 100 : missing.length * target
  const damped = levelOf(ratio < 1 ? used + busy : used, counted) / target
  const wanted = Math.ceil(damped * counted.length)
  const tolerated = damped >= 1 - TOLERANCE && damped <= 1 + TOLERANCE
  const contrary = [damped - 1, wanted - replicas].some((change) => change * (ratio - 1) < 0)
  return { replicas: tolerated || (counted.length > measured.length && contrary) ? replicas : wanted, current }
}

const quantityOf = (millicores: number): string =>
  millicores % 1000 === 0 ? String(millicores / 1000) : `${millicores}m`
