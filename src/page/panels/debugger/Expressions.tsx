import { useState } from 'react'
import type { Probe, ProbeResult, Recording } from '../../../contract/recording.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { readValue } from '../../../views/debugger/index.ts'
import { clockText } from '../../../views/reducers/index.ts'
import type { DebugSession } from './stores/debug-session.ts'
import { Button } from '../../design/index.ts'
import { ValueTree } from './ValueTree.tsx'
import styles from './Debugger.module.css'

/** The most values of a log line that are listed. */
const LISTED = 500
/** A longer expression would leave its value no room in the row. */
const MAX_EXPRESSION_LABEL_LENGTH = 14

interface Props {
  session: DebugSession
  recording: Recording
  step: number
  /** The line of the cursor, for a log line. */
  line: number
}

/** [DB5] Evaluates an expression at the step, or adds it as a log line to the run that has already happened. */
export function Expressions({ session, recording, step, line }: Props) {
  const [expression, setExpression] = useState('')
  const [asked, setAsked] = useState<{ probe: Probe; answer?: ProbeResult | string } | null>(null)
  const ask = (probe: Probe) => {
    if (probe.expression.trim() === '') return
    setAsked({ probe })
    const settle = (answer: ProbeResult | string) => setAsked((now) => (now?.probe === probe ? { probe, answer } : now))
    session.probe(probe).then(settle, (error: unknown) => settle(getErrorMessage(error)))
  }
  const { source } = recording.calls[recording.steps[step]!.call]!
  // The value at another step would be mistaken for the present one.
  const isShown = asked !== null && (!('step' in asked.probe) || asked.probe.step === step)
  return (
    <div>
      <form
        className={styles.expression}
        onSubmit={(event) => {
          event.preventDefault()
          ask({ expression, step })
        }}
      >
        <input
          aria-label="Expression"
          placeholder="Python expression"
          spellCheck={false}
          autoCapitalize="off"
          value={expression}
          onChange={(event) => setExpression(event.target.value)}
        />
        <Button size="sm" onPress={() => ask({ expression, step })}>
          Evaluate
        </Button>
        <Button size="sm" onPress={() => ask({ expression, source, line })}>
          Log at line {line}
        </Button>
      </form>
      <div role="status" data-testid="debug-answer">
        {isShown && <Answer {...asked} recording={recording} step={step} onChoose={session.goTo} />}
      </div>
    </div>
  )
}

interface AnswerProps {
  probe: Probe
  answer?: ProbeResult | string
  recording: Recording
  step: number
  onChoose(step: number): void
}

function Answer({ probe, answer, recording, step, onChoose }: AnswerProps) {
  const hint = (text: string) => <p className={styles.hint}>{text}</p>
  if (answer === undefined || typeof answer === 'string') return hint(answer ?? 'Replaying…')
  const { values, hasDiverged } = answer
  if ('step' in probe) {
    if (values[0] === undefined)
      return hint('The expression returned no value. An expression cannot wait for the network or for time to pass.')
    return (
      <ValueTree
        label="Value"
        values={[
          {
            name: probe.expression.length > MAX_EXPRESSION_LABEL_LENGTH ? 'value' : probe.expression,
            value: readValue(values[0].value),
          },
        ]}
      />
    )
  }
  return (
    <>
      <h3>
        <code>{probe.expression}</code> before line {probe.line}
      </h3>
      <ol className={`${styles.rows} ${styles.logged}`} aria-label="Log line">
        {values.slice(0, LISTED).map(({ step: one, value, isError }) => (
          <li key={one}>
            <button type="button" aria-current={one === step} data-error={isError} onClick={() => onChoose(one)}>
              <i>{clockText(recording.steps[one]!.t)}</i> {readValue(value).text}
            </button>
          </li>
        ))}
      </ol>
      {values.length === 0 && !hasDiverged && hint('That line did not run in this recording.')}
      {values.length > LISTED && hint(`These are the first ${LISTED} of ${values.length} values.`)}
      {hasDiverged && hint('The expression changed what the program did next, so the list ends here.')}
    </>
  )
}
