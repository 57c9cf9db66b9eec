import type { HorizontalPodAutoscaler, ScalingRules } from '../../../contract/kubernetes.ts'
import { type Ns, SECOND } from '../../../lib/time.ts'
import { sum } from './objects.ts'

/** How fast an autoscaler follows its metric. Source: pkg/controller/podautoscaler/horizontal.go */

type Spec = HorizontalPodAutoscaler['spec']

const SCALE_DOWN_WINDOW_SECONDS = 300
/** The API allows no longer window or period. */
const MAX_WINDOW_SECONDS = 3600

export type History = { t: Ns; replicas: number }[]

const within = (history: History, now: Ns, seconds: number): History =>
  history.filter(({ t }) => t > now - seconds * SECOND)

export const appendHistory = (history: History, t: Ns, replicas: number): History => [
  ...within(history, t, MAX_WINDOW_SECONDS),
  { t, replicas },
]

/** Scales down no further than the highest recent recommendation, and up no further than the lowest. */
export function applyStabilization(
  { behavior }: Spec,
  earlier: History,
  now: Ns,
  replicas: number,
  proposed: number,
): number {
  const recent = (seconds: number): number[] => [proposed, ...within(earlier, now, seconds).map((one) => one.replicas)]
  const highest = Math.max(...recent(behavior?.scaleDown?.stabilizationWindowSeconds ?? SCALE_DOWN_WINDOW_SECONDS))
  if (!behavior) return highest
  const lowest = Math.min(...recent(behavior.scaleUp?.stabilizationWindowSeconds ?? 0))
  return Math.min(Math.max(replicas, lowest), highest)
}

/** The furthest that the policies allow in one direction. `changes` are the autoscaler's earlier steps. */
function reach(rules: ScalingRules, direction: 1 | -1, changes: History, now: Ns, replicas: number): number {
  if (rules.selectPolicy === 'Disabled') return replicas
  const steps = rules.policies!.map(({ type, value, periodSeconds }) => {
    const start = replicas - sum(within(changes, now, periodSeconds), (change) => change.replicas)
    const round = direction > 0 ? Math.ceil : Math.trunc
    const end = type === 'Pods' ? start + direction * value : round(start * (1 + (direction * value) / 100))
    return direction * (end - replicas)
  })
  return replicas + direction * Math.max(0, rules.selectPolicy === 'Min' ? Math.min(...steps) : Math.max(...steps))
}

export const LIMITS = {
  DesiredWithinRange: 'the desired count is within the acceptable range',
  TooFewReplicas: 'the desired replica count is less than the minimum replica count',
  TooManyReplicas: 'the desired replica count is more than the maximum replica count',
  ScaleUpLimit: 'the desired replica count is increasing faster than the maximum scale rate',
  ScaleDownLimit: 'the desired replica count is decreasing faster than the maximum scale rate',
}

/** Without `behavior`, one step may double the replicas or raise them to four, and may remove any number. */
export function applyScalingLimits(
  { behavior, minReplicas, maxReplicas }: Spec,
  changes: History,
  now: Ns,
  replicas: number,
  wanted: number,
): [replicas: number, reason: keyof typeof LIMITS] {
  const most = behavior ? reach(behavior.scaleUp!, 1, changes, now, replicas) : Math.max(2 * replicas, 4)
  const least = behavior ? reach(behavior.scaleDown!, -1, changes, now, replicas) : 0
  if (wanted > Math.min(most, maxReplicas))
    return most < maxReplicas ? [most, 'ScaleUpLimit'] : [maxReplicas, 'TooManyReplicas']
  if (wanted < Math.max(least, minReplicas))
    return least > minReplicas ? [least, 'ScaleDownLimit'] : [minReplicas, 'TooFewReplicas']
  return [wanted, 'DesiredWithinRange']
}
