import type { ComponentProps } from 'react'
import { MARKING_LIMITS } from '../../contract/school-marking.ts'
import type { GradeQuestion } from '../../contract/school.ts'
import { timeText } from './grade-text.ts'
import styles from './Questions.module.css'

/** [SC118] The questions about one grade, with their answers. */
export const Questions = ({ questions }: { questions: readonly GradeQuestion[] }) =>
  questions.map(({ id, at, text, answer }) => (
    <div key={id} className={styles.thread}>
      <p>
        <small>Asked on {timeText(at)}</small>
        {text}
      </p>
      {answer && (
        <p>
          <small>
            Answered {answer.by !== null && `by ${answer.by} `}on {timeText(answer.at)}
          </small>
          {answer.text}
        </p>
      )}
    </div>
  ))

export const MessageField = ({ label, ...area }: { label: string } & ComponentProps<'textarea'>) => (
  <label className={styles.field}>
    {label}
    <textarea name="text" rows={3} required maxLength={MARKING_LIMITS.text} {...area} />
  </label>
)
