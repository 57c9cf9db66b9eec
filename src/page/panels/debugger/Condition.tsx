import { conditionAt, type Timeline } from '../../../views/debugger/index.ts'
import { ValueTree } from './ValueTree.tsx'

/** [DB12] The condition at a step, with values that unfold and that the keyboard can reach. */
export function Condition({ timeline, step }: { timeline: Timeline; step: number }) {
  const { outcome = '', values = [] } = conditionAt(timeline, step) ?? {}
  if (outcome === '' && values.length === 0) return null
  return (
    <div>
      <h3>{outcome === '' ? 'Condition' : `The condition is ${outcome}`}</h3>
      {values.length > 0 && <ValueTree label="Condition" values={values} />}
    </div>
  )
}
