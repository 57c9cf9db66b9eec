import { InlineCode } from '../design/InlineCode.tsx'
import { Mark } from '../design/Mark.tsx'
import { LessonLink } from '../practice/review/LessonLink.tsx'
import { useAppStores } from '../shared/hooks.tsx'
import styles from './Explanation.module.css'
import type { PostMortem } from './stores/schemas.ts'

/** The cause, and the lesson that teaches it if the course has that. */
export function Explanation({ postMortem: { explanation, change, taughtIn } }: { postMortem: PostMortem }) {
  const hasLesson = useAppStores().cards.some(({ id }) => id === taughtIn)
  return (
    <p>
      <InlineCode text={explanation} /> The mistake came with the change “{change.title}”.
      {hasLesson && (
        <>
          {' '}
          The lesson on this is <LessonLink id={taughtIn} />.
        </>
      )}
    </p>
  )
}

export const Marks = ({ marks }: Pick<PostMortem, 'marks'>) => (
  <ul className={styles.marks} aria-label="Marks">
    {marks.map(({ title, points, max, reason }) => (
      <li key={title}>
        <Mark meaning={points === max ? 'healthy' : points > 0 ? 'degraded' : 'failed'} /> <b>{title}</b>{' '}
        <span>
          {points} of {max}
        </span>
        <p>
          <InlineCode text={reason} />
        </p>
      </li>
    ))}
  </ul>
)
