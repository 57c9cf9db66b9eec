import { Bug, TriangleAlert } from 'lucide-react'
import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { causeText, type Timeline } from '../../../views/debugger/index.ts'
import { openDebugSession, type DebugSession } from './stores/debug-session.ts'
import { useLessonStores, useUi } from '../../lab/index.ts'
import { Button, EmptyState, InlineCode } from '../../design/index.ts'
import { OpenFile } from '../parts/OpenFile.tsx'
import { useReturnToEditor } from './use-return-to-editor.ts'
import { Stepping } from './Stepping.tsx'
import styles from './Debugger.module.css'

/** [DB1] The code that handled a request, a message or a failed check, in the place of the editor. */
export default function Debugger() {
  const stores = useLessonStores()
  const debugging = useUi((ui) => ui.debugging)
  const [session, setSession] = useState<DebugSession | null>(null)
  useEffect(() => {
    if (debugging === null) return
    const opened = openDebugSession(stores, debugging.source, debugging.seq, debugging.at)
    setSession(opened)
    return opened.dispose
  }, [stores, debugging])
  useReturnToEditor(session)
  // A link in the lesson that opens another file must uncover the editor.
  useEffect(
    () =>
      stores.workspace.subscribe((now, before) => now.active !== before.active && stores.ui.getState().closeDebugger()),
    [stores],
  )
  return (
    <section className={styles.debugger} aria-label="Debugger">
      {session && <Session session={session} />}
    </section>
  )
}

function Session({ session }: { session: DebugSession }) {
  const state = useStore(session.store)
  if (state.status === 'ready' && state.step !== undefined)
    return <Stepping session={session} timeline={state.timeline} step={state.step} />
  const close = (
    <Button size="sm" autoFocus onPress={session.close}>
      {state.status === 'recording' ? 'Cancel' : 'Back to the editor'}
    </Button>
  )
  if (state.status === 'recording')
    return (
      <EmptyState icon={<Bug />} title="Replaying the run" action={close}>
        <span role="status">Every line is recorded as it runs. A long run takes longer to replay.</span>
      </EmptyState>
    )
  if (state.status === 'failed')
    return (
      <EmptyState tone="failed" icon={<TriangleAlert />} title="This run cannot be debugged" action={close}>
        {state.detail}
      </EmptyState>
    )
  const stopped = session.whyStopped()
  if (stopped)
    return (
      <EmptyState
        icon={<Bug />}
        title={`${stopped.process} was not running`}
        action={
          <>
            <OpenFile {...stopped} /> {close}
          </>
        }
      >
        <p>
          None of your code ran. The service had stopped with this error: <InlineCode text={stopped.message} />
        </p>
      </EmptyState>
    )
  return (
    <EmptyState icon={<Bug />} title="No line of your code ran for this event" action={close}>
      <Unhandled timeline={state.timeline} onChoose={session.goTo} />
    </EmptyState>
  )
}

/** The most other requests to offer. */
const OFFERED = 3

function Unhandled({ timeline, onChoose }: { timeline: Timeline; onChoose(step: number | undefined): void }) {
  const { gaps } = timeline.recording
  return (
    <>
      <p>
        {gaps.length > 0
          ? `The recording of ${gaps[0]!.process} ends early, so your code may have run after that.`
          : 'A request may have matched no route, failed validation or been answered by a fault. A message may not have reached its consumer yet.'}
      </p>
      {timeline.causes.slice(-OFFERED).map((cause) => (
        <Button key={cause.seq} size="sm" variant="quiet" onPress={() => onChoose(timeline.entryOfCause(cause))}>
          Debug {causeText(cause)}
        </Button>
      ))}
    </>
  )
}
