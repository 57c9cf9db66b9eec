import type { ContainerExit, PodResponse } from '../../../contract/cluster.ts'
import type { Ns } from '../../../lib/time.ts'
import { purgePod } from '../api-server.ts'
import { timestamp, type Cluster } from '../state.ts'
import { markChanged, get, list } from '../store.ts'
import { admit } from './admit.ts'
import { evaluateAttempt } from './attempts.ts'
import { updateConditions } from './conditions.ts'
import { beginProbes, onProbed, runProbes } from './probes.ts'
import { onContainerExit, scheduleRestart } from './restart.ts'
import { startContainer } from './start.ts'
import { onHookEnd, signalIfDue, stopContainer } from './stop.ts'
import { refreshVolumes } from './volumes.ts'
import {
  getCurrentContainer,
  isInit,
  report,
  getContainerStatus,
  getPodWorkers,
  type PodWorker,
  type Purpose,
  type PodContext,
} from './worker.ts'

/** [KU6] The kubelet of the lab's only node. It follows the real one's source: kubernetes/pkg/kubelet. */

/** Does whatever is due for each pod. */
export function syncPods(c: Cluster): void {
  const workers = getPodWorkers(c)
  for (const [name, worker] of workers) if (get(c, 'Pod', name)?.metadata.uid !== worker.uid) release(c, name, worker)
  for (const pod of list(c, 'Pod')) {
    const { name, deletionTimestamp } = pod.metadata
    if (!workers.has(name) && deletionTimestamp !== undefined) purgePod(c, name)
    else if (workers.has(name) || admit(c, pod)) withPod(c, name, syncPod)
  }
}

/** When the kubelet has something to do next. */
export const nextSync = (c: Cluster): Ns =>
  Math.min(
    ...[...getPodWorkers(c).values()].map(({ due, probes, stopping, refreshAt }) =>
      Math.min(
        ...[due, stopping?.hookUntil, refreshAt, ...Object.values(probes).map((probe) => probe.due)].map(
          (t) => t ?? Infinity,
        ),
      ),
    ),
  )

function syncPod(r: PodContext): void {
  const { c, pod, worker } = r
  const isDeleted = pod.metadata.deletionTimestamp !== undefined
  const isDue = (): boolean => worker.due !== null && worker.due <= c.host.now
  if (worker.phase === 'running') {
    if (isDeleted && !worker.stopping) stopContainer(r, `Stopping container ${getCurrentContainer(r).name}`)
    signalIfDue(r)
    runProbes(r)
    refreshVolumes(r)
    return
  }
  worker.refreshAt = null
  if (worker.phase === 'over' && isDue()) worker.due = null
  if (isDeleted) {
    // A pod keeps its address for a moment after its container has ended.
    if (worker.phase !== 'starting' && (worker.phase !== 'over' || worker.due === null)) purgePod(c, pod.metadata.name)
    return
  }
  if (worker.phase === 'exited' && isDue()) scheduleRestart(r)
  if (worker.phase === 'waiting' && isDue()) startContainer(r)
}

function release(c: Cluster, name: string, { volumes }: PodWorker): void {
  c.host.removePod(name)
  for (const volume of volumes) c.host.writeVolume(volume, null)
  getPodWorkers(c).delete(name)
}

/** Acts on a pod if it still exists, and lets the controllers see any change of its status. */
function withPod(c: Cluster, name: string, act: (r: PodContext) => void): void {
  const [pod, worker] = [get(c, 'Pod', name), getPodWorkers(c).get(name)]
  if (!pod || !worker) return
  const before = JSON.stringify(pod.status)
  const r = { c, pod, worker }
  act(r)
  updateConditions(r)
  if (JSON.stringify(pod.status) !== before) markChanged(c)
}

function markRunning(r: PodContext): void {
  const { c, pod, worker } = r
  const status = getContainerStatus(r)
  if (status.state.terminated) status.lastState = status.state
  if (status.lastState.terminated) status.restartCount++
  status.state = { running: { startedAt: timestamp(c) } }
  Object.assign(worker, { phase: 'running', startedAt: c.host.now })
  if (!isInit(r)) pod.status!.phase = 'Running'
  report(r, 'Normal', 'Started', `Started container ${getCurrentContainer(r).name}`)
  beginProbes(r)
}

export function onStart(c: Cluster, name: string): void {
  withPod(c, name, (r) => r.worker.phase === 'starting' && markRunning(r))
}

export function onExit(c: Cluster, name: string, exit: ContainerExit): void {
  // A container that could not be created ends without a start.
  onStart(c, name)
  withPod(c, name, (r) => r.worker.phase === 'running' && onContainerExit(r, exit))
}

/** A restart by command, as after an edit, does not wait for the back-off. */
export function onRestart(c: Cluster, name: string, at: Ns): void {
  withPod(c, name, ({ worker }) => {
    worker.restartAt = at
    if (worker.phase === 'waiting') Object.assign(worker, { due: at, backOff: 0 })
  })
}

export function onOutcome(c: Cluster, name: string, token: string, error: string | null, response?: PodResponse): void {
  const [start, purpose] = token.split(' ') as [string, Purpose]
  withPod(c, name, (r) => {
    if (r.worker.phase !== 'running' || Number(start) !== r.worker.starts) return
    const result = evaluateAttempt(r, purpose, error, response)
    if (!result) return
    if (purpose === 'preStop') onHookEnd(r, error)
    else onProbed(r, purpose, result)
  })
}
