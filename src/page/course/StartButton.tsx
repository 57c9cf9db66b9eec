import { ArrowRight } from 'lucide-react'
import { useRef, useState } from 'react'
import { Link } from 'wouter'
import type { LessonCard } from '../shared/stores/contract.ts'
import { useAppStores, useSettings } from '../shared/hooks.tsx'
import { hasChosenPath } from '../shared/stores/settings.ts'
import { Button } from '../design/Button.tsx'
import cta from './MainLink.module.css'
import { listStartAnswers } from './paths.ts'
import styles from './StartButton.module.css'

/** [D28] Asks for the learner's path. If they have one, or the course has no other, it opens `first`. */
export function StartButton({ first }: { first: LessonCard }) {
  const { cards, settings } = useAppStores()
  const isChosen = useSettings(hasChosenPath)
  // The browser's own dialog, because the first page does without the library behind ours.
  const question = useRef<HTMLDialogElement>(null)
  const [summaries, setSummaries] = useState<Record<string, string>>({})
  const ask = () => {
    question.current!.showModal()
    // They usually came with the list of lessons, and the question makes sense without the primer's.
    import('virtual:lesson-summaries').then(({ default: all }) => setSummaries(all)).catch(() => {})
  }
  const answers = listStartAnswers(cards, ({ id, summary }) => summary || (summaries[id] ?? ''))
  if (isChosen || answers.length === 0)
    return (
      <Link href={`/lesson/${first.id}`} className={cta.link}>
        Start
        <ArrowRight aria-hidden="true" />
      </Link>
    )
  return (
    <>
      <button type="button" className={cta.link} aria-haspopup="dialog" onClick={ask}>
        Start
        <ArrowRight aria-hidden="true" />
      </button>
      <dialog ref={question} className={styles.question} aria-labelledby="start-question" closedby="any">
        <h2 id="start-question">How would you like to start?</h2>
        <ul>
          {answers.map(({ name, title, length, about, first: { id } }) => (
            <li key={title}>
              <Link href={`/lesson/${id}`} onClick={() => settings.getState().choosePath(name)}>
                <b>{title}</b> <small>{length}</small> <span>{about}</span>
                <ArrowRight aria-hidden="true" />
              </Link>
            </li>
          ))}
        </ul>
        <footer>
          <p>You can change your path at any time, without losing any progress.</p>
          <Button size="sm" onPress={() => question.current!.close()}>
            Not now
          </Button>
        </footer>
      </dialog>
    </>
  )
}
