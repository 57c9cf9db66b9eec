import type { RecordedCondition, Value } from '../../contract/recording.ts'
import type { Timeline } from './timeline.ts'
import { readValue } from './variables.ts'

interface Condition {
  /** `True` or `False`; '' if the condition did not end. */
  outcome: string
  values: { line: number; name: string; value: Value }[]
}

export const readCondition = ({ outcome, values }: RecordedCondition): Condition => ({
  outcome: outcome === null ? '' : outcome ? 'True' : 'False',
  values: values.map(([line, name, json]) => ({ line, name, value: readValue(json) })),
})

/** [DB12] The condition that a step belongs to. One of several lines has a step for each. */
export function conditionAt(timeline: Timeline, at: number): Condition | undefined {
  const { steps } = timeline.recording
  const { line, kind } = steps[at]!
  const began = timeline.frameOf(at).steps.findLast((step) => step <= at && steps[step]!.condition)
  const condition = steps[began ?? at]!.condition
  return condition && kind !== 'skip' && line >= condition.from && line <= condition.to
    ? readCondition(condition)
    : undefined
}
