import { Check, X } from 'lucide-react'
import { useState } from 'react'
import { Link } from 'wouter'
import { summariseChecks } from '../shared/stores/progress/check-summary.ts'
import { useChecks, useLesson, useLessonStores, useUi } from '../lab/index.ts'
import { useProgress, useAppStores } from '../shared/hooks.tsx'
import { useCommand } from '../workbench/commands/use-command.ts'
import { findNextDestination } from '../course/next-lesson.ts'
import { RecordLink } from '../course/RecordLink.tsx'
import { useLessonPosition } from '../course/use-lesson-position.ts'
import { usePathName } from '../course/use-path-name.ts'
import { Button, IconButton, Kbd } from '../design/index.ts'
import { Borrowed } from './Borrowed.tsx'
import type { LessonApp } from './stores/ports.ts'
import styles from './Passed.module.css'

/** Shown after the last check has passed: what the learner can do now, what the checks showed, and the next steps. */
export default function Passed() {
  const isChecked = useChecks(({ status, step }) => status !== 'idle' && !step)
  const [isClosed, setClosed] = useState(false)
  return isChecked && !isClosed ? <Card onClose={() => setClosed(true)} /> : <Reminder />
}

/** A learner who returns to a finished lesson has come to read it, so this leaves the room to the text. */
function Reminder() {
  const isUnfinished = useUi(({ lastStep }) => lastStep !== undefined)
  return (
    <section className={styles.card} aria-labelledby="passed">
      <h2 id="passed">{isUnfinished ? 'Your files pass the checks' : 'You have passed this lesson'}</h2>
      <Onward id={useLesson().id} />
    </section>
  )
}

function Card({ onClose }: { onClose(): void }) {
  const { id, objectives, language } = useLesson()
  const results = useChecks((checks) => checks.results)
  const shown = summariseChecks(results).filter(({ hidden }) => !hidden)
  return (
    <section className={styles.card} aria-labelledby="passed">
      <IconButton size="sm" label="Close the summary" className={styles.close} onPress={onClose}>
        <X />
      </IconButton>
      <h2 id="passed">You can now</h2>
      <ul {...language}>
        {objectives.map((objective) => (
          <li key={objective}>
            <Check aria-hidden="true" />
            {lowerFirst(objective)}
          </li>
        ))}
      </ul>
      <details>
        <summary>What your services have proved</summary>
        <ul>
          {shown.map(({ id: check, title }) => (
            <li key={check}>
              <Check aria-hidden="true" />
              {title}
            </li>
          ))}
        </ul>
      </details>
      <Onward id={id} />
    </section>
  )
}

function Onward({ id }: { id: string }) {
  const { cards, followUp } = useAppStores<LessonApp>()
  const command = useCommand()
  const byLesson = useProgress((progress) => progress.byLesson)
  const pathName = usePathName()
  const lastStep = useUi((ui) => ui.lastStep)
  const { lesson, shared } = useLessonStores()
  const { due, offer } = followUp(lesson, byLesson[id])
  const next = lastStep ?? due ?? findNextDestination(cards, id, byLesson, pathName)
  const { part } = useLessonPosition(id)!
  return (
    <>
      <Borrowed className={styles.record} />
      {!lastStep && <RecordLink part={part} className={styles.record} />}
      {offer && next !== due && shared === null && (
        <p className={styles.record}>
          {offer.question} <Link href={offer.path}>{offer.title}</Link>
        </p>
      )}
      <div className={styles.onward}>
        <p>
          {next.note !== '' && <small>{next.note}</small>}
          <b dir="auto">{next.title}</b>
        </p>
        <Kbd keys="Ctrl+Enter" />
        <Button variant="primary" onPress={() => command('go-on')}>
          {next.button}
        </Button>
      </div>
    </>
  )
}

/**
 * List items continue the sentence of their heading, so they start in lower case. Names such as GET or Retry-After stay
 * as they are.
 */
const lowerFirst = (text: string): string =>
  /^[A-Z][a-z]+ /.test(text) ? text.charAt(0).toLowerCase() + text.slice(1) : text
