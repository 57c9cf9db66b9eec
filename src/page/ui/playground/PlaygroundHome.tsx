import { useAppStores } from '../../stores/index.ts'
import { CourseHeader } from '../course/CourseHeader.tsx'
import { Button, Toasts } from '../design/index.ts'
import { useTitle } from '../use-title.ts'
import { ProjectList } from './ProjectList.tsx'
import { useCreateProject } from './use-create-project.ts'
import styles from './PlaygroundHome.module.css'

/** The playground's first page: ways to start a project, and the learner's projects. */
export default function PlaygroundHome() {
  useTitle('Playground')
  const { folders } = useAppStores()
  const create = useCreateProject()
  return (
    <>
      <CourseHeader />
      <main className={styles.main}>
        <h1>Playground</h1>
        <p className={styles.lede}>
          Build a system of your own, run it and break it. Everything runs in this browser, with nothing to install.
        </p>
        <div className={styles.columns}>
          <section aria-labelledby="templates">
            <h2 id="templates">Start from a template</h2>
            <Button onPress={() => void create(async () => ({ name: 'REST API', files: await folders.firstFiles() }))}>
              REST API
            </Button>
          </section>
          <div className={styles.side}>
            <ProjectList />
          </div>
        </div>
      </main>
      <Toasts />
    </>
  )
}
