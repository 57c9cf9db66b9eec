import { useEffect, useState } from 'react'
import { RECORDING_LIMITS, type Recording } from '../../../contract/recording.ts'
import { describeStepEffect, type Timeline } from '../../../views/debugger/index.ts'
import { clockText } from '../../../views/reducers/index.ts'
import type { DebugSession } from './stores/debug-session.ts'
import { CallStack } from './CallStack.tsx'
import { CodeView } from './CodeView.tsx'
import { Condition } from './Condition.tsx'
import { Expressions } from './Expressions.tsx'
import { OlderCode } from './OlderCode.tsx'
import { SideBySide } from './SideBySide.tsx'
import { Toolbar } from './Toolbar.tsx'
import { Variables } from './Variables.tsx'
import styles from './Debugger.module.css'

interface Props {
  session: DebugSession
  timeline: Timeline
  step: number
}

/** The debugger at one step. */
export function Stepping({ session, timeline, step }: Props) {
  const [isComparing, setComparing] = useState(false)
  /** A caller that was chosen in the call stack, and the line of the cursor. Both end with the next step. */
  const [chosen, setChosen] = useState<{ step: number; shown: number; line?: number } | null>(null)
  const { shown, line } = chosen?.step === step ? chosen : { shown: step, line: undefined }
  const { recording } = timeline
  const note = noteAt(recording, step, session)
  useEffect(() => setComparing(false), [timeline])
  return (
    <>
      <Toolbar {...{ session, timeline, step, shown, isComparing }} onCompare={() => setComparing(!isComparing)} />
      <OlderCode session={session} step={shown} />
      {note !== '' && (
        <p className={styles.note} role="status" data-kind={recording.steps[step]!.kind}>
          {note}
        </p>
      )}
      {isComparing ? (
        <SideBySide
          timeline={timeline}
          step={step}
          onChoose={(other) => {
            setComparing(false)
            session.goTo(other)
          }}
        />
      ) : (
        <div className={styles.body}>
          <CodeView timeline={timeline} step={shown} onCursor={(at) => setChosen({ step, shown, line: at })} />
          <div className={styles.side}>
            <Expressions
              session={session}
              recording={recording}
              step={shown}
              line={line ?? recording.steps[shown]!.line}
            />
            <Condition timeline={timeline} step={shown} />
            <Variables recording={recording} step={shown} />
            <CallStack
              timeline={timeline}
              step={step}
              shown={shown}
              onChoose={(one) => setChosen({ step, shown: one })}
            />
          </div>
        </div>
      )}
    </>
  )
}

/** [DB7] What the learner must know about a step that its line does not show. */
function noteAt(recording: Recording, step: number, { happened, isAtBreakpoint }: DebugSession): string {
  const { kind, events } = recording.steps[step]!
  if (kind === 'raise') return `This line ${describeStepEffect(recording, step)}`
  if (kind === 'skip')
    return `This line ran more than ${RECORDING_LIMITS.rounds} times without waiting for anything. Later iterations are not recorded.`
  if (events >= happened)
    return 'The lab is paused before this step. This is what happens if you continue and change nothing.'
  if (isAtBreakpoint && recording.gaps.length === 0) return 'The lab is paused at a breakpoint. Press F5 to continue.'
  return recording.gaps
    .map(({ process, t, reason }) =>
      reason === 'limit'
        ? `The recording of ${process} ends at ${clockText(t)}, at its limit of ${RECORDING_LIMITS.steps.toLocaleString('en')} steps.`
        : `The recording of ${process} ends at ${clockText(t)}, where its replay differs from the run.`,
    )
    .join(' ')
}
