import { Crosshair } from 'lucide-react'
import type { Prediction } from '../../contract/lesson-steps.ts'
import { escapeBidi } from '../../lib/escape-bidi.ts'
import { logKey, useLessonStores } from '../lab/index.ts'
import type { TrialLog } from '../../course/review/trial-log.ts'
import { clockText } from '../../views/reducers/index.ts'
import { describeEnding } from '../../views/reducers/prediction.ts'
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
  const end = describeEnding(tried.events)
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
