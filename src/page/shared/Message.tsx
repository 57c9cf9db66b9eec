import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { Button } from '../design/Button.tsx'
import { Brand } from './Brand.tsx'
import { useFocusOnArrival } from './use-focus-on-arrival.ts'
import { useTitle } from './use-title.ts'
import styles from './Message.module.css'

/** A page with a single message and a link to continue. */
export function Message({
  title,
  icon,
  children,
  onRetry,
  action,
  other = (
    <Link href="/" className={styles.back}>
      All lessons
    </Link>
  ),
}: {
  title: string
  icon: ReactNode
  children: ReactNode
  onRetry?: () => void
  action?: ReactNode
  other?: ReactNode
}) {
  useTitle(title)
  useFocusOnArrival()
  return (
    <div className={styles.page}>
      <header className={styles.top}>
        <Brand />
      </header>
      <main className={styles.main}>
        <div className={styles.icon} aria-hidden="true">
          {icon}
        </div>
        <h1 className={styles.title}>{title}</h1>
        <div className={styles.text}>{children}</div>
        <div className={styles.actions}>
          {onRetry && (
            <Button variant="primary" onPress={onRetry}>
              Try again
            </Button>
          )}
          {action}
          {other}
        </div>
      </main>
    </div>
  )
}
