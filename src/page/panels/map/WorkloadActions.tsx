import { RotateCw, ScrollText, Skull, Trash2, Undo2 } from 'lucide-react'
import { SECOND } from '../../../lib/time.ts'
import { countText } from '../../../views/reducers/index.ts'
import { useLessonStores } from '../../lab/index.ts'
import { Button, IconButton } from '../../design/index.ts'
import { enterInTerminal } from '../../workbench/ensure-lab.ts'
import { useLabActions } from '../shared-state/commands.ts'
import type { LabStatus } from '../../workbench/time/moment.ts'
import { ArmedFaults } from './ArmedFaults.tsx'
import type { MapNode } from './map-content.ts'
import { NodeViews } from './NodeViews.tsx'
import styles from './ServiceMap.module.css'
import { POD_SPAN, statusText, type MapPod, type MapWorkload } from './workload.ts'

interface Props {
  node: MapNode
  workload: MapWorkload
  status: LabStatus
  onDone(): void
}

const ROLLOUT_WORDS = { started: 'is rolling out', complete: 'is rolled out', stalled: 'has stalled' }

/** The pods of a workload, and the actions on them. Those that kubectl has are run in the terminal, to be learnt. */
export function WorkloadActions({ node, workload: { kind, pods, rollout }, status, onDone }: Props) {
  const stores = useLessonStores()
  const { crash } = useLabActions()
  const closing = (action: () => void) => () => {
    onDone()
    // The popup keeps the focus until it has closed.
    requestAnimationFrame(action)
  }
  const kubectl = (args: string) => closing(() => enterInTerminal(stores, `kubectl ${args}`))
  return (
    <div className={styles.actions}>
      <h3 className={styles.popoverTitle}>
        {node.title} ({kind})
      </h3>
      <p className={styles.popoverText}>
        {rollout && `Revision ${rollout.revision} ${ROLLOUT_WORDS[rollout.state]}. `}
        {pods.length === 0 && 'It has no pods.'}
      </p>
      <ul className={styles.podList} aria-label="Pods">
        {pods.map((pod) => (
          <li key={pod.name}>
            <div>
              <code>{pod.name}</code>
              <span data-phase={pod.phase}>{statusText(pod)}</span>, {factsOf(pod)}
            </div>
            <IconButton
              label={`Logs of ${pod.name}`}
              size="sm"
              onPress={closing(() => stores.ui.getState().showLogs(pod.name))}
            >
              <ScrollText aria-hidden />
            </IconButton>
            <IconButton
              label={`Crash ${pod.name}`}
              size="sm"
              isDisabled={!status.canAct}
              onPress={closing(() => crash(pod.name))}
            >
              <Skull aria-hidden />
            </IconButton>
            <IconButton
              label={`Delete ${pod.name}`}
              size="sm"
              isDisabled={!status.canAct}
              onPress={kubectl(`delete pod ${pod.name}`)}
            >
              <Trash2 aria-hidden />
            </IconButton>
          </li>
        ))}
      </ul>
      {node.lastError !== '' && <p className={styles.popoverText}>Last error: {node.lastError}</p>}
      <NodeViews node={node} onDone={onDone} />
      <ArmedFaults faults={node.faults} status={status} onDone={onDone} />
      {status.why !== '' && <p className={styles.why}>{status.why}</p>}
      {rollout && (
        <div className={styles.buttons} role="group" aria-label={`Act on ${node.title}`}>
          <Button
            size="sm"
            icon={<RotateCw aria-hidden />}
            isDisabled={!status.canAct}
            onPress={kubectl(`rollout restart deployment/${node.id}`)}
          >
            Rolling restart
          </Button>
          <Button
            size="sm"
            icon={<Undo2 aria-hidden />}
            isDisabled={!status.canAct || rollout.revision < 2}
            onPress={kubectl(`rollout undo deployment/${node.id}`)}
          >
            Roll back
          </Button>
        </div>
      )}
    </div>
  )
}

const factsOf = ({ image, revision, restarts, isEndpoint, traffic }: MapPod): string =>
  [
    image,
    revision > 0 && `revision ${revision}`,
    restarts > 0 && countText(restarts, 'restart'),
    isEndpoint && 'in its Service',
    traffic.finished > 0 && `${countText(traffic.finished, 'request')} in ${POD_SPAN / SECOND} s`,
    traffic.failed > 0 && `${traffic.failed} failed`,
  ]
    .filter((fact) => fact !== false)
    .join(', ')
