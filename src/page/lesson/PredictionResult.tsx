import { Crosshair } from 'lucide-react'
import type { Prediction } from '../../contract/lesson-steps.ts'
import { escapeBidi } from '../../lib/escape-bidi.ts'
import { logKey, useLessonStores } from '../lab/index.ts'
import type { TrialLog } from '../lab/stores/trial-run.ts'
import { clockText, durationText, statusText, withSeconds } from '../../views/reducers/index.ts'
import type { LabEvent } from '../shared/stores/contract.ts'
import { Button, InlineCode, Mark } from '../design/index.ts'

export type Result =
  | { state: 'running'; choice: number }
  /** `happened`: the choice that the run has confirmed; null if none fits. */
  | { state: 'done'; choice: number; happened: number | null; tried: TrialLog }
  | { state: 'failed'; choice: number; why: string }

export function PredictionResult({ prediction, result }: { prediction: Prediction; result: Result }) {
  if (result.state === 'running')
    return <p>Running your files{prediction.faults.length > 0 && ` with “${prediction.faults.join('” and “')}”`}…</p>
  if (result.state === 'failed')
    return (
      <p>
        <Mark meaning="failed" size={10} /> The prediction could not be tested. {escapeBidi(result.why)}
      </p>
    )
  const { happened, choice, tried } = result
  const end = endOf(tried.events)
  return (
    <>
      <p>
        <Mark meaning={happened === choice ? 'healthy' : 'degraded'} size={10} />{' '}
        <b>
          {happened === choice ? 'As you expected.' : happened === null ? 'None of these.' : 'Not what you expected.'}
        </b>{' '}
        {end !== null && (
          <>
            {end.says}
            {end.body !== '' && (
              <>
                {' '}
                <code>{escapeBidi(end.body)}</code>
              </>
            )}
          </>
        )}
      </p>
      {happened !== null && happened !== choice && (
        <p>
          You expected: <InlineCode text={prediction.choices[choice]!.text} />
        </p>
      )}
      <ShowMoment title={prediction.title} tried={tried} end={end?.event ?? null} />
    </>
  )
}

/** Shows the trial's world in the panels, at its end. */
function ShowMoment({
  title,
  tried: { events, id, seed },
  end,
}: {
  title: string
  tried: TrialLog
  end: LabEvent | null
}) {
  const { ui, checks } = useLessonStores()
  const at = end?.t ?? events.at(-1)?.t ?? 0
  const show = () => {
    checks.setState({ logs: new Map(checks.getState().logs).set(logKey(id, seed), events) })
    ui.getState().showCheck({ id, seed, title }, at, end?.seq)
  }
  return (
    <Button size="sm" icon={<Crosshair aria-hidden />} onPress={show}>
      Show the moment, {clockText(at)}
    </Button>
  )
}

const MAX_BODY_LENGTH = 160

/** Describes how the last request ended. */
function endOf(events: readonly LabEvent[]): { event: LabEvent; says: string; body: string } | null {
  const event = events.findLast((earlier) =>
    earlier.kind === 'http.response' || earlier.kind === 'http.failed' || earlier.kind === 'client.failed'
      ? earlier.request !== undefined
      : false,
  )
  if (event?.kind !== 'http.response' && event?.kind !== 'http.failed' && event?.kind !== 'client.failed') return null
  const sent = events.find(
    (earlier) =>
      earlier.kind === 'command' && earlier.command.type === 'http' && earlier.command.request.id === event.request,
  )
  const after = sent === undefined ? '' : ` after ${durationText(event.t - sent.t)}`
  if (event.kind !== 'http.response')
    return { event, says: `There was no response${after}: ${withSeconds(event.error)}.`, body: '' }
  const status = statusText(event.status)
  // The body of a server error often only repeats the status.
  const text = status.endsWith(event.body.text) ? '' : event.body.text
  return {
    event,
    says: `${event.to} returned ${status}${after}.`,
    body: text.length > MAX_BODY_LENGTH ? `${text.slice(0, MAX_BODY_LENGTH)}…` : text,
  }
}
