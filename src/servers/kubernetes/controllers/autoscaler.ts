import {
  type Deployment,
  type HorizontalPodAutoscaler,
  matchesLabelSelector,
  type Pod,
} from '../../../contract/kubernetes.ts'
import { SECOND } from '../../../lib/time.ts'
import { notFound } from '../api-error.ts'
import { update } from '../api-server.ts'
import { type Cluster, getComponentState, requeueAt, timestamp } from '../state.ts'
import { markChanged, get, list, recordEvent } from '../store.ts'
import { appendHistory, type History, applyScalingLimits, LIMITS, applyStabilization } from './autoscaler-behaviour.ts'
import { propose, type Sample, sample, usageBetween } from './autoscaler-metrics.ts'
import { findCondition } from './conditions.ts'

/** The HorizontalPodAutoscaler. Source: pkg/controller/podautoscaler/horizontal.go */

const PERIOD = 15 * SECOND

interface Memory {
  sample: Sample
  recommendations: History
  /** Its own steps: the replicas that each has added or removed. */
  changes: History
}

/** One look at the metrics. */
interface Turn {
  c: Cluster
  autoscaler: HorizontalPodAutoscaler
  status: NonNullable<HorizontalPodAutoscaler['status']>
  memory: Memory
}

export function syncAutoscaler(c: Cluster, autoscaler: HorizontalPodAutoscaler): void {
  const { metadata, spec } = autoscaler
  const memories = getComponentState(c, 'autoscalers', () => new Map<string, Memory>())
  const target = get(c, 'Deployment', spec.scaleTargetRef.name)
  const pods = (): Pod[] =>
    list(c, 'Pod').filter((pod) => target && matchesLabelSelector(target.spec.selector, pod.metadata.labels))
  const memory = memories.get(metadata.uid!) ?? { sample: sample(c, pods()), recommendations: [], changes: [] }
  memories.set(metadata.uid!, memory)
  if (c.host.now >= memory.sample.t + PERIOD) {
    const earlier = memory.sample
    memory.sample = sample(c, pods())
    const turn = { c, autoscaler, memory, status: (autoscaler.status ??= { desiredReplicas: 0 }) }
    if (target) autoscale(turn, target, pods(), earlier)
    else {
      const { message } = notFound('Deployment', spec.scaleTargetRef.name)
      const cause = `the HPA controller was unable to get the target's current scale: ${message}`
      setCondition(turn, 'AbleToScale', false, 'FailedGetScale', cause)
      report(turn, 'Warning', 'FailedGetScale', message)
    }
    markChanged(c)
  }
  requeueAt(c, memory.sample.t + PERIOD)
}

function report({ c, autoscaler }: Turn, type: 'Normal' | 'Warning', reason: string, message: string): void {
  recordEvent(c, autoscaler, 'horizontal-pod-autoscaler', type, reason, message)
}

function setCondition({ c, status }: Turn, type: string, holds: boolean, reason: string, message: string): void {
  const next = { type, status: holds ? 'True' : 'False', reason, message } as const
  const old = findCondition(status, type)
  const lastTransitionTime = old?.status === next.status ? old.lastTransitionTime : timestamp(c)
  if (old) Object.assign(old, next, { lastTransitionTime })
  else status.conditions = [...(status.conditions ?? []), { ...next, lastTransitionTime }]
}

