import { useIsArchived, useSchool } from '../use-school.ts'
import { Confirm } from '../staff/Confirm.tsx'
import { Card } from '../staff/controls.tsx'
import styles from '../staff/teach.module.css'
import { useClass } from '../staff/use-class.ts'

/** [SC125] */
export function Archive() {
  const school = useSchool()
  const { id, path, reload } = useClass()
  const isArchived = useIsArchived(id)
  const request = ['PUT', `${path}/archive`, { isArchived: !isArchived }] as const
  const toggle = async () => {
    await school.request(...request)
    await school.refresh()
    reload()
  }
  return (
    <Card title="Archive">
      <p className={styles.soft}>
        In an archived class, nobody can join, hand in, continue a reopened exam or defence, or change anything. Its
        grades, downloads and certificates are kept, and it can still be copied. Results that are held back stay hidden,
        so finish marking and release them first. You can bring the class back at any time.
      </p>
      <div>
        <Confirm
          opener={isArchived ? 'Bring the class back' : 'Archive the class'}
          title={isArchived ? 'Bring the class back?' : 'Archive the class?'}
          button={isArchived ? 'Bring it back' : 'Archive it'}
          preview={() => request}
          onConfirm={toggle}
        >
          {isArchived ? 'Learners can join and hand in again.' : 'The class is read-only until you bring it back.'}
        </Confirm>
      </div>
    </Card>
  )
}
