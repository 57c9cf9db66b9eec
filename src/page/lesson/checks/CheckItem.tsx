import type { ReactNode } from 'react'
import { isFailure, isProvedFailure } from '../../../contract/check-outcome.ts'
import { partsOfFailure } from '../../../contract/failure-text.ts'
import type { CheckResult } from '../../../contract/grade.ts'
import { isOwnProject, logKey, useChecks, useLessonStores } from '../../lab/index.ts'
import type { CheckSummary, CheckUnderWay } from '../../shared/stores/progress/check-summary.ts'
import { countText, exchanges } from '../../../views/reducers/index.ts'
import { InlineCode, Mark } from '../../design/index.ts'
import { ExceptionNote } from '../../panels/http/ExceptionNote.tsx'
import { wholeView } from '../../workbench/time/moment.ts'
import { FailureMessage } from './FailureMessage.tsx'
import { Findings } from './Findings.tsx'
import { getStepNumber } from '../help/stores/help-steps.ts'
import { FailureActions } from './FailureActions.tsx'
import { PointOfNoReturn } from './PointOfNoReturn.tsx'
import { withManualLinks } from '../../design/manual-links.tsx'
import styles from './ChecksPanel.module.css'

const WORDS: Record<CheckResult['outcome'], string> = {
  passed: 'passed',
  failed: 'failed',
  undecided: 'undecided',
  error: 'error',
  skipped: 'skipped',
}

const MEANINGS = { passed: 'healthy', failed: 'failed', undecided: 'degraded', error: 'failed' } as const

/**
 * One check, or several that failed for the same reason, such as a service that does not start. [U126] A failure takes one
 * line until the learner opens it.
 */
export function CheckItem({ summaries, isOpen }: { summaries: readonly CheckSummary[]; isOpen: boolean }) {
  const { lesson, ui } = useLessonStores()
  const first = summaries.find(({ hidden }) => !hidden) ?? summaries[0]!
  const isGroup = summaries.length > 1
  const outcome = isGroup ? 'failed' : first.outcome
  const sum = (of: (one: CheckSummary) => number): number => summaries.reduce((all, one) => all + of(one), 0)
  const line = (
    <Line
      title={isGroup ? `${summaries.length} checks failed for the same reason` : titleOf(first)}
      outcome={outcome}
      step={isFailure(first) ? getStepNumber(lesson, first.id) : 0}
      points={sum(({ points }) => points)}
      cost={summaries.every(({ cost }) => cost !== undefined) ? sum(({ cost }) => cost!) : undefined}
    />
  )
  return (
    <li className={styles.item} data-outcome={outcome} data-testid="check-result">
      {isFailure(first) ? (
        <details
          open={isOpen}
          onToggle={({ currentTarget }) => currentTarget.open && !isOpen && ui.getState().chooseCheck(first.id)}
        >
          <summary className={styles.line}>{line}</summary>
          {isGroup ? <WhyAll first={first} summaries={summaries} /> : <Why summary={first} />}
        </details>
      ) : (
        <div className={styles.line}>{line}</div>
      )}
    </li>
  )
}

function WhyAll({ first, summaries }: { first: CheckSummary; summaries: readonly CheckSummary[] }) {
  return (
    <div className={styles.why}>
      <Reason result={first.shown}>
        <FailureActions summary={first} />
      </Reason>
      <Findings findings={partsOfFailure(first.shown).findings.slice(1)} />
      <PointOfNoReturn result={first.shown} title={first.title} />
      <Traceback result={first.shown} />
      <details>
        <summary>The {summaries.length} checks</summary>
        <ul>
          {summaries.map((one) => (
            <li key={one.id}>
              {titleOf(one)}
              {one.cost !== undefined && ' (guard)'}
            </li>
          ))}
        </ul>
      </details>
    </div>
  )
}

/**
 * One check while others are still running. It takes a single line, so that nothing moves when results arrive. A click
 * shows why it failed.
 */
export function CheckItemUnderWay({
  check: { title, hidden, points, cost, summary, isDone },
}: {
  check: CheckUnderWay
}) {
  const bad = summary !== null && isFailure(summary)
  const outcome = summary !== null && (bad || isDone) ? summary.outcome : null
  const line = <Line title={titleOf({ title, hidden })} outcome={outcome} points={points} cost={cost} />
  return (
    <li className={styles.item} data-outcome={outcome ?? 'waiting'}>
      {bad ? (
        <details>
          <summary className={styles.line}>{line}</summary>
          <Why summary={summary} />
        </details>
      ) : (
        <div className={styles.line}>{line}</div>
      )}
    </li>
  )
}

