import type { ReactNode } from 'react'
import styles from './chart.module.css'

/** Takes the place of a chart that would be empty. It says why, and what to do. */
export function NoData({ title = 'No data', children }: { title?: string; children: ReactNode }) {
  return (
    <p className={styles.noData}>
      <b>{title}</b> {children}
    </p>
  )
}
