import { Boxes, BrainCircuit, Database, Globe, Laptop, Server, SquareFunction } from 'lucide-react'
import { memo, Suspense, useCallback, useRef, useState } from 'react'
import { useLessonStores } from '../../lab/index.ts'
import { classes, Mark, Popup } from '../../design/index.ts'
import type { LabStatus } from '../../workbench/time/moment.ts'
import { describeCrashes, describeProcessState } from './process-states.ts'
import type { Box } from './boxes.ts'
import { FaultBadge } from './FaultBadge.tsx'
import { Fleet, fleetText } from './Fleet.tsx'
import { CLIENT, isDatabase, runsModels, type MapNode } from './map-content.ts'
import { Pods } from './Pods.tsx'
import { lazyPart } from '../../design/lazy.tsx'
import styles from './ServiceMap.module.css'

const NodeActions = lazyPart(() => import('./NodeActions.tsx'))

const styleOf = (box: Box) => ({
  left: box.x - box.width / 2,
  top: box.y - box.height / 2,
  width: box.width,
  height: box.height,
})

/** A service, or the learner. Its button opens the actions. */
export const NodeButton = memo(
  function NodeButton({ node, box, status }: { node: MapNode; box: Box; status: LabStatus }) {
    const { ui } = useLessonStores()
    const button = useRef<HTMLButtonElement>(null)
    const [isOpen, setOpen] = useState(false)
    const close = useCallback(() => setOpen(false), [])
    if (node.outsider && node.id !== CLIENT) {
      return (
        <div
          className={styles.outside}
          style={styleOf(box)}
          title={`${node.title}, outside the lab`}
          data-testid="map-node"
        >
          <Globe aria-hidden />
          <span>{node.title}</span>
        </div>
      )
    }
    if (node.outsider) {
      return (
        <button
          type="button"
          className={styles.you}
          style={styleOf(box)}
          data-testid="map-node"
          aria-label="You: send a request"
          onClick={() => ui.getState().showPanel('requests')}
        >
          <Laptop aria-hidden />
          <span>you</span>
        </button>
      )
    }
    const { word, meaning } = describeProcessState(node)
    const process = node.process
    const fleet = node.fleet && meaning === 'healthy' ? node.fleet : null
    const { workload } = node
    const kind = workload?.kind ?? (node.fleet ? 'Function' : node.broker === '' ? 'Service' : node.broker)
    return (
      <>
        <button
          ref={button}
          type="button"
          aria-expanded={isOpen}
          data-testid="map-node"
          title={`${node.title}: ${fleet ? fleetText(fleet) : word}`}
          className={classes(
            styles.node,
            node.broker !== '' && !node.fleet && !workload && styles.broker,
            isDatabase(node) && !workload && styles.database,
            styles[node.blocked === '' ? node.state : 'blocked'],
            node.badge && styles.broken,
          )}
          style={styleOf(box)}
          onClick={() => setOpen(true)}
        >
          <span className={styles.name}>
            <Symbol node={node} />
            <span className="visually-hidden">{kind} </span>
            {node.title}
            <span className="visually-hidden">: </span>
          </span>
          <span
            className={classes(
              styles.state,
              meaning !== null && !fleet && styles[`is-${meaning}`],
              fleet && fleet.throttled > 0 && styles['is-failed'],
            )}
          >
            {meaning !== null && !fleet && <Mark meaning={meaning} />}
            {fleet && <span className="visually-hidden">{word}, </span>}
            <span className={styles.word}>{fleet ? fleetText(fleet) : word}</span>
            {process && process.generation > 1 && node.blocked === '' && (
              <span
                className={styles.generation}
                title={`Started ${process.generation} times${describeCrashes(process)}`}
              >
                {'\u21bb'}
                {process.generation - 1}
              </span>
            )}
          </span>
          {workload && <Pods pods={workload.pods} />}
          {fleet && <Fleet counts={fleet} />}
          {node.badge && (
            <>
              <span className="visually-hidden">, fault: {node.badge.title}</span>
              <FaultBadge badge={node.badge} onEdge />
            </>
          )}
        </button>
        <Suspense>
          <Popup label={`${kind} ${node.title}`} of={button} isOpen={isOpen} onClose={close}>
            <NodeActions node={node} status={status} onDone={close} />
          </Popup>
        </Suspense>
      </>
    )
  },
  (a, b) => a.node.id === b.node.id && a.node.look === b.node.look && a.box === b.box && a.status === b.status,
)

function Symbol({ node }: { node: MapNode }) {
  if (node.fleet) return <SquareFunction aria-hidden />
  if (isDatabase(node)) return <Database aria-hidden />
  if (runsModels(node)) return <BrainCircuit aria-hidden />
  if (node.workload && node.broker === '') return <Boxes aria-hidden />
  return node.broker !== '' && <Server aria-hidden />
}
