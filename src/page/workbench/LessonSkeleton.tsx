import { Brand } from '../shared/Brand.tsx'
import { Skeleton } from '../design/Skeleton.tsx'
import { useTitle } from '../shared/use-title.ts'
import styles from './Page.module.css'

/** The layout of the lesson page while its lesson loads, with bars and panes in their final places. */
export function LessonSkeleton({ title }: { title: string }) {
  useTitle(title)
  return (
    <div className={styles.page}>
      <header className={styles.header}>
        <Brand />
      </header>
      <main className={styles.loading}>
        <Skeleton lines={6} label={`Loading ${title}`} />
      </main>
    </div>
  )
}
