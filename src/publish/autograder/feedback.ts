import { failureText } from '../../contract/failure-text.ts'
import { plural } from '../../lib/plural.ts'
import { WITHHELD_CHECKS } from '../../contract/withheld.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import type { Check, Grade } from './outcome.ts'

/** A check over all its seeds, with only what the learner may know about it. */
export interface Row {
  /** pytest's id; '' for a hidden check. */
  id: string
  name: string
  passed: boolean
  points: number
  /** 0 for a guard, which earns nothing. */
  pointsMax: number
  guard: boolean
  withheld: boolean
  /** Why it failed, and the hint; '' if it passed. */
  text: string
}

/** What kept checks from running, such as a service that did not start. */
interface Blocker {
  title: string
  text: string
  file?: string
  line?: number
}

/** What every platform shows. All its text is plain text. */
export interface Feedback {
  points: number
  pointsMax: number
  /** Sentences about the submission as a whole. */
  notes: string[]
  /** The checks that it blocked have no rows. */
  blocker?: Blocker
  rows: Row[]
}

/** In characters. A learner's service decides how long a message is, and platforms limit the size of a report. */
const MAX_MESSAGE_LENGTH = 1500
export const truncateMiddle = (text: string, most = MAX_MESSAGE_LENGTH): string =>
  escapeControlChars(
    text.length <= most ? text : `${text.slice(0, most / 2)}\n[...]\n${text.slice(-most / 2)}`,
  ).toWellFormed()

const ON_WITHHELD_SEED = "It passes on the lesson's own seeds, but fails on one that your instructor added."
const brokenGuard = (cost: number): string => `The starter passed this. Failing it costs ${plural(cost, 'point')}.`

/** [AG3] Turns a grade into feedback for the learner. */
export function buildFeedback(grade: Grade, withheldSeeds: readonly number[]): Feedback {
  const { points, pointsMax, notStarted, sitting } = grade
  const verdict = sitting ? `${sitting.passed ? 'Passed' : 'Not passed'}. ${sitting.reason}`.trim() : ''
  const notes = [verdict, truncateMiddle(grade.notes?.join('\n') ?? '')].filter((note) => note !== '')
  const blocked = new Set(grade.checks.filter(({ message }) => message === notStarted?.message).map(({ id }) => id))
  const counted = grade.checks.filter(({ id, outcome }) => outcome !== 'skipped' && !blocked.has(id))
  let hidden = 0
  const rows = [...Map.groupBy(counted, ({ id }) => id).values()].map((runs): Row => {
    const check = runs[0]!
    const failures = runs.filter(({ outcome }) => outcome !== 'passed')
    const passed = failures.length === 0
    return {
      id: check.hidden ? '' : check.id,
      name: check.hidden ? `Hidden check ${++hidden}` : truncateMiddle(check.title, 200),
      passed,
      guard: check.guard === true,
      withheld: check.id.startsWith(WITHHELD_CHECKS),
      pointsMax: check.points,
      // A task of a drill or an exam can earn part of its points.
      points: sitting?.marks.find(({ id }) => id === check.id)?.points ?? (passed ? check.points : 0),
      text: passed ? '' : explanation(failures, withheldSeeds),
    }
  })
  return { points, pointsMax, notes, blocker: blockerOf(grade), rows }
}

function blockerOf({ notStarted, problem }: Grade): Blocker | undefined {
  if (!notStarted)
    return problem === '' ? undefined : { title: 'The checks could not finish', text: truncateMiddle(problem) }
  const { service, message, traceback, file, line } = notStarted
  const text = `${truncateMiddle(message)}\n\n${truncateMiddle(traceback, 4 * MAX_MESSAGE_LENGTH)}`.trim()
  return { title: `${service} did not start`, text, file, line }
}

function explanation(failures: Check[], withheldSeeds: readonly number[]): string {
  const open = failures.find(({ seed }) => !withheldSeeds.includes(seed))
  const check = open ?? failures[0]!
  const { cost } = check
  const { message, hint } = failureText(check)
  const reason = open === undefined ? ON_WITHHELD_SEED : truncateMiddle(message)
  return [reason, hint && `Hint: ${truncateMiddle(hint)}`, cost && brokenGuard(cost)].filter(Boolean).join('\n')
}
