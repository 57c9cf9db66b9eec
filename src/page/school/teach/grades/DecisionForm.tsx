import { useState, type ChangeEvent } from 'react'
import { LATEST_RUN, type Decision, type LearnerInLesson } from '../../../../contract/school-teach.ts'
import { SchoolError } from '../../../shared/stores/school/client.ts'
import { Field, Form } from '../../parts.tsx'
import { useSchool } from '../../use-school.ts'
import { ReasonField, Select, Tick } from '../../staff/controls.tsx'
import { ShownEffect } from '../../staff/effects/ShownEffect.tsx'
import { usePreview } from '../../staff/effects/use-preview.ts'
import styles from '../../staff/teach.module.css'
import { fromField, TIME_FIELD, TIME_ZONE, timeText, toField } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import { roundToHundredths } from '../../staff/format-text.ts'

interface DecisionFormProps {
  path: string
  present: LearnerInLesson
  onConflict(): void
  onSaved(): Promise<void>
}

type Texts = Record<Exclude<keyof Decision, 'extraMinutes'>, string>

const CONFLICT =
  'Somebody else has just changed this decision, so nothing was saved. The form now shows their version with your edits. Compare it with the history, and save again.'

const textsOf = ({ extension, points, late, excused, comment, extraAttempts, bonus }: Decision): Texts => ({
  extension: toField(extension),
  points: String(points ?? ''),
  late: String(late ?? ''),
  excused: String(excused),
  comment,
  extraAttempts: String(extraAttempts || ''),
  bonus: String(bonus || ''),
})

const changesOf = ({
  extension,
  points,
  late,
  excused,
  comment,
  extraAttempts,
  bonus,
}: Partial<Texts>): Partial<Decision> => ({
  ...(extension !== undefined && { extension: fromField(extension) }),
  ...(points !== undefined && { points: points === '' ? null : Number(points) }),
  ...(late !== undefined && { late: late === '' ? null : late === 'true' }),
  ...(excused !== undefined && { excused: excused === 'true' }),
  ...(comment !== undefined && { comment }),
  ...(extraAttempts !== undefined && { extraAttempts: Number(extraAttempts) }),
  ...(bonus !== undefined && { bonus: Number(bonus) }),
})

/** It keeps only what was typed. Every other field follows the decision in force, also after a conflict. */
export function DecisionForm({
  path,
  present: { decision, revision, standing, works },
  onConflict,
  onSaved,
}: DecisionFormProps) {
  const school = useSchool()
  const { isInstructor } = useClass()
  const [typed, setTyped] = useState<Partial<Texts>>({})
  const texts = { ...textsOf(decision), ...typed }
  const extension = fromField(texts.extension)
  const field = (name: keyof Texts) => ({
    value: texts[name],
    disabled: !isInstructor && name !== 'comment',
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement>) =>
      setTyped({ ...typed, [name]: target.value }),
  })
  const [countsEarlierWork, setCountsEarlierWork] = useState(false)
  const { comment: _comment, ...changes } = changesOf(typed)
  const next = { ...decision, ...changes, countsEarlierWork }
  const isEdited = Object.keys(changes).length > 0 || countsEarlierWork
  const preview = usePreview(path, isEdited ? next : null)
  const handIns = works.filter(({ id }) => id !== LATEST_RUN).length
  const hasSurplus = next.extraAttempts > 0 && handIns > (standing.attemptsAllowed ?? Infinity) - decision.extraAttempts
  const save = ({ reason }: Record<string, string>) =>
    school
      .request('PUT', path, { ...decision, ...changesOf(typed), countsEarlierWork, follows: revision, reason })
      .then(onSaved, (error: unknown) => {
        if (!(error instanceof SchoolError && error.status === 409)) throw error
        onConflict()
        throw new Error(CONFLICT)
      })
  return (
    <Form button="Save" isPrimary onSubmit={save}>
      <div className={styles.fields}>
        <Field
          label={`Grade override, out of ${roundToHundredths(standing.pointsMax)}`}
          type="number"
          min={0}
          max={standing.pointsMax}
          step="any"
          {...field('points')}
        />
        <Field label="Bonus points" type="number" min={0} max={1000} step="any" {...field('bonus')} />
        <Field
          label={standing.attemptsAllowed === null ? 'Extra attempts, if there is ever a limit' : 'Extra attempts'}
          type="number"
          min={0}
          max={1000}
          {...field('extraAttempts')}
        />
        <Field label={`Extension until (${TIME_ZONE})`} {...TIME_FIELD} {...field('extension')} />
        <Select label="Counts as late" {...field('late')}>
          <option value="">If it came after the deadline</option>
          <option value="false">No</option>
          <option value="true">Yes</option>
        </Select>
        <Tick
          label="Excused from this lesson"
          disabled={!isInstructor}
          checked={texts.excused === 'true'}
          onChange={({ target }) => setTyped({ ...typed, excused: String(target.checked) })}
        />
        <label className={styles.control}>
          Comment for the learner
          <textarea rows={2} maxLength={5000} {...field('comment')} />
        </label>
      </div>
      {extension !== null && standing.due !== null && extension < standing.due && typed.extension !== undefined && (
        <p role="status">
          This is earlier than the learner’s current deadline, {timeText(standing.due)}. Is the date right?
        </p>
      )}
      {hasSurplus && isInstructor && (
        <Tick
          label="Count work that was handed in beyond the limit on attempts"
          hint="Otherwise, extra attempts apply only to new work."
          checked={countsEarlierWork}
          onChange={({ target }) => setCountsEarlierWork(target.checked)}
        />
      )}
      {isEdited && <ShownEffect {...preview} />}
      <ReasonField />
    </Form>
  )
}
