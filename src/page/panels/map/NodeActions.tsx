import { Power, RotateCw, Skull } from 'lucide-react'
import { clockText } from '../../../views/reducers/index.ts'
import { Button } from '../../design/index.ts'
import { useLabActions } from '../shared-state/commands.ts'
import type { LabStatus } from '../../workbench/time/moment.ts'
import { describeCrashes, STATE_WORDS } from './process-states.ts'
import { ArmedFaults } from './ArmedFaults.tsx'
import { describeFleet } from './Fleet.tsx'
import type { MapNode } from './map-content.ts'
import { NodeViews } from './NodeViews.tsx'
import styles from './ServiceMap.module.css'
import { WorkloadActions } from './WorkloadActions.tsx'
import { withManualLinks } from '../../design/manual-links.tsx'

/** The actions on a service, and the history that explains its state. */
export default function NodeActions({ node, status, onDone }: { node: MapNode; status: LabStatus; onDone(): void }) {
  const actions = useLabActions()
  if (node.workload) return <WorkloadActions node={node} workload={node.workload} status={status} onDone={onDone} />
  const up = node.state !== 'stopped' && node.state !== 'crashed' && node.state !== 'waiting'
  const act = (action: (process: string) => void) => () => {
    action(node.id)
    onDone()
  }
  return (
    <div className={styles.actions}>
      <h3 className={styles.popoverTitle}>
        {node.title}
        {node.broker !== '' && ` (${node.broker})`}
      </h3>
      <p className={styles.popoverText}>{withManualLinks(storyOf(node))}</p>
      {node.fleet && <p className={styles.popoverText}>{`Its environments: ${describeFleet(node.fleet)}.`}</p>}
      {node.lastError !== '' && <p className={styles.popoverText}>Last error: {withManualLinks(node.lastError)}</p>}
      <NodeViews node={node} onDone={onDone} />
      <ArmedFaults faults={node.faults} status={status} onDone={onDone} />
      {status.why !== '' && <p className={styles.why}>{status.why}</p>}
      <div className={styles.buttons} role="group" aria-label={`Act on ${node.title}`}>
        <Button size="sm" icon={<RotateCw aria-hidden />} isDisabled={!status.canAct} onPress={act(actions.restart)}>
          {node.state === 'waiting' ? 'Start' : 'Restart'}
        </Button>
        <Button size="sm" icon={<Power aria-hidden />} isDisabled={!status.canAct || !up} onPress={act(actions.stop)}>
          Stop
        </Button>
        <Button
          size="sm"
          variant="danger"
          icon={<Skull aria-hidden />}
          isDisabled={!status.canAct || !up}
          onPress={act(actions.crash)}
        >
          Crash
        </Button>
      </div>
    </div>
  )
}

function storyOf({ state, process, blocked }: MapNode): string {
  if (!process) return state === 'starting' ? 'Starting with the lab.' : 'Not started yet. It starts with the lab.'
  if (blocked !== '') return `${blocked} is blocking its event loop. Nothing else in this service can run.`
  const starts = process.generation > 1 ? `tarted ${process.generation} times` : ''
  if (state === 'crashed' || state === 'stopped') {
    const code = process.exitCode === null ? '' : ` with exit code ${process.exitCode}`
    const end = `${state === 'crashed' ? 'Crashed' : 'Stopped'} at ${clockText(process.since)}${code}${process.detail ? `: ${process.detail}` : ''}`
    return `${end}${/[.!?]$/.test(end) ? '' : '.'}${starts && ` S${starts}.`}`
  }
  const since = `${STATE_WORDS[state].word} since ${clockText(process.since)}`
  const where = process.port === null ? '' : `, port ${process.port}`
  return `${since.charAt(0).toUpperCase()}${since.slice(1)}${where}${starts && `, s${starts}${describeCrashes(process)}`}.${process.detail ? ` ${process.detail}` : ''}`
}
