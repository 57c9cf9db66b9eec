import { isDefenceId } from '../../../contract/school-defences.ts'
import { REOPENED_HOURS, type Candidate, type ExamRoll } from '../../../contract/school-exams.ts'
import { MINUTE } from '../../../course/sitting/plan.ts'
import { plural } from '../../../lib/plural.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { Field, Form } from '../parts.tsx'
import { FormEffect, type ActionRequest } from '../staff/effects/FormEffect.tsx'
import { useSchool } from '../use-school.ts'
import styles from './exams.module.css'
import { formatCandidateName } from './exam-text.ts'

/** An exam or a defence, and one of its candidates. */
type Roll = Omit<ExamRoll, 'candidates'>
type Sitter = Omit<Candidate, 'status' | 'reopened' | 'sittings'> & { sittings: { id: string; left: number }[] }

export type Exception = { kind: 'time-for-all' } | { kind: 'time' | 'attempts' | 'reopen'; candidate: Sitter }

/** Each exception is one number and a reason. */
interface Question {
  title: string
  explanation: string
  field: { label: string; defaultValue: number; min: number; max: number }
  button: string
  requestOf(value: number, reason: string): ActionRequest
}

const MINUTES = { min: 0, max: 600 }
const EXAM = {
  sittings: 'sittings',
  time: 'Running sittings get the time at once, and the time for each task grows in proportion.',
  reopening: 'on the exam’s page. They may have seen their marks.',
}
const DEFENCE: typeof EXAM = {
  sittings: 'defence-sittings',
  time: 'Running sittings get the time at once.',
  reopening: 'with a supervisor’s code. The answers that they have given stay final.',
}

function questionFor(exception: Exception, roll: Roll, inClass: string): Question {
  const { lesson } = roll
  const kind = isDefenceId(lesson) ? DEFENCE : EXAM
  const aboutTime = `${kind.time} Lowering it does not shorten them.`
  if (exception.kind === 'time-for-all')
    return {
      title: 'Extra time for all',
      explanation: `Every candidate gets this on top of their own extra time. ${aboutTime}`,
      field: { label: 'Extra minutes in total', defaultValue: roll.extraMinutes, ...MINUTES },
      button: 'Save',
      requestOf: (extraMinutes, reason) => ['PUT', `${inClass}/policies/${lesson}`, { extraMinutes, reason }],
    }
  const { candidate } = exception
  const decision = `${inClass}/members/${candidate.id}/lessons/${lesson}`
  switch (exception.kind) {
    case 'time':
      return {
        title: `Extra time for ${formatCandidateName(candidate)}`,
        explanation: `They get this on top of any extra time for all. ${aboutTime}`,
        field: { label: 'Extra minutes in total', defaultValue: candidate.extraMinutes, ...MINUTES },
        button: 'Save',
        requestOf: (extraMinutes, reason) => ['PUT', decision, { extraMinutes, reason }],
      }
    case 'attempts':
      return {
        title: `Extra attempts for ${formatCandidateName(candidate)}`,
        explanation:
          `The class allows ${plural(roll.attempts ?? 0, 'attempt')}. They have used ${candidate.sittings.length}, and have ` +
          `${plural(candidate.extraAttempts, 'extra attempt')} so far. The best sitting counts.`,
        field: { label: 'Extra attempts in total', defaultValue: candidate.extraAttempts + 1, min: 0, max: 1000 },
        button: 'Save',
        requestOf: (extraAttempts, reason) => ['PUT', decision, { extraAttempts, reason }],
      }
    case 'reopen': {
      const { id, left } = candidate.sittings[0]!
      const unused = Math.ceil(left / MINUTE)
      return {
        title: `Reopen the sitting of ${formatCandidateName(candidate)}`,
        explanation:
          `They stopped with ${plural(unused, 'minute')} left, and can continue from there within ${REOPENED_HOURS} hours, ` +
          `${kind.reopening} This is still the same attempt, and the better result counts.`,
        field: { label: 'Minutes allowed', defaultValue: Math.max(1, unused), ...MINUTES, min: 1 },
        button: 'Reopen',
        requestOf: (minutes, reason) => ['POST', `${inClass}/${kind.sittings}/${id}/reopenings`, { minutes, reason }],
      }
    }
  }
}

interface Props {
  classId: string
  roll: Roll
  exception: Exception
  onChange(): void
  onClose(): void
}

export function ExceptionDialog({ classId, roll, exception, onChange, onClose }: Props) {
  const school = useSchool()
  const { title, explanation, field, button, ...question } = questionFor(exception, roll, `/api/classes/${classId}`)
  const requestOf = ({ value, reason = '' }: Record<string, string>) => question.requestOf(Number(value), reason)
  const submit = async (values: Record<string, string>) => {
    await school.request(...requestOf(values))
    onChange()
    onClose()
  }
  return (
    <Dialog title={title} isOpen onClose={onClose}>
      <div className={styles.stack}>
        <p>{explanation}</p>
        <Form button={button} isPrimary onSubmit={submit}>
          <div className={styles.fields}>
            <Field {...field} name="value" type="number" required autoFocus />
            <Field label="Reason, for the class’s history" name="reason" required maxLength={500} />
          </div>
          <FormEffect requestOf={requestOf} />
        </Form>
      </div>
    </Dialog>
  )
}
