import { useState } from 'react'
import type { LinkedClass, RosterChange, ScoreState } from '../../../contract/school-lti.ts'
import { Badge, type Meaning } from '../../design/index.ts'
import { Form, Problem, Section } from '../parts.tsx'
import styles from '../staff/teach.module.css'
import { useResource } from '../use-resource.ts'
import { useIsInstructor, useSchool } from '../use-school.ts'
import own from './lti.module.css'

const POLL = 5000
const STATES: [ScoreState, string, Meaning?][] = [
  ['sent', 'up to date', 'healthy'],
  ['waiting', 'waiting'],
  ['retrying', 'to be retried', 'degraded'],
  ['differs', 'different there', 'degraded'],
  ['failed', 'failed', 'failed'],
]

/** [SC45] What a class's learning platform has received. */
export function ClassPlatform({ classId }: { classId: string }) {
  const school = useSchool()
  const isInstructor = useIsInstructor(classId)
  const path = `/api/classes/${classId}/lti`
  const { data, problem, reload } = useResource<LinkedClass | null>(path, () => POLL)
  const [change, setChange] = useState<RosterChange>()
  if (data === undefined) return <Problem text={problem} />
  if (data === null) return <p>This class is not linked to a learning platform. The owner can connect one by LTI.</p>
  return (
    <>
      <Section title="Grades in the platform">
        <Problem text={problem} />
        <p>The school looks for the columns of the platform’s gradebook whenever somebody opens an activity there.</p>
        <Problem text={data.columnsProblem && `The columns could not be read. ${data.columnsProblem}`} />
        <ul className={styles.list}>
          {data.columns.map(({ id, title, counts, problem: why }) => (
            <li key={id}>
              <div>
                <b>{title}</b>
                {(why === '' ? [] : why.split('\n')).map((line) => (
                  <p key={line} className={styles.soft}>
                    {line}
                  </p>
                ))}
              </div>
              <div className={own.row}>
                {STATES.every(([state]) => counts[state] === 0) && <Badge>No grades yet</Badge>}
                {STATES.filter(([state]) => counts[state] > 0).map(([state, words, meaning]) => (
                  <Badge key={state} {...(meaning && { meaning })}>
                    {counts[state]} {words}
                  </Badge>
                ))}
              </div>
            </li>
          ))}
          {data.withoutColumn.map((title, i) => (
            <li key={i}>
              <div>
                <b>{title}</b>
                <p className={styles.soft}>
                  To send this lesson’s grades, add the lesson to the platform’s course and open it there.
                </p>
              </div>
              <Badge meaning="degraded">No column</Badge>
            </li>
          ))}
        </ul>
        {isInstructor && (
          <Form button="Send all grades again" onSubmit={() => school.request('POST', `${path}/scores`).then(reload)} />
        )}
      </Section>
      {data.hasRoster && isInstructor && (
        <Section title="Members">
          <p>Add everybody in the platform’s course, and remove those who have left it. Their work is kept.</p>
          <Form
            button="Update the members"
            onSubmit={() => school.request<RosterChange>('POST', `${path}/roster`).then(setChange)}
          />
          <p role="status">{change && `${change.added} added, ${change.removed} removed.`}</p>
        </Section>
      )}
    </>
  )
}
