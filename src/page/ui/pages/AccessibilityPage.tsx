import html from 'virtual:accessibility-report'
import { CourseHeader } from '../course/CourseHeader.tsx'
import { classes } from '../design/classes.ts'
import { Sections } from '../lesson/LessonText.tsx'
import prose from '../lesson/Prose.module.css'
import { useTitle } from '../use-title.ts'
import styles from './AccessibilityPage.module.css'

/** [U43] The conformance report of the version that built this site, as the docs have it. */
export default function AccessibilityPage() {
  useTitle('Accessibility')
  return (
    <>
      <CourseHeader />
      <main className={classes(prose.prose, styles.report)}>
        <Sections sections={[{ id: 'report', title: '', html }]} untitled="" />
      </main>
    </>
  )
}
