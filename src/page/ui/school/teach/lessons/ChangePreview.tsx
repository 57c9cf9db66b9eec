import type { LessonChange } from '../../../../../contract/school-lessons.ts'
import { plural } from '../../../../../lib/plural.ts'
import { Topic } from '../controls.tsx'
import common from '../teach.module.css'
import styles from './lessons.module.css'

/** [SC102] */
export function ChangePreview({ change: { sentences, grades, outdated } }: { change: LessonChange }) {
  return (
    <Topic title="What changes">
      <p>
        {sentences.join(' ')}{' '}
        {grades.length === 0 ? 'No grade changes' : `${plural(grades.length, 'grade')} will change`}
        {outdated > 0 ? ' now. You can regrade afterwards.' : '.'}
      </p>
      {grades.length > 0 && (
        <ul className={`${common.scrolls} ${styles.grades}`} aria-label="Grades that will change" tabIndex={0}>
          {grades.map(({ learner, change }) => (
            <li key={learner.id}>
              <span>{learner.name}</span> <span>{change}</span>
            </li>
          ))}
        </ul>
      )}
    </Topic>
  )
}
