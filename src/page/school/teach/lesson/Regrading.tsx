import { useRef, useState } from 'react'
import type { Effect } from '../../../../contract/school-actions.ts'
import type { LessonSummary, Regrade, RegradeEffect } from '../../../../contract/school-teach.ts'
import { plural } from '../../../../lib/plural.ts'
import { Button } from '../../../design/index.ts'
import { Form, Problem } from '../../parts.tsx'
import { useResource } from '../../use-resource.ts'
import { useAction, useSchool } from '../../use-school.ts'
import { Loading, ReasonField, Stale, Tick, Topic, Warning } from '../../staff/controls.tsx'
import { ShownEffect } from '../../staff/effects/ShownEffect.tsx'
import { usePreview } from '../../staff/effects/use-preview.ts'
import common from '../../staff/teach.module.css'
import { numberedName } from '../../staff/format-text.ts'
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
  const act = async (request: Promise<string>) => {
    // After a refusal too, because somebody else may have applied or discarded it.
    const result = await request.finally(reload)
    lasting.current?.focus()
    setOutcome(result)
    onChange?.()
  }
  const apply = (body: object) =>
    act(
      school
        .request<Effect>('POST', `${path}/application`, body)
        .then(
          ({ learners }) =>
            `The regrade was applied. It changed ${plural(learners.filter(({ lessons }) => lessons.length > 0).length, 'grade')}.`,
        ),
    )
  const startOrDiscard = () =>
    regrade
      ? act(school.request('DELETE', path).then(() => 'The regrade was discarded. No grade has changed.'))
      : act(school.request('PUT', path).then(() => ''))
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
      {regrade && !isRunning && regrade.kept > 0 && (
        <Warning>
          {plural(regrade.kept, 'submission')} could not be graded again, and will keep the current result. First error:{' '}
          {regrade.problem}
        </Warning>
      )}
      {canEdit && (
        <div className={styles.actions}>
          {regrade && !isRunning && regrade.total > 0 && (
            <Application key={regrade.id} path={`${path}/application`} id={regrade.id} onApply={apply} />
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
  'A regrade runs the current checks on every submission. Times and attempts are kept, and no grade changes until the result is applied.'

function stateOf({ done, total }: Regrade): string {
  if (total === 0) return 'There is no graded submission to regrade.'
  if (done < total) return `Regrading ${plural(total, 'submission')}. You can close this dialog.`
  return `${plural(total, 'submission')} regraded. No grade changes until an instructor applies the result.`
}

/** [SC115] Points by hand may have been a deduction on purpose, so each can be kept. */
function Application({ path, id, onApply }: { path: string; id: string; onApply(body: object): Promise<void> }) {
  const plain = usePreview<RegradeEffect>(path, { id }, 'POST')
  const [keeping, setKeeping] = useState<string[]>([])
  const overtaken = plain.effect?.overtaken ?? []
  const removesPointsOf = overtaken.map(({ learner }) => learner.id).filter((user) => !keeping.includes(user))
  const withRemovals = usePreview(path, removesPointsOf.length > 0 ? { id, removesPointsOf } : null, 'POST')
  if (plain.effect === undefined) return <ShownEffect {...plain} />
  return (
    <Form button="Apply the regrade" isPrimary onSubmit={({ reason }) => onApply({ id, removesPointsOf, reason })}>
      <ShownEffect {...(removesPointsOf.length > 0 ? withRemovals : plain)} />
      {overtaken.length > 0 && (
        <fieldset className={common.fieldset}>
          <legend>Remove overrides that are lower than the new result</legend>
          {overtaken.map(({ learner, byHand, earned }) => (
            <Tick
              key={learner.id}
              label={`${numberedName(learner)}: from ${byHand} to ${earned}`}
              checked={!keeping.includes(learner.id)}
              onChange={({ target }) =>
                setKeeping(target.checked ? keeping.filter((user) => user !== learner.id) : [...keeping, learner.id])
              }
            />
          ))}
        </fieldset>
      )}
      <ReasonField />
    </Form>
  )
}
