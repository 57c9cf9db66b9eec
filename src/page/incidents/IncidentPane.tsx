import { useEffect, useRef } from 'react'
import { Button, InlineCode } from '../design/index.ts'
import { useUi } from '../lab/index.ts'
import { TaskPane } from '../sittings/TaskPane.tsx'
import pane from '../workbench/Pane.module.css'
import { CloseBar } from './CloseBar.tsx'
import { Complaint, TraceButton } from './Complaint.tsx'
import { CustomerChart } from './CustomerChart.tsx'
import { Debrief } from './Debrief.tsx'
import styles from './IncidentPane.module.css'
import { Steps } from './Steps.tsx'
import { RELEASE, type ResponseState } from './stores/response.ts'
import { listVersions } from './stores/wording.ts'
import { useResponse } from './use-response.ts'

const WAITING: Record<NonNullable<ResponseState['busy']>, string> = {
  deploying: 'Deploying your edits. The same customers will come again…',
  'rolling-back': 'Rolling back. The same customers will come again…',
  replaying: '',
  closing: 'Marking your repair and your tests…',
}

/** Takes the place of a lesson's text: the symptom and what there is to do, and in the end what happened. */
export function IncidentPane() {
  const { postMortem, notice, dismiss, busy, isElsewhere } = useResponse((state) => state)
  const showSheet = useUi((ui) => ui.showSheet)
  // A phone deploys from the code, and the outcome is here.
  useEffect(() => void (busy === 'deploying' && showSheet('prose')), [busy, showSheet])
  return (
    <TaskPane label="Incident" notice={notice} onDismiss={dismiss}>
      {postMortem ? (
        <Debrief postMortem={postMortem} />
      ) : (
        <>
          <div className={pane.scroll}>
            <fieldset className={styles.body} disabled={isElsewhere}>
              <FirstComplaint />
              <Customers />
              <Steps />
              <Hints />
            </fieldset>
          </div>
          <p role="status" className={styles.waiting}>
            {busy && WAITING[busy]}
          </p>
          <CloseBar />
        </>
      )}
    </TaskPane>
  )
}

function FirstComplaint() {
  const { open, shown, show, undeployed } = useResponse((state) => state)
  const { symptom } = open.incident
  const isUntraced = useUi(({ traced }) => traced === null)
  return (
    <Complaint symptom={symptom}>
      {shown === RELEASE ? (
        <TraceButton symptom={symptom} isMain={isUntraced && open.deployments.length + undeployed.length === 0} />
      ) : (
        <Button size="sm" onPress={() => void show(RELEASE)}>
          Replay the release
        </Button>
      )}
    </Complaint>
  )
}

function Customers() {
  const { open, shown, show, busy } = useResponse((state) => state)
  const action = (row: number) =>
    row - 1 === shown ? (
      <small className={styles.shown}>In the lab</small>
    ) : (
      <Button size="sm" variant="quiet" isDisabled={busy !== null} onPress={() => void show(row - 1)}>
        Replay
      </Button>
    )
  return (
    <div aria-live="polite">
      <CustomerChart versions={listVersions(open)} {...(open.deployments.length > 0 && { action })} />
    </div>
  )
}

function Hints() {
  const { hints, incident } = useResponse(({ open }) => open)
  const list = useRef<HTMLOListElement>(null)
  const known = useRef(hints)
  useEffect(() => {
    if (hints > known.current) list.current!.lastElementChild!.scrollIntoView({ block: 'nearest' })
    known.current = hints
  }, [hints])
  return (
    <ol ref={list} className={styles.hints} aria-label="Hints" aria-live="polite">
      {incident.hints.slice(0, hints).map((hint, i) => (
        <li key={i}>
          <b>Hint {i + 1}.</b> <InlineCode text={hint} />
        </li>
      ))}
    </ol>
  )
}
