import type { ReactNode } from 'react'
import { Link, useRoute } from 'wouter'
import { useStore } from 'zustand/react'
import { useAppStores } from '../../shared/hooks.tsx'
import type { PlatformApp } from './stores/state.ts'
import { Button, classes, InlineCode, Mark } from '../../design/index.ts'
import { filesMessage, resultMessage, type Message } from './messages.ts'
import styles from './PlatformBar.module.css'

/** Says on every page what the learning platform has, what it lacks, and what to do about that. */
export function PlatformBar() {
  const { cards, platform } = useAppStores<PlatformApp>()
  const state = useStore(platform)
  const [, lesson] = useRoute('/lesson/:part/:name/*?')
  const [, sitting] = useRoute('/sitting/:part/:name/:how?')
  const route = lesson ?? sitting
  const open = route === null ? null : `${route.part}/${route.name}`
  const { problem, leave, notes } = state
  const files = filesMessage(state, open, cards)
  const dismiss = (note: string) => platform.setState({ notes: notes.filter((other) => other !== note) })
  const toProgress = (
    <Link href="/progress" className={styles.link}>
      Back up or restore
    </Link>
  )
  return (
    <section className={styles.bar} aria-label="Learning platform">
      <Row message={resultMessage(state, open, cards)}>
        {problem?.retry && (
          <Button size="sm" onPress={problem.retry}>
            Retry now
          </Button>
        )}
        {problem?.retry === null && toProgress}
        {leave !== null && (
          <Button size="sm" variant="quiet" onPress={leave}>
            Back to the platform
          </Button>
        )}
      </Row>
      {files !== null && <Row message={files}>{toProgress}</Row>}
      {notes.map((note) => (
        <Row key={note} message={{ isWarning: true, title: '', text: note }}>
          <Button size="sm" variant="quiet" onPress={() => dismiss(note)}>
            Dismiss
          </Button>
        </Row>
      ))}
    </section>
  )
}

function Row({ message: { isWarning, title, text }, children }: { message: Message; children: ReactNode }) {
  return (
    <div className={classes(styles.row, isWarning && styles.warning)}>
      <p role="status">
        {isWarning && <Mark meaning="degraded" size={10} />}
        <strong>{title}</strong> <InlineCode text={text} />
      </p>
      {children}
    </div>
  )
}
