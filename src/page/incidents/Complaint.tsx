import { BellRing, ChartNoAxesGantt, Mail } from 'lucide-react'
import type { ReactNode } from 'react'
import type { Symptom } from '../../contract/incident.ts'
import { traces } from '../../views/reducers/index.ts'
import { Button, InlineCode } from '../design/index.ts'
import { useLessonStores } from '../lab/index.ts'
import { useLogName, useMoment, useWholeView } from '../workbench/time/moment.ts'
import styles from './IncidentPane.module.css'

export function Complaint({ symptom: { kind, subject, text }, children }: { symptom: Symptom; children: ReactNode }) {
  return (
    <article className={styles.complaint} aria-label={kind === 'alert' ? 'Alert' : 'Complaint'}>
      <h2>
        {kind === 'alert' ? <BellRing aria-hidden="true" /> : <Mail aria-hidden="true" />} {subject}
      </h2>
      <p>
        <InlineCode text={text} />
      </p>
      {children}
    </article>
  )
}

/** Selects the customer's request in the traces, once the lab has replayed it. */
export function TraceButton({ symptom: { seq }, isMain }: { symptom: Symptom; isMain: boolean }) {
  const { ui } = useLessonStores()
  const moment = useMoment()
  const log = useLogName(moment)
  const span = useWholeView(traces, moment).spans.find((one) => one.parent === null && (one.sentSeq ?? one.seq) >= seq)
  return (
    <Button
      size="sm"
      variant={isMain && span ? 'primary' : 'secondary'}
      icon={<ChartNoAxesGantt aria-hidden="true" />}
      isDisabled={span === undefined}
      onPress={() => ui.getState().showTrace({ span: span!.id, log })}
    >
      {span ? 'Show this request' : 'Replaying the traffic…'}
    </Button>
  )
}
