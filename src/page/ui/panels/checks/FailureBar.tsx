import { useEffect } from 'react'
import { isFailure } from '../../../../contract/check-outcome.ts'
import { partsOfFailure } from '../../../../contract/failure-text.ts'
import type { CheckResult } from '../../../../contract/grade.ts'
import { listLocated } from '../../../../contract/location.ts'
import { logKey, summariseChecks, useChecks, useLessonStores, useUi } from '../../../stores/index.ts'
import { findStepFrontier } from '../../../stores/step-results.ts'
import { Button, InlineCode, Mark } from '../../design/index.ts'
import type { EditorHandle } from '../../editor/editor.ts'
import { TextWithLinks } from '../parts/TextWithLinks.tsx'
import { FailureMessage } from './FailureMessage.tsx'
import { GivenHelp, NextHelp } from './Help.tsx'
import { DebugFailure } from './ShowMoment.tsx'
import { useHelp, useLineTracker, type Help } from './use-help.ts'
import styles from './FailureBar.module.css'

interface Props {
  editor: EditorHandle | null
  /** False while the Checks panel is in view, which says the same. */
  isShown: boolean
}

/** [U81] Keeps a failure beside the code until the next check, and marks its place in the editor. */
export default function FailureBar(props: Props) {
  const result = useCurrentFailure()
  return result ? <Failure key={result.id} result={result} {...props} /> : null
}

/** The failure that the learner has turned to last, or else the first in the Checks panel. */
function useCurrentFailure(): CheckResult | undefined {
  const { lesson } = useLessonStores()
  const results = useChecks((checks) => checks.results)
  const isWhole = useChecks(({ status, step }) => status === 'done' && !step)
  const chosen = useUi(({ source, help }) => (source.kind === 'check' ? source.id : Object.keys(help).at(-1)))
  const summaries = summariseChecks(results)
  const later = (isWhole && findStepFrontier(lesson, summaries)?.later) || []
  const failures = summaries.filter(isFailure)
  const now = failures.filter((one) => !later.includes(one))
  return (failures.find(({ id }) => id === chosen) ?? now.find(({ hidden }) => !hidden) ?? now[0])?.shown
}

function Failure({ result, editor, isShown }: Props & { result: CheckResult }) {
  const { checks, ui } = useLessonStores()
  const help = useHelp(result)
  const log = useChecks(({ logs }) => logs.get(logKey(result.id, result.seed)))
  const isStale = useChecks(({ stale }) => stale)
  const isBusy = useUi(({ debugging, comparison }) => debugging !== null || comparison !== null)
  const title = result.hidden ? 'A hidden check' : result.title
  useMarks(editor, result, help, title)
  if (!isShown) return null
  const [mistake] = partsOfFailure(result).lead
  const checkAgain = () => {
    ui.getState().showPanel('checks')
    void checks.getState().run(checks.getState().step ?? undefined)
  }
  return (
    <section className={styles.bar} aria-label="Last failure">
      <Mark meaning="failed" size={10} />
      <div className={styles.text} title={title} tabIndex={0}>
        {mistake ? (
          <p>
            <TextWithLinks text={mistake.text} />
          </p>
        ) : result.hidden && !result.notStarted ? (
          <InlineCode text={`${title} failed.`} />
        ) : (
          <FailureMessage result={result} log={log} isBrief />
        )}
        {!isBusy && <GivenHelp help={help} isBrief />}
      </div>
      {!isBusy && (
        <div className={styles.actions}>
          <NextHelp result={result} help={help} />
          {!result.hidden && <DebugFailure result={result} />}
          {isStale && (
            <Button size="sm" onPress={checkAgain}>
              Check again
            </Button>
          )}
        </div>
      )}
    </section>
  )
}

/** Marks what the learner has been told: the located place, or else the line of a plain mistake. */
function useMarks(editor: EditorHandle | null, result: CheckResult, { places }: Help, title: string): void {
  const track = useLineTracker()
  useEffect(() => {
    const { file, line } = partsOfFailure(result).lead[0]?.code[0] ?? result.notStarted ?? {}
    const named = file === undefined || line === undefined ? [] : [track({ file, from: line, to: line })]
    const ranges = places.length > 0 ? listLocated(places) : named
    const isExact = places.every(({ lines, bypassed }) => lines && bypassed.length === 0)
    editor?.markFailure(
      ranges.map((range) => ({ ...range, isExact, text: `Fails the check: ${title.replaceAll('`', '')}` })),
    )
    return () => editor?.markFailure([])
  }, [editor, result, places, title, track])
}
