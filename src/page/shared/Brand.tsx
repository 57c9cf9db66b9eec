import { Link } from 'wouter'
import { useAppStores } from './hooks.tsx'
import { classes } from '../design/classes.ts'
import styles from './Brand.module.css'
import { MARK } from './brand-mark.ts'

export function Brand({ compact = false }: { compact?: boolean }) {
  const { title, front } = useAppStores()
  const name = title || 'Faultline'
  return (
    <Link href="/" className={styles.brand} aria-label={`${name}, course index`}>
      <svg width="20" height="20" viewBox="0 0 20 20" fill="none" stroke="currentColor" aria-hidden="true" data-logo="">
        <path className={styles.line} d={MARK.line} />
        <path className={styles.fault} d={MARK.fault} />
      </svg>
      <span className={classes(styles.name, compact && 'visually-hidden')} {...(title && front.language)}>
        {name}
      </span>
    </Link>
  )
}
