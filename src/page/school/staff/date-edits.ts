import type { ClassPolicies, Policy } from '../../../contract/school-teach.ts'
import { addDays } from '../../../lib/time-zone.ts'
import { fromField, TIME_FIELD, TIME_ZONE, toField } from './times.ts'
import { percent } from './format-text.ts'

const SHARE = { type: 'number', min: 0, max: 100, step: 'any', required: true }

/** The columns of the term's table. */
export const COLUMNS = [
  { key: 'opens', title: 'Opens', input: TIME_FIELD },
  { key: 'due', title: 'Due', input: TIME_FIELD },
  { key: 'penaltyPerDay', title: 'Penalty a day (%)', input: SHARE },
  { key: 'late', title: 'Late work keeps (%)', input: SHARE },
  { key: 'attempts', title: 'Attempts', input: { type: 'number', min: 1, max: 1000, placeholder: 'Any' } },
] as const

export type Column = (typeof COLUMNS)[number]['key']

/** A lesson's rules, as the texts of its fields. */
export type Row = Record<Column, string>

/**
 * By lesson. `typed` has only the fields that differ from the saved rules, so the others keep their exact values; null
 * goes back to the course's rules. `follows`: the revision that was on the screen when the edit began.
 * `isLateImplied`: `late` was not typed, but follows from a daily penalty.
 */
export type Edits = Record<string, { typed: Partial<Row> | null; follows: number; isLateImplied?: boolean }>

export const policyToRow = ({ opens, due, penaltyPerDay, late, attempts }: Policy): Row => ({
  opens: toField(opens),
  due: toField(due),
  penaltyPerDay: String(percent(penaltyPerDay)),
  late: String(percent(late)),
  attempts: String(attempts ?? ''),
})

/** The rules that an edit leads to. A deadline that is typed here is in the browser's time zone. */
export function applyPolicyEdit(policy: Policy, { opens, due, penaltyPerDay, late, attempts }: Partial<Row>): Policy {
  return {
    opens: opens === undefined ? policy.opens : fromField(opens),
    due: due === undefined ? policy.due : fromField(due),
    timeZone: due === undefined ? (policy.timeZone ?? TIME_ZONE) : TIME_ZONE,
    penaltyPerDay: penaltyPerDay === undefined ? policy.penaltyPerDay : Number(penaltyPerDay) / 100,
    late: late === undefined ? policy.late : Number(late) / 100,
    attempts: attempts === undefined ? policy.attempts : attempts === '' ? null : Number(attempts),
    extraMinutes: policy.extraMinutes,
  }
}

/** Adds what was typed into some lessons' fields. An edit that leaves nothing changed is dropped. */
export function withTyped(edits: Edits, policies: ClassPolicies, changes: Record<string, Partial<Row>>): Edits {
  const next = { ...edits }
  for (const [lesson, change] of Object.entries(changes)) {
    if (Object.keys(change).length === 0) continue
    const policy = policies[lesson]!
    const saved = policyToRow(policy)
    const typed = { ...edits[lesson]?.typed, ...change }
    let isLateImplied = edits[lesson]?.isLateImplied === true && change.late === undefined
    if (isLateImplied && !(Number(typed.penaltyPerDay) > 0)) [typed.late, isLateImplied] = [saved.late, false]
    // A first daily penalty could take nothing while late work keeps everything.
    if (Number(change.penaltyPerDay) > 0 && (typed.late ?? saved.late) === '100')
      [typed.late, isLateImplied] = ['0', true]
    const differing = Object.entries(typed).filter(([key, text]) => text !== saved[key as Column])
    if (differing.length === 0) delete next[lesson]
    else
      next[lesson] = {
        typed: Object.fromEntries(differing),
        follows: edits[lesson]?.follows ?? policy.revision,
        isLateImplied,
      }
  }
  return next
}

/** A date's field so many days later, at the same time of day. An empty one stays empty. */
export const shiftDateField = (field: string, days: number): string =>
  field === '' ? '' : toField(addDays(fromField(field)!, days, TIME_ZONE))
