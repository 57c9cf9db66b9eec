import { Link } from 'wouter'
import type { Account } from '../../../contract/school.ts'
import styles from './Agenda.module.css'

/** [SC125] On the first page, for a learner whose classes are all archived. */
export function ArchivedClasses({ classes }: Pick<Account, 'classes'>) {
  return (
    <section className={styles.agenda} aria-label="Your class">
      {classes.map(({ id, name }) => (
        <div key={id} className={styles.head}>
          <h2>{name} is archived</h2>
          <Link href={`/school/grades/${id}`}>Your grades</Link>
        </div>
      ))}
      <p className={styles.soft}>The list below shows the results of your own checks, not your grades.</p>
    </section>
  )
}
