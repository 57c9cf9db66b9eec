import { useRef, useState } from 'react'
import { HISTORY_PAGE_SIZE, type HistoryEntry, type Roster } from '../../../contract/school-teach.ts'
import { Badge, classes } from '../../design/index.ts'
import { Problem } from '../parts.tsx'
import { useResource } from '../use-resource.ts'
import { useSchool } from '../use-school.ts'
import { UndoButton } from '../staff/UndoButton.tsx'
import { Loading, Options, Pager, Select, Stale } from '../staff/controls.tsx'
import styles from './History.module.css'
import common from '../staff/teach.module.css'
import { timeText } from '../staff/times.ts'
import { useClass, useLessonTitle } from '../staff/use-class.ts'
import { useView, type View } from '../staff/view.ts'
import { decisionText, nameAndNumber, policyText } from '../staff/format-text.ts'

const KINDS: Record<HistoryEntry['kind'], string> = {
  policy: 'Rules',
  decision: 'Decision',
  submission: 'Submission',
  regrade: 'Regrade',
  correction: 'Correction',
  course: 'Course',
  lesson: 'Lesson',
  member: 'Member',
  class: 'Class',
  exam: 'Exam',
  mark: 'Marking',
  undo: 'Undo',
}

function textOf(entry: HistoryEntry): string {
  if (entry.kind === 'policy') return entry.policy ? policyText(entry.policy) : 'Back to the course’s rules'
  if (entry.kind !== 'decision') return entry.text
  const left = decisionText(entry.decision) || 'No exceptions remain'
  return entry.removesPoints ? `Override removed · ${left}` : left
}

/** [SC5] Who changed what, when and why. */
export function ClassHistory() {
  const { id, path, overview } = useClass()
  const [sought, setSought] = useView(id, 'history')
  const { data: roster, problem, reload } = useResource<Roster>(`${path}/members`)
  return (
    <>
      <div className={common.row}>
        <Select
          label="Learner"
          value={sought.user}
          onChange={({ target }) => setSought({ ...sought, user: target.value })}
        >
          <option value="">Everybody</option>
          <Options of={roster?.members.map((member) => [member.id, nameAndNumber(member)]) ?? []} />
        </Select>
        <Select
          label="Lesson"
          value={sought.lesson}
          onChange={({ target }) => setSought({ ...sought, lesson: target.value })}
        >
          <option value="">All lessons</option>
          <Options of={overview.lessons.map(({ lesson, title }) => [lesson, title])} />
        </Select>
        {sought.user === '' && <p className={common.aside}>Choose a learner to see their submissions too.</p>}
      </div>
      <Problem text={problem} />
      <History key={sought.user + sought.lesson} {...sought} onUndone={reload} />
    </>
  )
}

/** `user` and `lesson` are '' for all. */
export function History({ user, lesson, onUndone }: View['history'] & { onUndone(): void }) {
  const own = useClass()
  const school = useSchool()
  const list = useRef<HTMLOListElement>(null)
  const titleOf = useLessonTitle()
  const [from, setFrom] = useState(0)
  const query = new URLSearchParams({ user, lesson, from: String(from) })
  const { data: entries, problem, reload } = useResource<HistoryEntry[]>(`${own.path}/history?${query}`)
  const follow = async () => {
    for (const again of [reload, own.reload, onUndone]) again()
    // The button that had the focus is about to go.
    list.current?.focus()
    await school.refresh()
  }
  if (entries === undefined) return <Loading what="the history" problem={problem} />
  if (entries.length === 0 && from === 0) return <p className={common.soft}>Nothing has been recorded yet.</p>
  return (
    <>
      <Stale problem={problem} />
      <ol ref={list} className={styles.history} tabIndex={-1} aria-label="Entries">
        {entries.map((entry, i) => (
          <li key={i}>
            <p className={styles.when}>
              <span>{entry.at === null ? 'Time not recorded' : timeText(entry.at)}</span> <span>{entry.by}</span>
            </p>
            <div>
              <p>
                <Badge>{KINDS[entry.kind]}</Badge> {user === '' && entry.learner && <b>{entry.learner.name}: </b>}
                {lesson === '' && entry.lesson && <b>{titleOf(entry.lesson)}: </b>}
                <span className={classes(entry.action?.isUndone && styles.undone)}>{textOf(entry)}</span>
                {entry.action?.isUndone && (
                  <>
                    {' '}
                    <Badge meaning="degraded">Undone</Badge>
                  </>
                )}
              </p>
              {entry.reason !== '' && <p className={common.soft}>Reason: {entry.reason}</p>}
            </div>
            {entry.action?.canUndo && entries.find(({ action }) => action?.id === entry.action!.id) === entry && (
              <UndoButton
                action={entry.action.id}
                text={[entry.learner?.name, entry.lesson && titleOf(entry.lesson), textOf(entry)]
                  .filter(Boolean)
                  .join(': ')}
                onUndone={follow}
              />
            )}
          </li>
        ))}
      </ol>
      <Pager from={from} size={HISTORY_PAGE_SIZE} shown={entries.length} total={null} onChange={setFrom} />
    </>
  )
}
