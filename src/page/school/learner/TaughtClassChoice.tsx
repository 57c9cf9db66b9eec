import { Link } from 'wouter'
import { useCurrentClass } from '../use-school.ts'
import styles from './Agenda.module.css'
import { ClassChoice } from '../ClassChoice.tsx'

/** [SC18] On the first page, for staff with several classes: each class may have lessons of its own. */
export function TaughtClassChoice() {
  const present = useCurrentClass()
  return (
    <section className={styles.agenda} aria-label="Your class">
      <div className={styles.head}>
        <h2>{present?.name ?? 'Whose lessons do you want to see?'}</h2>
        {present && <Link href={`/school/teach/${present.id}`}>Open the class</Link>}
      </div>
      <ClassChoice />
      <p className={styles.soft}>This page will show that class’s editions of the lessons.</p>
    </section>
  )
}
