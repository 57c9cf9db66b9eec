import type { ReactNode } from 'react'
import { ColumnHeads } from '../../../design/ColumnHeads.tsx'
import { classes } from '../../../design/index.ts'
import common from '../teach.module.css'
import styles from './effects.module.css'

export interface ChangeRow {
  key: string
  name: ReactNode
  before: ReactNode
  after: ReactNode
  /** Above 0 if the change is for the better, and below if it is for the worse. */
  gain: number
}

interface Props {
  label: string
  headings: [string, string, string]
  rows: readonly ChangeRow[]
}

/** Figures before and after a change. */
export const ChangeTable = ({ label, headings, rows }: Props) => (
  <div className={common.scrolls} role="group" aria-label={label} tabIndex={0}>
    <table className={styles.changes}>
      <ColumnHeads titles={headings} />
      <tbody>
        {rows.map(({ key, name, before, after, gain }) => (
          <tr key={key}>
            <th scope="row">{name}</th>
            <td>{before}</td>
            <td className={classes(gain > 0 && styles.higher, gain < 0 && styles.lower)}>{after}</td>
          </tr>
        ))}
      </tbody>
    </table>
  </div>
)