const titleOf = ({ title, hidden }: Pick<CheckSummary, 'title' | 'hidden'>): string => (hidden ? 'Hidden check' : title)

/** `cost` is set for a guard. */
interface LineProps {
  title: string
  outcome: CheckResult['outcome'] | null
  points: number
  step?: number
  cost?: number | undefined
}

function worthText({ outcome, points, cost }: LineProps): string {
  if (cost === undefined) return countText(points, 'point')
  return outcome !== null && isFailure({ outcome }) && cost > 0 ? `\u2212${countText(cost, 'point')}` : 'guard'
}

function Line(line: LineProps) {
  const { title, outcome, step } = line
  const isGraded = !isOwnProject(useLessonStores())
  return (
    <>
      {outcome === null || outcome === 'skipped' ? (
        <span className={styles.dash}>{'\u2013'}</span>
      ) : (
        <Mark meaning={MEANINGS[outcome]} size={10} />
      )}
      <h3>
        <InlineCode text={title} />
      </h3>
      {Boolean(step) && <span className={styles.step}>step {step}</span>}
      <span className={styles.word}>{outcome === null ? 'waiting' : WORDS[outcome]}</span>
      {isGraded && <span className={styles.points}>{worthText(line)}</span>}
    </>
  )
}

function Why({ summary }: { summary: CheckSummary }) {
  const { shown, results } = summary
  if (shown.outcome === 'undecided') return <WhyUndecided summary={summary} />
  const actions = <FailureActions summary={summary} />
  const failed = results.filter(isProvedFailure).map((result) => result.seed)
  return (
    <div className={styles.why}>
      {!summary.hidden || shown.notStarted ? <Reason result={shown}>{actions}</Reason> : actions}
      {shown.guard && (
        <p className={styles.seeds}>
          This check is a guard: the starter code passes it, and your changes must not break it.
        </p>
      )}
      {failed.length < results.length && (
        <p className={styles.seeds}>
          It fails intermittently: in {failed.length} of {results.length} runs (seed {failed.join(', ')}).
        </p>
      )}
      <Findings findings={partsOfFailure(shown).findings.slice(1)} />
      {!summary.hidden && <PointOfNoReturn result={shown} title={summary.title} />}
      <Traceback result={shown} />
      {!summary.hidden && !shown.notStarted && shown.explanation !== '' && (
        <details>
          <summary>What pytest says</summary>
          <pre className={styles.explanation} tabIndex={0}>
            {withManualLinks(shown.explanation)}
          </pre>
        </details>
      )}
    </div>
  )
}

/** [G87] */
function WhyUndecided({ summary: { shown, hidden } }: { summary: CheckSummary }) {
  return (
    <div className={styles.why}>
      <p>{hidden ? 'The lab could not tell whether this check passes.' : shown.message}</p>
      <p className={styles.seeds}>
        Only a pass earns points. Fix any other failures first, because the same mistake may be behind this.
      </p>
    </div>
  )
}

/** [U47] The sentence of the mistake or else of the message, then `children`, so that they are in view, and then the rest. */
function Reason({ result, children }: { result: CheckResult; children: ReactNode }) {
  const log = useChecks((state) => state.logs.get(logKey(result.id, result.seed)))
  const outcome = result.request === undefined ? undefined : log?.[result.events[0]!]
  const exchange =
    outcome?.kind === 'http.response' && outcome.status >= 500
      ? wholeView(exchanges, log!).byId.get(outcome.exchange)
      : undefined
  const { lead, findings } = partsOfFailure({ ...result, hidden: false })
  const actions = lead.length === 0 && children
  return (
    <>
      <Findings findings={lead} isMistake>
        {children}
      </Findings>
      {result.message === '' ? (
        actions
      ) : (
        <FailureMessage result={result} log={log}>
          {actions}
        </FailureMessage>
      )}
      <Findings findings={findings.slice(0, 1)} />
      {exchange && !result.cause && <ExceptionNote exchange={exchange} log={log!} />}
    </>
  )
}

/** The last output of a service that did not start. */
function Traceback({ result: { notStarted } }: { result: CheckResult }) {
  return notStarted?.traceback ? (
    <pre className={styles.explanation} tabIndex={0}>
      {withManualLinks(notStarted.traceback)}
    </pre>
  ) : null
}
