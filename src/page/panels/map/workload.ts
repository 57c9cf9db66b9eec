import type { LabService } from '../../../contract/lab.ts'
import { SECOND, type Ns } from '../../../lib/time.ts'
import { computeTrafficWindow } from '../../../views/reducers/index.ts'
import type { ClusterView, PodView, TrafficWindow } from '../../../views/reducers/index.ts'
import type { Meaning } from '../../design/index.ts'

/** A pod's traffic is that of a shorter time than a link's, so that one sees it move during a rollout. */
export const POD_SPAN: Ns = 3 * SECOND

export interface MapPod extends Omit<PodView, 'traffic'> {
  traffic: TrafficWindow
  /** A Service sends new connections to it. */
  isEndpoint: boolean
}

/** A Deployment, a Job or a bare pod, as a box of the map. */
export interface MapWorkload {
  kind: NonNullable<LabService['workload']>
  pods: MapPod[]
  /** Its state in a few words. */
  word: string
  meaning: Exclude<Meaning, 'injected'> | null
  rollout: { revision: number; state: 'started' | 'complete' | 'stalled' } | null
}

/** Returns null if the name is no workload's. `declared`: its kind in the lab's first manifests. */
export function buildMapWorkload(
  name: string,
  declared: LabService['workload'],
  { pods: all, endpoints, rollouts }: ClusterView,
  now: Ns,
  isKnown: boolean,
): MapWorkload | null {
  if (declared === undefined && !isKnown) return null
  const served = new Set([...endpoints.values()].flat())
  const pods = [...all.values()]
    .filter(({ workload }) => workload === name)
    .map((pod) => ({
      ...pod,
      traffic: computeTrafficWindow(pod.traffic, now, POD_SPAN),
      isEndpoint: served.has(pod.name),
    }))
  const rollout = rollouts.get(name) ?? null
  const kind = declared ?? (rollout ? 'Deployment' : pods[0]?.name === name ? 'Pod' : 'Job')
  return { kind, pods, rollout, ...stateOf(kind, pods, rollout) }
}

function stateOf(
  kind: MapWorkload['kind'],
  pods: readonly MapPod[],
  rollout: MapWorkload['rollout'],
): Pick<MapWorkload, 'word' | 'meaning'> {
  const staying = pods.filter(({ phase }) => phase !== 'terminating')
  const count = (wanted: MapPod['phase']): number => staying.filter(({ phase }) => phase === wanted).length
  const ready = count('ready')
  if (kind !== 'Deployment' && kind !== 'StatefulSet' && count('completed') > 0 && ready + count('starting') === 0)
    return { word: 'completed', meaning: 'healthy' }
  const failing = staying.findLast(({ phase }) => phase === 'failing')
  if (failing) return { word: failing.status, meaning: ready > 0 ? 'degraded' : 'failed' }
  if (rollout?.state === 'stalled') return { word: 'rollout stalled', meaning: ready > 0 ? 'degraded' : 'failed' }
  if (staying.length === 0) return { word: kind === 'CronJob' ? 'scheduled' : 'no pods', meaning: null }
  if (kind === 'Job' || kind === 'CronJob')
    return ready > 0 ? { word: 'running', meaning: 'healthy' } : { word: 'starting', meaning: null }
  const word = `${ready}/${staying.length} ready`
  if (count('unready') + count('completed') > 0) return { word, meaning: ready > 0 ? 'degraded' : 'failed' }
  return { word, meaning: ready > 0 ? 'healthy' : null }
}

/** The status of `kubectl get pods`, with the readiness that it shows in another column. */
export const statusText = ({ status, phase }: MapPod): string =>
  status === 'Running' && phase !== 'ready' ? 'Running, not ready' : status

export const podText = (pod: MapPod): string =>
  `${pod.name}: ${statusText(pod)}${pod.revision > 0 ? `, revision ${pod.revision}` : ''}`

/** A key that stays the same until something visible changes. */
export const workloadRenderKey = ({ word, meaning, pods, rollout }: MapWorkload): string =>
  `${word} ${meaning} ${rollout?.state} ${rollout?.revision} ${pods.map((pod) => `${podText(pod)} ${pod.phase} ${pod.restarts} ${pod.isEndpoint} ${pod.traffic.finished} ${pod.traffic.failed}`).join()}`
