import type { AddNote } from '../../../contract/scaffold.ts'
import { InlineCode } from '../../design/index.ts'
import styles from './Add.module.css'

/** What an addition leaves for the learner to do. */
export const Notes = ({ notes }: { notes: readonly AddNote[] }) =>
  notes.map(({ text, code }) => (
    <div key={text + code} className={styles.note}>
      <InlineCode text={text} />
      {code !== undefined && <div className={styles.code}>{code}</div>}
    </div>
  ))
