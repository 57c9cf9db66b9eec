import styles from './Skeleton.module.css'

/**
 * Reserves the space of something that is still loading, so that nothing moves when it appears. Visible only after 300
 * ms.
 */
export function Skeleton({ lines = 3, label }: { lines?: number; label: string }) {
  return (
    <div className={styles.skeleton} role="status" aria-label={label}>
      {Array.from({ length: lines }, (_, i) => (
        <span key={i} className={styles.line} style={{ width: `${[92, 100, 84, 96, 60][i % 5]}%` }} />
      ))}
    </div>
  )
}
