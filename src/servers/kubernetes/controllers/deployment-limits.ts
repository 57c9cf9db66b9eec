import type { Deployment, IntOrString } from '../../../contract/kubernetes.ts'

/** How far a rollout may stray from `replicas`. Source: pkg/controller/deployment/util/deployment_util.go */
export function computeRolloutLimits({ spec: { replicas, strategy } }: Deployment): {
  surge: number
  unavailable: number
} {
  if (!strategy.rollingUpdate) return { surge: 0, unavailable: 0 }
  const scaled = (value: IntOrString, round: (x: number) => number): number =>
    typeof value === 'number' ? value : round((Number.parseInt(value, 10) * replicas) / 100)
  const surge = scaled(strategy.rollingUpdate.maxSurge, Math.ceil)
  const unavailable = scaled(strategy.rollingUpdate.maxUnavailable, Math.floor)
  // If rounding makes both zero, the rollout could never begin.
  return { surge, unavailable: Math.min(replicas, surge === 0 && unavailable === 0 ? 1 : unavailable) }
}
