import styles from './ServiceMap.module.css'
import { podText, type MapPod } from './workload.ts'

/** More pods than this leave no room for their revisions. */
const NUMBERED = 8

/** The pods of a workload, the oldest first: each with its revision, and below it its share of the recent requests. */
export function Pods({ pods }: { pods: readonly MapPod[] }) {
  const most = Math.max(1, ...pods.map(({ traffic }) => traffic.finished))
  return (
    <span className={styles.pods} aria-hidden="true">
      {pods.map((pod) => (
        <span key={pod.name} data-testid="map-pod" data-phase={pod.phase} title={podText(pod)}>
          <b>{pods.length <= NUMBERED && (pod.phase === 'failing' ? '\u00d7' : pod.revision || '')}</b>
          <i data-failed={pod.traffic.failed > 0 || undefined} style={{ scale: `${pod.traffic.finished / most} 1` }} />
        </span>
      ))}
    </span>
  )
}
