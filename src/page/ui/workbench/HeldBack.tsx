import { lazy, Suspense } from 'react'
import { useRun } from '../../stores/index.ts'
import styles from './HeldBack.module.css'

const HeldBackLink = lazy(() => import('./HeldBackLink.tsx'))

/** Says under the code that a service is still running its last working version. */
export function HeldBack() {
  const isHeld = useRun((run) => run.held.length > 0)
  return (
    <span className={styles.held} role="status">
      <Suspense>{isHeld && <HeldBackLink />}</Suspense>
    </span>
  )
}
