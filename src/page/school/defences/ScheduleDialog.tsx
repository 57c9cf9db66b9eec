import { DEFAULT_TERMS, isDefenceId, MAX_TERMS, toDefenceId } from '../../../contract/school-defences.ts'
import type { DefenceRoll } from '../../../contract/school-defences.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { Dialog } from '../../design/Dialog.tsx'
import exams from '../exams/exams.module.css'
import { Field, Form } from '../parts.tsx'
import { closeDialog } from '../staff/close-dialog.ts'
import { Options, Select } from '../staff/controls.tsx'
import { FormEffect, type ActionRequest } from '../staff/effects/FormEffect.tsx'
import { fromField, TIME_FIELD, TIME_ZONE, toField } from '../staff/times.ts'
import { useClass } from '../staff/use-class.ts'
import { useSchool } from '../use-school.ts'
import { defencePath } from './addresses.ts'
import styles from './defences.module.css'

interface Props {
  /** Without it, the defence is new. */
  roll: DefenceRoll | undefined
  onChange(): void
  onClose(this: void): void
}

const hasPassed = (time: number | null): boolean => time !== null && time < Date.now()

/** [DF20] */
export function ScheduleDialog({ roll, onChange, onClose }: Props) {
  const [school, { cards }, { id: classId, overview }] = [useSchool(), useAppStores(), useClass()]
  const lessons = overview.lessons.filter(
    ({ lesson, isRetired }) =>
      !isRetired &&
      !isDefenceId(lesson) &&
      !cards.find(({ id }) => id === lesson)?.isSitting &&
      !overview.lessons.some((other) => other.lesson === toDefenceId(lesson)),
  )
  const requestOf = ({ lesson = '', minutes, challenges, opens, due }: Record<string, string>): ActionRequest => [
    'PUT',
    defencePath(classId, roll?.lesson ?? toDefenceId(lesson)),
    {
      ...{ minutes: Number(minutes), challenges: Number(challenges) },
      ...{ opens: fromField(opens), due: fromField(due), timeZone: TIME_ZONE },
    },
  ]
  async function save(values: Record<string, string>) {
    if (values['due'] !== toField(roll?.due ?? null) && hasPassed(fromField(values['due'])))
      throw new Error('That deadline has passed, so anyone yet to sit the defence would get 0. Choose a later one.')
    await school.request(...requestOf(values))
    onChange()
    closeDialog(onClose)
  }
  const count = (name: keyof typeof MAX_TERMS) =>
    ({
      name,
      type: 'number',
      required: true,
      min: 1,
      max: MAX_TERMS[name],
      defaultValue: (roll ?? DEFAULT_TERMS)[name],
    }) as const
  return (
    <Dialog title={roll?.title ?? 'Schedule a defence'} size="md" isOpen onClose={onClose}>
      <div className={exams.stack}>
        <p>
          {roll
            ? 'Sittings that have begun keep their settings. Changing the number of challenges draws new ones.'
            : 'The school draws challenges from each hand-in that counts, which takes two to eight minutes for each learner. Nobody can begin until a supervisor gives out a code.'}
        </p>
        <Form button={roll ? 'Save' : 'Schedule'} isPrimary onSubmit={save}>
          <div className={styles.fields}>
            {!roll && (
              <Select
                label="Lesson"
                name="lesson"
                required
                defaultValue={lessons.findLast(({ grades }) => grades.count > 0)?.lesson}
              >
                <Options of={lessons.map(({ lesson, title }) => [lesson, title])} />
              </Select>
            )}
            <Field label="Minutes" {...count('minutes')} />
            <Field label="Challenges" {...count('challenges')} />
            <Field
              label="Not before (optional)"
              name="opens"
              {...TIME_FIELD}
              defaultValue={toField(roll?.opens ?? null)}
            />
            <Field label="Deadline (optional)" name="due" {...TIME_FIELD} defaultValue={toField(roll?.due ?? null)} />
            <p className={exams.faint}>After the deadline, anyone who has not sat the defence gets 0 for it.</p>
          </div>
          <FormEffect requestOf={requestOf} />
        </Form>
      </div>
    </Dialog>
  )
}
