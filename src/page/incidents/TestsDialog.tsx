import { Play } from 'lucide-react'
import { useState } from 'react'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import { LabCalls } from '../practice/defence/LabCalls.tsx'
import { TestResults } from '../practice/defence/TestResults.tsx'
import TestsEditor from '../practice/defence/TestsEditor.tsx'
import { useSending } from '../practice/defence/use-sending.ts'
import pane from './IncidentPane.module.css'
import type { ResponseState } from './stores/response.ts'
import styles from './TestsDialog.module.css'
import { useResponse } from './use-response.ts'

type Runs = Awaited<ReturnType<ResponseState['runTests']>> & { source: string }

/** The learner writes a regression test, and tries it on the release and on what they have deployed. */
export default function TestsDialog({ onClose }: { onClose(): void }) {
  const { open, writeTests, runTests } = useResponse((state) => state)
  const [last, setLast] = useState<Runs>()
  const { isBusy, problem, send } = useSending()
  const run = () => send(async () => setLast({ source: open.tests, ...(await runTests()) }))
  const isStale = last?.source !== open.tests
  return (
    <Dialog
      title="Add a test that would have caught it"
      isOpen
      size="lg"
      onClose={onClose}
      actions={
        <>
          <Button onPress={onClose}>Done</Button>
          <Button variant="primary" icon={<Play aria-hidden="true" />} aria-disabled={isBusy} onPress={run}>
            Run the tests
          </Button>
        </>
      }
    >
      <div className={styles.columns}>
        <div className={styles.editor}>
          <TestsEditor first={open.tests} onChange={writeTests} onRun={run} />
        </div>
        <div className={styles.side} tabIndex={0} role="group" aria-label="Results and help">
          <p>
            Bring about what happened in the incident, and assert what customers rely on. A good test fails on the
            release, and passes on your repair. It is saved as you type.
          </p>
          <p role="alert" className={pane.problem}>
            {problem}
          </p>
          <div role="status" aria-busy={isBusy}>
            {isBusy && 'Running your tests…'}
            {!isBusy && last && <TestResults answer={last.release} on="the release" shouldFail isStale={isStale} />}
            {!isBusy && last?.deployed && <TestResults answer={last.deployed} on="your deployment" isStale={false} />}
          </div>
          <LabCalls />
        </div>
      </div>
    </Dialog>
  )
}
