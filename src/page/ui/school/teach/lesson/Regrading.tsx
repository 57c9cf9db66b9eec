import { useRef, useState } from 'react'
import type { LessonSummary, Regrade } from '../../../../../contract/school-teach.ts'
import { plural } from '../../../../../lib/plural.ts'
import { Button } from '../../../design/index.ts'
import { Form, Problem } from '../../parts.tsx'
import { useResource } from '../../use-resource.ts'
import { useAction, useSchool } from '../../use-school.ts'
import { Loading, ReasonField, Stale, Tick, Topic, Warning } from '../controls.tsx'
import { ChangeTable } from '../effects/ChangeTable.tsx'
import common from '../teach.module.css'
import { numberedName, roundToHundredths } from '../format-text.ts'
import styles from './lesson.module.css'

const POLL_MS = 1500

interface RegradingProps {
  classId: string
  canEdit: boolean
  summary: Pick<LessonSummary, 'lesson' | 'outdated'>
  onChange?(): void
}

/** [SC7] Starts a regrade, follows it, and applies or discards it. */
export function Regrading({ classId, canEdit, summary, onChange }: RegradingProps) {
  const school = useSchool()
  const path = `/api/classes/${classId}/regrades/${summary.lesson}`
  const {
    data: regrade,
    problem,
    reload,
  } = useResource<Regrade | null>(path, (known) => isUnfinished(known) && POLL_MS)
  const [outcome, setOutcome] = useState('')
  const { run, problem: refusal } = useAction()
  const lasting = useRef<HTMLButtonElement>(null)
  const isRunning = isUnfinished(regrade)
  const act = async (request: Promise<unknown>, result: string) => {
    // After a refusal too, because somebody else may have applied or discarded it.
    await request.finally(reload)
    lasting.current?.focus()
    setOutcome(result)
    onChange?.()
  }
  const apply = ({ id, changes, overtaken }: Regrade, values: Record<string, string>) => {
    const removesPointsOf = overtaken.map(({ learner }) => learner.id).filter((learner) => learner in values)
    return act(
      school.request('POST', `${path}/application`, { id, reason: values['reason'], removesPointsOf }),
      `The regrade was applied. It changed ${plural(changes.length + removesPointsOf.length, 'grade')}.`,
    )
  }
  const startOrDiscard = () =>
    regrade
      ? act(school.request('DELETE', path), 'The regrade was discarded. No grade has changed.')
      : act(school.request('PUT', path), '')
  if (regrade === undefined) return <Loading what="the regrade" problem={problem} />
  return (
    <Topic title="Regrade">
      <Stale problem={problem} />
      <p role="status">{regrade === null ? outcome || introduction(summary) : stateOf(regrade)}</p>
      {regrade && isRunning && (
        <progress
          className={styles.progress}
          aria-label="Submissions regraded"
          max={regrade.total}
          value={regrade.done}
        />
      )}
      {regrade && !isRunning && <Preview regrade={regrade} />}
      {canEdit && (
        <div className={styles.actions}>
          {regrade && !isRunning && regrade.total > 0 && (
            <Form button="Apply the regrade" isPrimary onSubmit={(values) => apply(regrade, values)}>
              <Overtaken overtaken={regrade.overtaken} />
              <ReasonField />
            </Form>
          )}
          {/* This button is there in every state, so it takes the focus when the form goes. */}
          <Button
            ref={lasting}
            variant={!regrade && summary.outdated > 0 && outcome === '' ? 'primary' : 'secondary'}
            onPress={() => run(startOrDiscard)}
          >
            {regrade ? 'Discard' : 'Start a regrade'}
          </Button>
          <Problem text={refusal} />
        </div>
      )}
    </Topic>
  )
}

const isUnfinished = (regrade: Regrade | null | undefined): boolean => regrade != null && regrade.done < regrade.total

const introduction = ({ outdated }: RegradingProps['summary']): string =>
  `${outdated > 0 ? `The checks have changed since ${plural(outdated, 'grade')} ${outdated === 1 ? 'was' : 'were'} given. ` : ''}` +
  'A regrade runs today’s checks on every submission. Times and attempts stay, and no grade changes until the result is applied.'

function stateOf({ done, total, changes }: Regrade): string {
  if (total === 0) return 'There is no graded submission to regrade.'
  if (done < total) return `Regrading ${plural(total, 'submission')}. It continues if you close this.`
  const outcome = changes.length === 0 ? 'No grade would change' : `${plural(changes.length, 'grade')} would change`
  const lower = changes.filter(({ before, after }) => (after ?? 0) < (before ?? 0)).length
  return `${plural(total, 'submission')} regraded. ${outcome}${changes.length > 0 ? `: ${changes.length - lower} up, ${lower} down` : ''}.`
}

const pointsOrNone = (points: number | null) => (points === null ? 'No grade' : roundToHundredths(points))

function Preview({ regrade: { changes, kept, problem, pointsMax } }: { regrade: Regrade }) {
  return (
    <>
      {kept > 0 && (
        <Warning>
          {plural(kept, 'submission')} could not be graded again, and will keep the present result. The first says:{' '}
          {problem}
        </Warning>
      )}
      {changes.length > 0 && (
        <ChangeTable
          label="Grades that would change"
          headings={['Learner', `Now, of ${roundToHundredths(pointsMax)}`, 'Afterwards']}
          rows={changes.map(({ learner, before, after }) => ({
            key: learner.id,
            name: numberedName(learner),
            before: pointsOrNone(before),
            after: pointsOrNone(after),
            gain: (after ?? 0) < (before ?? 0) ? -1 : 1,
          }))}
        />
      )}
    </>
  )
}

/** [SC115] Points by hand may have been a deduction on purpose, so each can be kept. */
const Overtaken = ({ overtaken }: Pick<Regrade, 'overtaken'>) =>
  overtaken.length > 0 && (
    <fieldset className={common.fieldset}>
      <legend>Remove the points by hand that the new result exceeds</legend>
      {overtaken.map(({ learner, byHand, earned }) => (
        <Tick
          key={learner.id}
          name={learner.id}
          label={`${numberedName(learner)}: from ${byHand} to ${earned}`}
          defaultChecked
        />
      ))}
    </fieldset>
  )
