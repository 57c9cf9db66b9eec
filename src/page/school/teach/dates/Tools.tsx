import { useState } from 'react'
import type { ClassPolicies } from '../../../../contract/school-teach.ts'
import { Field } from '../../parts.tsx'
import { useAccount, useSchool } from '../../use-school.ts'
import { Confirm } from '../../staff/Confirm.tsx'
import { Options, Select } from '../../staff/controls.tsx'
import styles from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import type { Part } from '../use-parts.ts'
import { COLUMNS, shiftDateField, policyToRow, type Row } from '../../staff/date-edits.ts'

/** Each tool only types into the table, so its result can be corrected before it is saved. */
export interface ToolProps {
  parts: Part[]
  rowAt(lesson: string): Row
  onType(changes: Record<string, Partial<Row>>): void
}

const DAYS = { name: 'days', type: 'number', min: -3650, max: 3650, required: true }

/** `part`: its id, or '' for all. */
const lessonsIn = (parts: readonly Part[], part = ''): string[] =>
  parts.flatMap(({ id, lessons }) => (part === '' || id === part ? lessons.map(({ lesson }) => lesson) : []))

const PartField = ({ parts }: Pick<ToolProps, 'parts'>) => (
  <Select label="Lessons" name="part">
    <option value="">The whole course</option>
    <Options of={parts.map(({ id, title }) => [id, title])} />
  </Select>
)

export function FillColumn({ parts, onType }: ToolProps) {
  const [key, setKey] = useState('due')
  const { input } = COLUMNS.find((column) => column.key === key)!
  const isDate = input.type === 'datetime-local'
  const fill = async ({ part, value = '', days, step }: Record<string, string>) => {
    const chosen = parts.filter(({ id }) => part === '' || id === part)
    const groups = step === 'part' ? chosen.map((one) => lessonsIn([one])) : lessonsIn(chosen).map((one) => [one])
    const filled = groups.flatMap((lessons, i) =>
      lessons.map((lesson) => [lesson, { [key]: isDate ? shiftDateField(value, i * Number(days)) : value }]),
    )
    onType(Object.fromEntries(filled))
  }
  const fields = (
    <div className={styles.fields}>
      <PartField parts={parts} />
      <Select label="Column" value={key} onChange={({ target }) => setKey(target.value)}>
        <Options of={COLUMNS.map((column) => [column.key, column.title])} />
      </Select>
      <Field key={key} label={isDate ? 'First date (empty clears the dates)' : 'Value'} name="value" {...input} />
      {isDate && <Field label="Days from one date to the next" {...DAYS} min={0} defaultValue={7} />}
      {isDate && (
        <Select label="A new date for" name="step">
          <option value="lesson">Each lesson</option>
          <option value="part">Each part</option>
        </Select>
      )}
    </div>
  )
  return (
    <Confirm opener="Fill a column…" title="Fill a column" button="Fill it in" fields={fields} onConfirm={fill}>
      Give many lessons the same value, or dates at regular intervals. Nothing is saved yet.
    </Confirm>
  )
}

const withDatesMoved = ({ opens, due }: Row, days: string | undefined) => ({
  opens: shiftDateField(opens, Number(days)),
  due: shiftDateField(due, Number(days)),
})

export function MoveDates({ parts, rowAt, onType }: ToolProps) {
  const move = async ({ part, days }: Record<string, string>) => {
    const dated = lessonsIn(parts, part).filter((lesson) => rowAt(lesson).opens + rowAt(lesson).due !== '')
    if (dated.length === 0) throw new Error('These lessons have no dates to move. Fill in some first.')
    onType(Object.fromEntries(dated.map((lesson) => [lesson, withDatesMoved(rowAt(lesson), days)])))
  }
  const fields = (
    <div className={styles.fields}>
      <PartField parts={parts} />
      <Field label="Days to shift by (negative for earlier)" {...DAYS} defaultValue={7} />
    </div>
  )
  return (
    <Confirm opener="Move the dates…" title="Move the dates" button="Move them" fields={fields} onConfirm={move}>
      Opening dates and deadlines keep their time of day, even when the clocks change. Extensions do not move.
    </Confirm>
  )
}

export function TakeRules({ parts, onType }: ToolProps) {
  const school = useSchool()
  const own = useClass().id
  const others = useAccount()?.classes.filter(({ id, role }) => id !== own && role !== 'learner') ?? []
  const take = async ({ from, days }: Record<string, string>) => {
    const theirs = await school.request<ClassPolicies>('GET', `/api/classes/${from}/policies`)
    const rows = lessonsIn(parts).map((lesson) => [lesson, policyToRow(theirs[lesson]!)] as const)
    onType(Object.fromEntries(rows.map(([lesson, row]) => [lesson, { ...row, ...withDatesMoved(row, days) }])))
  }
  if (others.length === 0) return null
  const fields = (
    <div className={styles.fields}>
      <Select label="Class" name="from">
        <Options of={others.map(({ id, name }) => [id, name])} />
      </Select>
      <Field label="Days to shift the dates by" {...DAYS} defaultValue={0} />
    </div>
  )
  return (
    <Confirm
      opener="Take from a class…"
      title="Take another class’s rules"
      button="Take them"
      fields={fields}
      onConfirm={take}
    >
      That class’s dates, penalties and attempts replace everything in the table. Nothing is saved yet.
    </Confirm>
  )
}
