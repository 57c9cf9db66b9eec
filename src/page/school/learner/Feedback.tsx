import type { OwnFeedback, OwnMark } from '../../../contract/school-marking.ts'
import { escapeBidi } from '../../../lib/escape-bidi.ts'
import { signedPoints } from '../../../lib/signed-points.ts'
import { Form, Problem } from '../parts.tsx'
import { MessageField, Questions } from '../Questions.tsx'
import { useResource } from '../use-resource.ts'
import { useIsArchived, useSchool } from '../use-school.ts'
import styles from './learner.module.css'

/** [SC117] [SC118] What a marker has said about a learner's work, and the learner's questions about the grade. */
export function Feedback({ classId, lesson }: { classId: string; lesson: string }) {
  const [school, isArchived] = [useSchool(), useIsArchived(classId)]
  const path = `/api/classes/${encodeURIComponent(classId)}`
  const { data, problem, reload } = useResource<OwnFeedback>(`${path}/feedback/${lesson}`)
  if (data === undefined) return <Problem text={problem} />
  const { mark, isOutdated, questions } = data
  return (
    <div className={styles.stack}>
      {isOutdated && <p>This feedback is about an earlier submission. The one that counts has not been marked yet.</p>}
      {mark && <Mark {...mark} />}
      <Questions questions={questions} />
      {isArchived ? (
        <p>This class is archived, so you cannot ask any more questions.</p>
      ) : questions.some(({ answer }) => answer === null) ? (
        <p role="status">Your question is waiting for an answer.</p>
      ) : (
        <Form
          button="Send the question"
          onSubmit={(values) => school.request('POST', `${path}/questions/${lesson}`, values).then(reload)}
        >
          <MessageField label="Do you have a question about this grade?" />
        </Form>
      )}
    </div>
  )
}

function Mark({ items, missed, adjustment, text, comments }: OwnMark) {
  const rows = [...items, ...(adjustment === 0 ? [] : [{ text: 'An adjustment by the marker', points: adjustment }])]
  return (
    <>
      {rows.length > 0 && (
        <ul aria-label="Marks">
          {rows.map((item, i) => (
            <li key={i}>
              <b>{signedPoints(item.points)}</b> {item.text}
            </li>
          ))}
        </ul>
      )}
      {missed.length > 0 && (
        <ul aria-label="Marks not awarded" className={styles.soft}>
          {missed.map((item, i) => (
            <li key={i}>
              Not awarded: {item.text} ({signedPoints(item.points)})
            </li>
          ))}
        </ul>
      )}
      {text !== '' && <p className={styles.comment}>{text}</p>}
      {comments.map((comment) => (
        <div key={`${comment.path}:${comment.line}`}>
          <p className={styles.soft}>
            {escapeBidi(comment.path)}, line {comment.line}
          </p>
          <pre className={styles.message} tabIndex={0}>
            {escapeBidi(comment.code)}
          </pre>
          <p className={styles.comment}>{comment.text}</p>
        </div>
      ))}
    </>
  )
}