function autoscale(turn: Turn, target: Deployment, pods: Pod[], earlier: Sample): void {
  const { c, autoscaler, status, memory } = turn
  const { minReplicas, maxReplicas } = autoscaler.spec
  const { replicas } = target.spec
  const rescale = (size: number, reason: string): void => {
    status.desiredReplicas = size
    if (size === replicas) return
    update(c, { ...target, spec: { ...target.spec, replicas: size } })
    memory.changes = appendHistory(memory.changes, c.host.now, size - replicas)
    status.lastScaleTime = timestamp(c)
    const message = `the HPA controller was able to update the target scale to ${size}`
    setCondition(turn, 'AbleToScale', true, 'SucceededRescale', message)
    report(turn, 'Normal', 'SuccessfulRescale', `New size: ${size}; reason: ${reason}`)
  }
  const found = "the HPA controller was able to get the target's current scale"
  setCondition(turn, 'AbleToScale', true, 'SucceededGetScale', found)
  // The size that it finds counts as a recommendation, so a new autoscaler does not scale down at once.
  if (memory.recommendations.length === 0) memory.recommendations = [{ t: c.host.now, replicas }]
  status.currentReplicas = replicas
  delete status.currentMetrics

  if (replicas === 0) {
    const message = 'scaling is disabled since the replica count of the target is zero'
    setCondition(turn, 'ScalingActive', false, 'ScalingDisabled', message)
    status.desiredReplicas = 0
  } else if (replicas > maxReplicas) rescale(maxReplicas, 'Current number of replicas above Spec.MaxReplicas')
  else if (replicas < minReplicas) rescale(minReplicas, 'Current number of replicas below Spec.MinReplicas')
  else {
    const proposal = measure(turn, pods, earlier, replicas)
    if (!proposal) return
    const reason = proposal.replicas > replicas ? `${proposal.metric} above target` : 'All metrics below target'
    rescale(moderate(turn, replicas, proposal.replicas), reason)
  }
}

/** The highest number of replicas that a metric asks for; null, with warnings, if the metrics are unusable. */
function measure(turn: Turn, pods: Pod[], earlier: Sample, size: number): { replicas: number; metric: string } | null {
  const { c, autoscaler, status, memory } = turn
  const usage = usageBetween(c, pods, earlier, memory.sample)
  const proposals = autoscaler.spec.metrics.map(({ resource }) => propose(c, pods, usage, resource.target, size))
  const valid = proposals.filter((one) => 'replicas' in one)
  const errors = proposals.flatMap((one) => ('error' in one ? [one.error] : []))
  const best = valid.toSorted((a, b) => b.replicas - a.replicas)[0]
  for (const error of errors) report(turn, 'Warning', 'FailedGetResourceMetric', error)
  if (!best || (errors.length > 0 && best.replicas < size)) {
    const message = `the HPA was unable to compute the replica count: ${errors[0]}`
    setCondition(turn, 'ScalingActive', false, 'FailedGetResourceMetric', message)
    const invalid = `invalid metrics (${errors.length} invalid out of ${proposals.length})`
    const cause = `first error is: failed to get cpu resource metric value: ${errors[0]}`
    report(turn, 'Warning', 'FailedComputeMetricsReplicas', `${invalid}, ${cause}`)
    return null
  }
  status.currentMetrics = valid.map(({ current }) => ({ type: 'Resource', resource: { name: 'cpu', current } }))
  const metric = `cpu resource${'averageUtilization' in best.current ? ' utilization (percentage of request)' : ''}`
  const message = `the HPA was able to successfully calculate a replica count from ${metric}`
  setCondition(turn, 'ScalingActive', true, 'ValidMetricFound', message)
  return { replicas: best.replicas, metric }
}

/** Applies the stabilisation windows, and then the limits. */
function moderate(turn: Turn, replicas: number, proposed: number): number {
  const { c, autoscaler, memory } = turn
  const { spec } = autoscaler
  const wanted = applyStabilization(spec, memory.recommendations, c.host.now, replicas, proposed)
  memory.recommendations = appendHistory(memory.recommendations, c.host.now, proposed)
  const held = (than: string, extreme: string): string =>
    `recent recommendations were ${than} than current one, applying the ${extreme} recent recommendation`
  if (wanted > proposed) setCondition(turn, 'AbleToScale', true, 'ScaleDownStabilized', held('higher', 'highest'))
  else if (wanted < proposed) setCondition(turn, 'AbleToScale', true, 'ScaleUpStabilized', held('lower', 'lowest'))
  else setCondition(turn, 'AbleToScale', true, 'ReadyForNewScale', 'recommended size matches current size')
  const [size, reason] = applyScalingLimits(spec, memory.changes, c.host.now, replicas, wanted)
  setCondition(turn, 'ScalingLimited', size !== wanted, reason, LIMITS[reason])
  return size
}
