import { Form } from '../parts.tsx'
import { useIsArchived, useSchool } from '../use-school.ts'
import { Card } from './controls.tsx'
import styles from './teach.module.css'
import { useClass } from './use-class.ts'

/** [SC125] It asks for no confirmation, because the same button undoes it. */
export function Archive() {
  const school = useSchool()
  const { id, path, reload } = useClass()
  const isArchived = useIsArchived(id)
  const toggle = async () => {
    await school.request('PUT', `${path}/archive`, { isArchived: !isArchived })
    await school.refresh()
    reload()
  }
  return (
    <Card title="Archive">
      <p className={styles.soft}>
        In an archived class, nobody can join, hand in, continue a reopened exam or defence, or change anything. Its
        grades, downloads and certificates stay, and it can still be copied. Results that are held back stay hidden, so
        finish marking and release them first. You can bring the class back at any time.
      </p>
      <Form button={isArchived ? 'Bring the class back' : 'Archive the class'} onSubmit={toggle} />
    </Card>
  )
}
