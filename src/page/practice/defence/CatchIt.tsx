import { FlaskConical, Play } from 'lucide-react'
import { Suspense, useState } from 'react'
import { DEFENCE_LIMITS, type CatchQuestion } from '../../../contract/defence.ts'
import { getFileText } from '../../../contract/files.ts'
import type { TestRun } from './stores/lab.ts'
import { Button } from '../../design/Button.tsx'
import { Excerpt } from '../puzzles/Excerpt.tsx'
import review from '../review/Review.module.css'
import type { AskedAs } from './asked-props.ts'
import styles from './Defence.module.css'
import { LabCalls } from './LabCalls.tsx'
import { OwnCode } from './OwnCode.tsx'
import { isPassing, TestResults } from './TestResults.tsx'
import { useSending } from './use-sending.ts'
import { lazyPart } from '../../design/lazy.tsx'

const TestsEditor = lazyPart(() => import('./TestsEditor.tsx'))

/** The candidate writes tests that must find a bug which they cannot see. */
export function CatchIt({ lab, question, draft, sending, onDraft, onAnswer }: AskedAs<CatchQuestion>) {
  const { file, name, lines, template, offers } = question
  const [source, setSource] = useState(draft?.kind === 'tests' ? draft.source : template)
  const [last, setLast] = useState<{ source: string; answer: TestRun }>()
  const running = useSending()
  const edit = (text: string) => {
    setSource(text)
    if (text.length <= DEFENCE_LIMITS.characters) onDraft?.({ kind: 'tests', source: text })
  }
  const test = async (): Promise<TestRun> => {
    const answer = await lab.runTests(source)
    setLast({ source, answer })
    return answer
  }
  const run = () => running.send(async () => void (await test()))
  // Tests that fail on the candidate's own code earn nothing, so a slip of the keyboard must not use up the answer.
  const submit = () =>
    sending.send(async () => {
      if (!isPassing(last?.source === source ? last.answer : await test()))
        throw new Error('Your tests were not submitted, because they must first pass on your own code.')
      await onAnswer({ kind: 'tests', source })
    })
  const isBusy = running.isBusy || sending.isBusy
  return (
    <>
      <h2 id="challenge">
        <FlaskConical aria-hidden="true" /> Catch it
      </h2>
      <p className={review.text}>
        The lab has hidden a bug in a copy of <code>{name}</code>. Write tests that pass on your code and fail on that
        copy.
      </p>
      <div className={styles.columns}>
        <div>
          <div className={styles.excerpt}>
            <Excerpt path={file} source={getFileText(lab.files, file) ?? ''} first={lines[0]} last={lines[1]} />
          </div>
          <OwnCode lab={lab} offers={offers} shown={file} />
          <LabCalls />
        </div>
        <div className={styles.side}>
          <div className={styles.editor}>
            <Suspense fallback={<pre>{source}</pre>}>
              <TestsEditor first={source} onChange={edit} onRun={run} />
            </Suspense>
          </div>
          <p className={review.soft}>
            Your tests see only what callers see, and must also pass after a harmless change. You can submit only once.
            To leave the editor, press Escape and then Tab.
          </p>
          <div className={styles.buttons}>
            <Button
              icon={<Play aria-hidden="true" />}
              aria-disabled={isBusy}
              aria-keyshortcuts="Control+Enter"
              onPress={run}
            >
              Run on my code
            </Button>
            <Button variant="primary" aria-disabled={isBusy} onPress={submit}>
              Submit the tests
            </Button>
            <Button
              variant="quiet"
              aria-disabled={isBusy}
              onPress={() => sending.send(() => onAnswer({ kind: 'skip' }))}
            >
              Skip this challenge
            </Button>
          </div>
          <p role="alert" className={review.problem}>
            {sending.problem || running.problem}
          </p>
          <div role="status" aria-busy={isBusy}>
            {isBusy
              ? 'Running your tests…'
              : last && <TestResults answer={last.answer} isStale={last.source !== source} />}
          </div>
        </div>
      </div>
    </>
  )
}
