import type { Recording } from '../../../contract/recording.ts'
import { readValue, variablesAt } from '../../../views/debugger/index.ts'
import { ValueTree, type NamedValue } from './ValueTree.tsx'
import styles from './Debugger.module.css'

export function Variables({ recording, step }: { recording: Recording; step: number }) {
  const { kind, result } = recording.steps[step]!
  const values: NamedValue[] = variablesAt(recording, step).map((variable) => ({
    ...variable,
    tag: variable.isGlobal ? 'global' : undefined,
  }))
  if (result !== undefined)
    values.unshift({ name: kind === 'raise' ? '(raised)' : '(returned)', value: readValue(result) })
  return (
    <div>
      <h3>Variables</h3>
      {values.length === 0 ? <p className={styles.hint}>None yet.</p> : <ValueTree label="Variables" values={values} />}
    </div>
  )
}
