import { readCondition } from './conditions.ts'
import type { Timeline } from './timeline.ts'
import { listStepEffects } from './variables.ts'

/** What the debugger shows beside a line of code. */
export interface LineNote {
  line: number
  /** `True` or `False` on the first line of a condition, and otherwise ''. */
  outcome: string
  /** Such as `total = 4` or `returns 4`. */
  values: string[]
  /** False if the line has yet to run. */
  isDone: boolean
}

/** A note for each line that a step's call ran. It describes the line's latest run up to that step, or else its first. */
export function annotateLines(timeline: Timeline, at: number): LineNote[] {
  const notes = new Map(notesOfEffects(timeline, at).map((note) => [note.line, note]))
  for (const note of notesOfConditions(timeline, at)) {
    const effects = notes.get(note.line)?.values ?? []
    notes.set(note.line, { ...note, values: [...new Set([...note.values, ...effects])] })
  }
  return [...notes.values()]
}

const runShownAt = (at: number, runs: number[]): number => runs.findLast((step) => step <= at) ?? runs[0]!

function notesOfEffects(timeline: Timeline, at: number): LineNote[] {
  const { recording } = timeline
  const { steps } = recording
  return [...Map.groupBy(timeline.frameOf(at).steps, (step) => steps[step]!.line)].map(([line, runs]) => {
    const step = runShownAt(at, runs)
    const next = runs[runs.indexOf(step) + 1]
    const effects = listStepEffects(recording, step)
    const endsHere = effects.length === 0 && next !== undefined && steps[next]!.result !== undefined
    const isDone = step < at || (step === at && steps[at]!.kind !== 'line')
    return { line, outcome: '', values: endsHere ? listStepEffects(recording, next) : effects, isDone }
  })
}

/** [DB12] Each value stands beside the line that reads it. */
function notesOfConditions(timeline: Timeline, at: number): LineNote[] {
  const { steps } = timeline.recording
  const evaluations = timeline.frameOf(at).steps.filter((step) => steps[step]!.condition)
  return [...Map.groupBy(evaluations, (step) => steps[step]!.condition!.from)].flatMap(([first, runs]) => {
    const step = runShownAt(at, runs)
    const { outcome, values } = readCondition(steps[step]!.condition!)
    return [...new Set([first, ...values.map(({ line }) => line)])].map((line) => ({
      line,
      outcome: line === first ? outcome : '',
      values: values.filter((one) => one.line === line).map(({ name, value }) => `${name} = ${value.text}`),
      isDone: step <= at,
    }))
  })
}
