import { useState } from 'react'
import type { Value } from '../../../contract/recording.ts'
import { Tree, type TreeRow } from '../../design/Tree.tsx'
import styles from './Debugger.module.css'

export interface NamedValue {
  name: string
  value: Value
  /** A word beside the name. */
  tag?: string | undefined
  isChanged?: boolean
}

type Row = TreeRow & NamedValue

/** Values that unfold. What was unfolded stays so from step to step. */
export function ValueTree({ label, values }: { label: string; values: readonly NamedValue[] }) {
  const [open, setOpen] = useState<ReadonlySet<string>>(new Set())
  const rowsOf = (named: NamedValue, id: string, level: number): Row[] => {
    const { items = [], more } = named.value
    const row = { ...named, id, level }
    if (items.length === 0 && !more) return [row]
    if (!open.has(id)) return [{ ...row, isExpanded: false }]
    const rest: NamedValue[] = more
      ? [{ name: '…', value: { text: `${more} more; evaluate an expression to see them` } }]
      : []
    const children = [...items.map(([name, value]) => ({ name, value })), ...rest]
    return [{ ...row, isExpanded: true }, ...children.flatMap((child, i) => rowsOf(child, `${id} ${i}`, level + 1))]
  }
  return (
    <Tree<Row>
      label={label}
      className={styles.values}
      rows={values.flatMap((named) => rowsOf(named, `${named.tag}.${named.name}`, 1))}
      selected=""
      labelOf={({ name, value, isChanged }) => `${name} = ${value.text}${isChanged ? ', changed' : ''}`}
      render={({ name, value, tag, isChanged }) => (
        <span className={styles.variable} title={value.text}>
          {tag !== undefined && <i>{tag} </i>}
          <b>{name}</b> <i>= </i>
          {isChanged ? <mark>{value.text}</mark> : value.text}
        </span>
      )}
      onToggle={({ id }) => setOpen(new Set(open.has(id) ? [...open].filter((one) => one !== id) : [...open, id]))}
      onOpen={() => {}}
    />
  )
}
