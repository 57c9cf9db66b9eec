import type { ReactNode } from 'react'
import { classes, Mark, type Meaning } from '../design/index.ts'
import styles from './Notices.module.css'

/** An urgent message above the code, with actions to solve the problem. */
export function Notice({
  meaning,
  title,
  children,
  actions,
}: {
  meaning?: Meaning
  title: string
  children?: ReactNode
  actions?: ReactNode
}) {
  return (
    <div
      className={classes(styles.notice, meaning !== undefined && styles[meaning])}
      role={meaning === 'failed' ? 'alert' : 'status'}
    >
      {meaning !== undefined && <Mark meaning={meaning} size={10} />}
      <div className={styles.text}>
        <strong>{title}</strong>
        {children !== undefined && <> {children}</>}
      </div>
      {actions}
    </div>
  )
}
