import { MessageCircleQuestion } from 'lucide-react'
import type { ReactNode } from 'react'
import { isFailure, isProvedFailure } from '../../../contract/check-outcome.ts'
import { partsOfFailure } from '../../../contract/failure-text.ts'
import type { CheckResult } from '../../../contract/grade.ts'
import { isOwnProject, logKey, useChecks, useLessonStores } from '../../lab/index.ts'
import type { CheckSummary, CheckUnderWay } from '../../shared/stores/progress/check-summary.ts'
import { countText, exchanges } from '../../../views/reducers/index.ts'
import { Button, InlineCode, Mark, reportNotLoaded } from '../../design/index.ts'
import { ExceptionNote } from '../../panels/http/ExceptionNote.tsx'
import { wholeView } from '../../workbench/time/moment.ts'
import { FailureMessage } from './FailureMessage.tsx'
import { Findings } from './Findings.tsx'
import { GivenHelp, NextHelp } from '../help/Help.tsx'
import { useHelp } from '../help/use-help.ts'
import { FindPointOfNoReturn, PointOfNoReturn } from './PointOfNoReturn.tsx'
import { withManualLinks } from '../../design/manual-links.tsx'
import styles from './ChecksPanel.module.css'
import { DebugFailure, ShowMoment } from './ShowMoment.tsx'

const WORDS: Record<CheckResult['outcome'], string> = {
  passed: 'passed',
  failed: 'failed',
  undecided: 'undecided',
  error: 'broke',
  skipped: 'skipped',
}

const MEANINGS = { passed: 'healthy', failed: 'failed', undecided: 'degraded', error: 'failed' } as const

/** One check. A hidden one shows only whether it passed. A failed one shows why, and links to the moment. */
export function CheckItem({ summary }: { summary: CheckSummary }) {
  const { outcome, points, cost } = summary
  return (
    <li className={styles.item} data-outcome={outcome} data-testid="check-result">
      <div className={styles.line}>
        <Line title={titleOf(summary)} outcome={outcome} points={points} cost={cost} />
      </div>
      {isFailure(summary) && <Why summary={summary} />}
    </li>
  )
}

/** Checks that failed for the same reason, such as a service that does not start. */
export function SameFailure({ summaries }: { summaries: readonly CheckSummary[] }) {
  const first = summaries.find(({ hidden }) => !hidden) ?? summaries[0]!
  const { shown } = first
  const sum = (of: (one: CheckSummary) => number): number => summaries.reduce((all, one) => all + of(one), 0)
  const worth = summaries.every(({ cost }) => cost !== undefined)
    ? { points: 0, cost: sum(({ cost }) => cost!) }
    : { points: sum(({ points }) => points) }
  return (
    <li className={styles.item} data-outcome="failed" data-testid="check-result">
      <div className={styles.line}>
        <Line title={`${summaries.length} checks failed for the same reason`} outcome="failed" {...worth} />
      </div>
      <div className={styles.why}>
        <Reason result={shown}>
          <Actions summary={first} />
        </Reason>
        <Findings findings={partsOfFailure(shown).findings.slice(1)} />
        <Traceback result={shown} />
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
    </li>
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
  cost?: number | undefined
}

function worthText({ outcome, points, cost }: LineProps): string {
  if (cost === undefined) return countText(points, 'point')
  return outcome !== null && isFailure({ outcome }) && cost > 0 ? `\u2212${countText(cost, 'point')}` : 'guard'
}

function Line(line: LineProps) {
  const { title, outcome } = line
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
      <span className={styles.word}>{outcome === null ? 'waiting' : WORDS[outcome]}</span>
      {isGraded && <span className={styles.points}>{worthText(line)}</span>}
    </>
  )
}

function Why({ summary }: { summary: CheckSummary }) {
  const { shown, results } = summary
  if (shown.outcome === 'undecided') return <WhyUndecided summary={summary} />
  const actions = (
    <Actions summary={summary}>
      {!summary.hidden && !shown.notStarted && <FindPointOfNoReturn result={shown} />}
    </Actions>
  )
  const failed = results.filter(isProvedFailure).map((result) => result.seed)
  return (
    <div className={styles.why}>
      {!summary.hidden || shown.notStarted ? <Reason result={shown}>{actions}</Reason> : actions}
      {shown.guard && <p className={styles.seeds}>A guard: this worked before your changes.</p>}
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
      <p>{hidden ? 'The lab could not decide this check.' : shown.message}</p>
      <p className={styles.seeds}>
        Only a pass earns points. Fix any other failures first, because the same mistake may be behind this.
      </p>
    </div>
  )
}

/** Copies a question for an assistant, which asks for help without the solution. */
function AskAssistant({ summary }: { summary: CheckSummary }) {
  const stores = useLessonStores()
  // The question is about a lesson's task.
  if (isOwnProject(stores)) return null
  return (
    <Button
      size="sm"
      icon={<MessageCircleQuestion aria-hidden />}
      onPress={() =>
        void import('../help/copy-question.ts').then(
          ({ copyQuestion }) => copyQuestion(summary, stores),
          reportNotLoaded,
        )
      }
    >
      Copy for your assistant
    </Button>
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

/** The buttons, and below them the help so far, so that it never pushes them away. */
function Actions({ summary, children }: { summary: CheckSummary; children?: ReactNode }) {
  const { shown, hidden } = summary
  const help = useHelp(shown)
  return (
    <>
      <div className={styles.actions}>
        <NextHelp result={shown} help={help} />
        {!hidden && <DebugFailure result={shown} help={help} />}
        {!hidden && <ShowMoment result={shown} />}
        {children}
        <AskAssistant summary={summary} />
      </div>
      <GivenHelp help={help} />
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
