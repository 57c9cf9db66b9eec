import { useEffect, useRef, useState } from 'react'
import { Link } from 'wouter'
import type { MarkingList, WorkToMark } from '../../../../contract/school-marking.ts'
import { SchoolError } from '../../../shared/stores/school/client.ts'
import { fitToSubmission, type MarkDraft } from '../../stores/typed-marks.ts'
import { Button, InlineCode, isTabKeyboardFocused } from '../../../design/index.ts'
import { checksMaxOf, pointsText } from '../../grade-text.ts'
import { Problem } from '../../parts.tsx'
import { useResource } from '../../use-resource.ts'
import { useAction, useSchool } from '../../use-school.ts'
import { replayAddress } from '../../staff/addresses.ts'
import { Loading, Warning } from '../../staff/controls.tsx'
import { joinWithDots, numberedName } from '../../staff/format-text.ts'
import { Appeal } from '../grades/Appeal.tsx'
import common from '../../staff/teach.module.css'
import { timeText } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import { draftKeyOf, useView } from '../../staff/view.ts'
import { Code } from './Code.tsx'
import { MarkFields, withItemToggled } from './MarkFields.tsx'
import styles from './marking.module.css'
import { useMarkingKeys } from './use-marking-keys.ts'
import { useQuestions } from './use-questions.ts'

interface Props {
  lesson: string
  list: MarkingList
  entry: MarkingList['entries'][number]
  /** The marker has come here from another submission, so the keys should work at once. */
  takesFocus: boolean
  onSaved(): Promise<void>
  /** Loads the list again, and stays with this submission. */
  onStay(): void
  onStep(by: 1 | -1): void
}

/** Comments on an earlier submission's lines would be in the wrong places. */
function draftOf({ mark, submission, revision }: WorkToMark): MarkDraft {
  const { items = [], adjustment = 0, text = '', comments = [] } = mark ?? {}
  return {
    items,
    adjustment,
    text,
    comments: mark?.submission === submission ? comments : [],
    submission,
    follows: revision,
  }
}

/** [SC117] One submission, with its code beside the rubric. */
export function Work(props: Props) {
  const path = `${useClass().path}/members/${props.entry.learner.id}/marks/${props.lesson}`
  const { data, problem, reload } = useResource<WorkToMark>(path)
  if (data === undefined) return <Loading what="the submission" problem={problem} />
  return <LoadedWork {...props} path={path} work={data} reload={reload} />
}

