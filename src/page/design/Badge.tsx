import type { ReactNode } from 'react'
import { classes } from './classes.ts'
import { Mark, type Meaning } from './Mark.tsx'
import styles from './Badge.module.css'

/** A short status word or a count. Each meaning has both a colour and a shape, so that neither is the only sign. */
export function Badge({ meaning, children, title }: { meaning?: Meaning; children: ReactNode; title?: string }) {
  return (
    <span className={classes(styles.badge, meaning !== undefined && styles[meaning])} title={title}>
      {meaning !== undefined && <Mark meaning={meaning} />}
      {children}
    </span>
  )
}
