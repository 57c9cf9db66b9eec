import { Link } from 'wouter'
import type { MarkedDefence } from '../../../contract/school-defences.ts'
import { Form, Problem, SchoolPage, Section } from '../parts.tsx'
import { classAddress } from '../staff/addresses.ts'
import { Loading } from '../staff/controls.tsx'
import { timeText } from '../staff/times.ts'
import { useSchool } from '../use-school.ts'
import { sittingPath } from './addresses.ts'
import { Answers } from './Answers.tsx'
import styles from './defences.module.css'
import { isReplaying, scoreText, unmarkedText, useResult } from './use-result.ts'

/** [DF27] A candidate's marks as the staff see them, who can have them replayed. */
export default function AppealPage({ classId, lesson, sitting }: Record<'classId' | 'lesson' | 'sitting', string>) {
  const school = useSchool()
  const path = sittingPath(classId, sitting)
  const { data, problem, reload } = useResult(path)
  const result = data && 'answers' in data ? data : undefined
  return (
    <SchoolPage title={result?.title ?? 'Defence'} isWide>
      <p>
        <Link href={classAddress(classId, 'defences')}>Back to the class</Link>
      </p>
      {data === undefined && <Loading what="the marks" problem={problem} />}
      {data && !('answers' in data) && <p role="status">{unmarkedText(data)}</p>}
      {result && (
        <Section title={result.candidate}>
          <div className={styles.line}>
            <p role="status">
              <b>{scoreText(result)}</b> {replayText(result)}
            </p>
            <Form button="Mark again" onSubmit={() => school.request('POST', `${path}/replays`).then(reload)} />
          </div>
          <Problem text={problem} />
          <Answers {...{ lesson, path, result }} />
        </Section>
      )}
    </SchoolPage>
  )
}

function replayText({ replay, answers }: MarkedDefence): string {
  if (replay === null) return ''
  if (isReplaying(replay)) return 'Marking the defence again…'
  if (replay.marks === null) return `The defence could not be marked again: ${replay.problem}.`
  const changed = replay.marks.flatMap(({ points }, i) => (points === answers[i]!.mark.points ? [] : [i + 1]))
  const outcome =
    changed.length === 0
      ? 'every mark is the same.'
      : `the mark differs in challenge ${changed.join(', ')}. The grade is unchanged unless you override it under Grades.`
  return `Marked again on ${timeText(replay.at)}: ${outcome}`
}
