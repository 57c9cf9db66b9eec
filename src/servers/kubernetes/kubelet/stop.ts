import { SECOND } from '../../../lib/time.ts'
import { toContainerAction, parseSleepSeconds } from './actions.ts'
import { attempt } from './attempts.ts'
import { getCurrentContainer, isInit, report, type PodContext } from './worker.ts'

/**
 * [KU6] Stopping a container: the preStop hook, then SIGTERM, then SIGKILL. The hook's time counts towards the grace
 * period. Source: kubernetes/pkg/kubelet/kuberuntime/kuberuntime_container.go, killContainer.
 */

/** The time between SIGTERM and SIGKILL if the hook has used up the grace period. */
const MIN_GRACE_PERIOD = 2 * SECOND

export function stopContainer(r: PodContext, why: string): void {
  const { c, pod, worker } = r
  const { now } = c.host
  const grace = (pod.metadata.deletionGracePeriodSeconds ?? pod.spec.terminationGracePeriodSeconds) * SECOND
  // Readiness is still probed while a container stops.
  delete worker.probes.liveness
  delete worker.probes.startup
  report(r, 'Normal', 'Killing', why)
  const hook = isInit(r) || grace === 0 ? undefined : getCurrentContainer(r).lifecycle?.preStop
  const sleep = hook ? parseSleepSeconds(hook) : 0
  const action = hook && sleep === null ? toContainerAction(getCurrentContainer(r), hook) : null
  const isActing = action !== null && typeof action !== 'string'
  if (isActing) attempt(r, 'preStop', action, grace)
  else if (action !== null) onHookEnd(r, action)
  const hookTime = isActing ? grace : Math.min(grace, Math.round((sleep ?? 0) * SECOND))
  worker.stopping = { deadline: now + grace, hookUntil: now + hookTime }
}

export function onHookEnd(r: PodContext, error: string | null): void {
  const { stopping } = r.worker
  if (error !== null) report(r, 'Warning', 'FailedPreStopHook', `PreStopHook failed: ${error}`)
  if (stopping && stopping.hookUntil !== null) stopping.hookUntil = r.c.host.now
}

export function signalIfDue({ c: { host }, pod, worker: { stopping } }: PodContext): void {
  if (!stopping || stopping.hookUntil === null || stopping.hookUntil > host.now) return
  stopping.hookUntil = null
  host.stopContainer(pod.metadata.name, Math.max(MIN_GRACE_PERIOD, stopping.deadline - host.now))
}
