import { useEffect } from 'react'
import { findNamedLine, partsOfFailure } from '../../../contract/failure-text.ts'
import type { CheckResult } from '../../../contract/grade.ts'
import { listLocated } from '../../../contract/location.ts'
import { findCurrentFailure } from '../help/stores/help-steps.ts'
import { logKey, useChecks, useLessonStores, useUi } from '../../lab/index.ts'
import { Button, Mark } from '../../design/index.ts'
import type { EditorHandle } from '../../editor/editor.ts'
import { TextWithLinks } from '../../panels/parts/TextWithLinks.tsx'
import { FailureMessage } from './FailureMessage.tsx'
import { GivenHelp, NextHelp } from '../help/Help.tsx'
import { DebugFailure } from './ShowMoment.tsx'
import { useHelp, useLineTracker, type Help } from '../help/use-help.ts'
import styles from './FailureBar.module.css'

interface Props {
  editor: EditorHandle | null
  /** False while the Checks panel is in view, which says the same. */
  isShown: boolean
}

/** [U81] Keeps a failure beside the code until the next check, and marks its place in the editor. */
export default function FailureBar(props: Props) {
  const { lesson } = useLessonStores()
  const result = findCurrentFailure(
    lesson,
    useChecks((checks) => checks),
    useUi((ui) => ui.chosenCheck),
  )
  return result ? <Failure key={result.id} result={result} {...props} /> : null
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
  const given = !isBusy && <GivenHelp help={help} isBrief />
  const checkAgain = () => {
    ui.getState().showPanel('checks')
    void checks.getState().run(checks.getState().step ?? undefined)
  }
  return (
    <section className={styles.bar} aria-label="Last failure">
      <Mark meaning="failed" size={10} />
      <div className={styles.text} title={title} tabIndex={0}>
        {mistake || (result.hidden && !result.notStarted) ? (
          <>
            <p>{mistake ? <TextWithLinks origin="check" text={mistake.text} /> : `${title} failed.`}</p>
            {given}
          </>
        ) : (
          <FailureMessage result={result} log={log} isBrief>
            {given}
          </FailureMessage>
        )}
      </div>
      {!isBusy && (
        <div className={styles.actions}>
          <NextHelp result={result} help={help} />
          {!result.hidden && <DebugFailure result={result} help={help} />}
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
    const [mistake] = partsOfFailure(result).lead
    const { file, line } = (mistake && findNamedLine(mistake)) ?? result.notStarted ?? {}
    const named = file === undefined || line === undefined ? [] : [track({ file, from: line, to: line })]
    const ranges = places.length > 0 ? listLocated(places) : named
    const isExact = places.every(({ lines, bypassed }) => lines && bypassed.length === 0)
    editor?.markFailure(
      ranges.map((range) => ({ ...range, isExact, text: `Fails the check “${title.replaceAll('`', '')}”` })),
    )
    return () => editor?.markFailure([])
  }, [editor, result, places, title, track])
}
