import type { FaultSpec } from '../../../contract/faults.ts'
import { clockText, whoText } from '../../../views/reducers/index.ts'
import { Button } from '../../design/index.ts'
import { FAULT_DESCRIPTIONS } from '../shared-state/descriptions.ts'
import { useLabActions } from '../shared-state/commands.ts'
import type { LabStatus } from '../../workbench/time/moment.ts'
import { ArmedFaults } from './ArmedFaults.tsx'
import { linkText, type MapLink } from './map-content.ts'
import styles from './ServiceMap.module.css'

/** Faults that can be injected with one click: one of each kind that is common in practice. */
const BREAKAGES: readonly { title: string; spec: FaultSpec & { type: keyof typeof FAULT_DESCRIPTIONS } }[] = [
  { title: 'Latency 3 s', spec: { type: 'latency', latency: 3000 } },
  { title: 'Loss 30 %', spec: { type: 'loss', percent: 30 } },
  { title: 'Cut', spec: { type: 'partition', direction: 'both' } },
  { title: 'Down', spec: { type: 'down' } },
  { title: 'HTTP 503', spec: { type: 'http_abort', httpStatus: 503 } },
  { title: 'Black hole', spec: { type: 'timeout', timeout: 0 } },
]

/** The actions on a link: clear its faults, or inject one. */
export default function LinkActions({ link, status, onDone }: { link: MapLink; status: LabStatus; onDone(): void }) {
  const actions = useLabActions()
  const scope = { from: link.from, to: link.to }
  return (
    <div className={styles.actions}>
      <h3 className={styles.popoverTitle}>
        {whoText(link.from)} {'\u2192'} {link.to}
      </h3>
      <p className={styles.popoverText}>{sentence(linkText({ ...link, badge: null }))}</p>
      {link.view?.lastError && (
        <p className={styles.popoverText}>
          Last error, {clockText(link.view.lastError.t)}: {link.view.lastError.text}
        </p>
      )}
      <ArmedFaults faults={link.faults} status={status} onDone={onDone} />
      {status.why !== '' && <p className={styles.why}>{status.why}</p>}
      <ul className={styles.faults} aria-label="Inject a fault into this link">
        {BREAKAGES.map(({ title, spec }) => (
          <li key={title}>
            <Button
              size="sm"
              isDisabled={!status.canAct}
              onPress={() => {
                actions.arm(spec, scope)
                onDone()
              }}
            >
              {title}
            </Button>
            <span>{FAULT_DESCRIPTIONS[spec.type]}</span>
          </li>
        ))}
      </ul>
    </div>
  )
}

/** Removes the ends of the link from "orders to payments, no traffic", because the title already names them. */
function sentence(text: string): string {
  const rest = text.slice(text.indexOf(', ') + 2)
  return `${rest.charAt(0).toUpperCase()}${rest.slice(1)}.`
}
