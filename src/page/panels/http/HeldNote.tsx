import { isProcessFault } from '../../../contract/fault-targets.ts'
import { SECOND } from '../../../lib/time.ts'
import {
  faultHits,
  faults,
  faultText,
  findHoldingFault,
  isActiveAt,
  outcomeAt,
  traces,
  whoText,
} from '../../../views/reducers/index.ts'
import { Button, Mark } from '../../design/index.ts'
import { useLabStatus, useMoment, useWholeView } from '../../workbench/time/moment.ts'
import { useLabActions } from '../shared-state/commands.ts'
import type { Outcome, SentRequest } from './history.ts'
import styles from './Responses.module.css'

/** A request hangs once it has waited this long, or has timed out. */
const HANGS_AFTER = SECOND

/** [F37] Names the fault that holds a request without a response, or that held it until it failed. */
export function HeldNote({ sent, outcome }: { sent: SentRequest; outcome: Outcome }) {
  const moment = useMoment()
  const known = {
    events: moment.events,
    traces: useWholeView(traces, moment),
    faults: useWholeView(faults, moment),
    hits: useWholeView(faultHits, moment),
  }
  const { canAct } = useLabStatus(moment)
  const { clear } = useLabActions()
  const isWaiting = outcome.kind === 'waiting'
  // For a request that has failed, the last instant at which it was waiting.
  const now = isWaiting ? moment.now : sent.t + outcome.took - 1
  const span = known.traces.roots.findLast(({ seq }) => seq === sent.seq)
  const hangs = span && (now - sent.t >= HANGS_AFTER || outcomeAt(span, moment.now) === 'gave up')
  const hold = hangs && findHoldingFault(span, { ...known, now })
  if (!hold) return <div className={styles.held} role="status" />
  const { fault, from, to } = hold
  const isActive = isActiveAt(fault, moment.now)
  const where = isProcessFault(fault.spec.type) ? `in ${to}` : `on the link from ${whoText(from)} to ${to}`
  return (
    <div className={styles.held} role="status">
      <p className={styles.byFault}>
        <Mark meaning="injected" /> The fault “{faultText(fault.spec)}” {where}{' '}
        {isWaiting && isActive ? 'is delaying' : 'delayed'} this request.
        {!isActive &&
          ` It is no longer active, ${isWaiting ? 'but the request is still delayed' : 'so send the request again'}.`}
      </p>
      {isActive && canAct && (
        <Button size="sm" onPress={() => clear(fault.id)}>
          {fault.spec.type === 'partition' ? 'Restore the link' : 'Clear the fault'}
        </Button>
      )}
    </div>
  )
}
