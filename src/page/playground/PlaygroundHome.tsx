import type { PropsWithChildren } from 'react'
import { Link } from 'wouter'
import { CourseHeader } from '../course/header/CourseHeader.tsx'
import { Toasts } from '../design/index.ts'
import { useTitle } from '../shared/use-title.ts'
import { ImportSection } from './import/ImportSection.tsx'
import { ProjectList } from './ProjectList.tsx'
import { Templates } from './Templates.tsx'
import { useCreateProject } from './use-create-project.ts'
import styles from './PlaygroundHome.module.css'

/** The playground's first page: ways to start a project, and the learner's projects. */
export default function PlaygroundHome({ children }: PropsWithChildren) {
  useTitle('Playground')
  const create = useCreateProject()
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${styles.main}`}>
        <h1>Playground</h1>
        <p className={styles.lede}>
          Build your own system, run it and break it. Everything runs in this browser, with nothing to install.
        </p>
        <div className={styles.columns}>
          <section aria-labelledby="templates">
            <h2 id="templates">Start from a template</h2>
            <Templates create={create} />
          </section>
          <div className={styles.side}>
            <ProjectList />
            <ImportSection />
            <p>
              Do you teach? <Link href="/write">Write a lesson</Link>, from a template or from one of your projects.
            </p>
            {children}
          </div>
        </div>
      </main>
      <Toasts />
    </>
  )
}
