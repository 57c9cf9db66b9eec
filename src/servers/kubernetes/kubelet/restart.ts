import type { ContainerExit } from '../../../contract/cluster.ts'
import { SECOND } from '../../../lib/time.ts'
import { timestamp } from '../state.ts'
import { nextBackOff, setWaiting } from './start.ts'
import { getCurrentContainer, isInit, report, getContainerStatus, type PodContext } from './worker.ts'

/**
 * [KU6] What follows a container's end. Source: kubernetes/pkg/kubelet/kuberuntime/kuberuntime_manager.go,
 * computePodActions and doBackOff.
 */

/** The kubelet lists its containers once a second, so it acts on an exit up to this much later. */
const RELIST = SECOND
/** A container that has run for this long starts without a back-off. */
const RAN_WELL = 600 * SECOND

export function onContainerExit(r: PodContext, { code, outOfMemory }: ContainerExit): void {
  const { c, pod, worker } = r
  const { now } = c.host
  const reason = outOfMemory ? 'OOMKilled' : code === 0 ? 'Completed' : 'Error'
  const terminated = { exitCode: code, reason, startedAt: timestamp(c, worker.startedAt), finishedAt: timestamp(c) }
  const isInitialized = isInit(r) && code === 0
  Object.assign(getContainerStatus(r), { state: { terminated }, ready: isInitialized, started: false })
  Object.assign(worker, { phase: 'exited', due: now + RELIST, exitedAt: now, probes: {}, stopping: null })
  if (now - worker.startedAt > RAN_WELL) worker.backOff = 0
  const { restartPolicy } = pod.spec
  const isLast = restartPolicy === 'Never' || (restartPolicy === 'OnFailure' && code === 0)
  if (pod.metadata.deletionTimestamp !== undefined || (isLast && !isInitialized)) {
    worker.phase = 'over'
    pod.status!.phase = code === 0 && !isInitialized ? 'Succeeded' : 'Failed'
  } else if (isInitialized) Object.assign(worker, { phase: 'waiting', index: worker.index + 1, backOff: 0 })
}

/** The first restart is immediate. Each further one waits twice as long. */
export function scheduleRestart(r: PodContext): void {
  const { c, pod, worker } = r
  const { name } = getCurrentContainer(r)
  const { backOff, restartAt } = worker
  const due = restartAt ?? worker.exitedAt + backOff
  Object.assign(worker, { phase: 'waiting', due, backOff: restartAt === null ? nextBackOff(backOff) : 0 })
  if (restartAt !== null || due <= c.host.now) return
  const place = `${pod.metadata.name}_default(${worker.uid})`
  const seconds = backOff / SECOND
  const time = seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}m${seconds % 60}s`
  setWaiting(r, 'CrashLoopBackOff', `back-off ${time} restarting failed container=${name} pod=${place}`)
  report(r, 'Warning', 'BackOff', `Back-off restarting failed container ${name} in pod ${place}`)
}
