import { Link } from 'wouter'
import { countText } from '../../views/reducers/units.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import type { UnfinishedPractice, UnfinishedState } from '../course/stores/unfinished.ts'
import { sittingText } from '../sittings/sitting-text.ts'
import styles from './UnfinishedList.module.css'

/** Further lessons are folded away, so that they do not push the rest of the page out of sight. */
const LISTED = 3

const PRACTICE: Record<UnfinishedPractice['kind'], { path: string; name: string; text: string }> = {
  defence: { path: '/defend', name: 'Your defence of', text: 'Your answers are saved.' },
  incident: { path: '/incident', name: 'Your incident in', text: 'You are still on call.' },
}

export default function UnfinishedList(props: Pick<UnfinishedState, 'lessons' | 'sittings' | 'practice'>) {
  const { lessons, sittings, practice } = props
  const { cards } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const titleOf = (id: string): string => cards.find((card) => card.id === id)!.title
  const lessonRows = lessons.map((id) => {
    const { passed = [], total = 0 } = byLesson[id] ?? {}
    const text =
      total === 0 ? 'Edited, but not checked yet.' : `${passed.length} of ${countText(total, 'check')} passed.`
    return <Row key={id} href={`/lesson/${id}`} title={titleOf(id)} text={text} />
  })
  return (
    <section className={styles.unfinished} aria-labelledby="unfinished">
      <h2 id="unfinished">Unfinished</h2>
      <ul>
        {sittings.map((sitting) => {
          const { lessonId, isDaily, state } = sitting
          const href = isDaily ? '/today' : `/sitting/${lessonId}`
          const title = isDaily ? 'The incident of the day' : titleOf(lessonId)
          const action = state === 'ended' || state === 'outdated' ? 'Open' : 'Continue'
          return (
            <Row key={href} {...{ href, title, action }} text={sittingText(sitting)} isUrgent={state === 'running'} />
          )
        })}
        {practice.map(({ kind, lessonId }) => {
          const { path, name, text } = PRACTICE[kind]
          const href = `${path}/${lessonId}`
          return <Row key={href} href={href} title={`${name} “${titleOf(lessonId)}”`} text={text} />
        })}
        {lessonRows.slice(0, LISTED)}
      </ul>
      {lessons.length > LISTED && (
        <details>
          <summary>{countText(lessons.length - LISTED, 'more lesson')}</summary>
          <ul>{lessonRows.slice(LISTED)}</ul>
        </details>
      )}
    </section>
  )
}

interface RowProps {
  href: string
  title: string
  text: string
  action?: string
  isUrgent?: boolean
}

const Row = ({ href, title, text, action = 'Continue', isUrgent }: RowProps) => (
  <li data-urgent={isUrgent || undefined}>
    <p>
      <b>{title}</b> <span>{text}</span>
    </p>
    <Link href={href} aria-label={`${action}: ${title}`}>
      {action}
    </Link>
  </li>
)