function LoadedWork({
  lesson,
  list,
  entry,
  path,
  work,
  reload,
  ...on
}: Props & { path: string; work: WorkToMark; reload(): void }) {
  const school = useSchool()
  const { id: classId, isArchived, reload: reloadClass } = useClass()
  const [drafts, setDrafts] = useView(classId, 'drafts')
  const key = draftKeyOf(drafts, lesson, entry)
  const { [key]: typed, ...otherDrafts } = drafts
  const draft = typed ? fitToSubmission(typed, work.submission) : draftOf(work)
  const setDraft = (next: MarkDraft) => setDrafts({ ...otherDrafts, [key]: next })
  const [discards, setDiscards] = useState(0)
  const { isBusy, problem, run } = useAction()
  const asked = useQuestions(lesson, [entry.learner, ...entry.partners])
  const owesAnswer = asked.threads.some(({ questions }) => questions.some(({ answer }) => answer === null))
  const region = useRef<HTMLDivElement>(null)
  const leaveField = () => region.current!.focus({ preventScroll: true })
  useEffect(() => {
    const hasClickedTab = document.activeElement?.role === 'tab' && !isTabKeyboardFocused()
    if (on.takesFocus || hasClickedTab) region.current!.focus({ preventScroll: true })
  }, [on.takesFocus])

  const { standing, submission, mark, revision } = work
  const isOvertaken = draft.follows !== revision
  const send = async (follows: number) => {
    const items = draft.items.filter((id) => list.rubric?.items.some((item) => item.id === id))
    const adjustment = list.rubric ? draft.adjustment : 0
    await school.request('PUT', path, { ...draft, items, adjustment, follows }).catch((error: unknown) => {
      if (error instanceof SchoolError && error.status === 409) {
        setDraft(draft)
        reload()
        on.onStay()
      }
      throw error
    })
    // The saved mark stays on the screen until the next submission, or this one again, has been loaded.
    await (owesAnswer ? Promise.resolve(on.onStay()) : on.onSaved()).finally(() => {
      setDrafts(otherDrafts)
      reload()
    })
  }
  const save = (follows: number) => void (isBusy || run(() => send(follows)))
  const discard = () => {
    setDrafts(otherDrafts)
    setDiscards(discards + 1)
    leaveField()
    // This clears the message of a refusal.
    run(async () => {})
  }
  useMarkingKeys(region, {
    isBusy,
    isReadOnly: isArchived,
    items: list.rubric?.items ?? [],
    toggle: (id) => setDraft(withItemToggled(draft, id)),
    save: () => save(draft.follows),
    step: (by) => on.onStep(by),
    leaveField,
  })
  const onAnswered = () => {
    asked.reload()
    reloadClass()
    leaveField()
  }
  return (
    <div ref={region} className={styles.work} role="group" aria-label="Submission" tabIndex={-1}>
      <div className={common.stack}>
        <Problem text={asked.problem} />
        {asked.threads.map(({ person, questions }) => (
          <Appeal
            key={person.id}
            title={`Questions from ${person.name}`}
            questions={questions}
            onAnswered={onAnswered}
          />
        ))}
        {work.files.length === 0 && <p>These are the starter’s files, unchanged.</p>}
        {work.files.map((file) => (
          <Code
            key={file.path}
            file={file}
            comments={draft.comments}
            remarks={list.remarks}
            isReadOnly={isArchived}
            onDone={leaveField}
            onChange={(comments) => setDraft({ ...draft, comments })}
          />
        ))}
      </div>
      <div className={styles.side}>
        <About lesson={lesson} entry={entry} work={work} />
        <fieldset className={styles.fields} disabled={isArchived}>
          <MarkFields
            key={discards}
            rubric={list.rubric}
            remarks={list.remarks}
            draft={draft}
            onChange={setDraft}
            onDone={leaveField}
          />
        </fieldset>
      </div>
      {!isArchived && (
        <div className={styles.bar}>
          {isOvertaken && (
            <Warning>
              {mark?.by ?? 'Somebody'} has just marked this work
              {standing.marks && `, with ${standing.marks.points} of ${standing.marks.pointsMax}`}. Your mark is not
              saved.
            </Warning>
          )}
          <Problem text={isOvertaken ? '' : problem} />
          <div className={styles.actions}>
            <p className={styles.help}>
              Choose a line to comment on it. Digits tick items, S or Ctrl+Enter saves, N and P go to the next and
              previous learner, and Esc leaves a field.
            </p>
            <p className={common.soft} role="status">
              {typed ? 'Not saved' : mark?.submission === submission && 'Saved'}
            </p>
            {typed && <Button onPress={discard}>{isOvertaken ? 'Keep theirs' : 'Discard'}</Button>}
            <Button variant="primary" aria-busy={isBusy} onPress={() => save(revision)}>
              {isOvertaken ? 'Replace their mark' : owesAnswer ? 'Save the mark' : 'Save and go on'}
            </Button>
          </div>
        </div>
      )}
    </div>
  )
}

function About({ lesson, entry: { learner, partners }, work }: Pick<Props, 'lesson' | 'entry'> & { work: WorkToMark }) {
  const { id: classId } = useClass()
  const { standing, submission, mark, failed } = work
  return (
    <>
      <h2>{[numberedName(learner), ...partners.map(({ name }) => name)].join(', ')}</h2>
      <p className={common.soft}>
        {joinWithDots(
          `Checks: ${pointsText(standing.earned!, checksMaxOf(standing))}`,
          standing.isLate && 'late',
          mark !== null && `marked by ${mark.by ?? 'somebody'}, ${timeText(mark.at)}`,
        )}{' '}
        {!standing.isRetired && <Link href={replayAddress(classId, learner.id, lesson, submission)}>Run it</Link>}
      </p>
      {failed.length > 0 && (
        <p className={common.soft}>
          Fails: <InlineCode text={failed.map(({ title }) => title).join(' · ')} />
        </p>
      )}
      {standing.isOverridden && <Warning>An override replaces this learner’s grade, including this mark.</Warning>}
      {mark && mark.submission !== submission && (
        <Warning>This mark was given to an earlier submission. Saving it here removes its line comments.</Warning>
      )}
    </>
  )
}
