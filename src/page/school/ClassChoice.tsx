import { useActiveClasses, useCurrentClass, useSchool } from './use-school.ts'
import styles from './learner/learner.module.css'

/** [SC18] Shows the present class to somebody who is in several, and lets them switch it. */
export function ClassChoice() {
  const school = useSchool()
  const classes = useActiveClasses()
  const present = useCurrentClass()
  if (classes.length < 2) return null
  return (
    <label className={styles.choice}>
      Class
      <select value={present?.id ?? ''} onChange={({ target }) => school.chooseClass(target.value)}>
        <option value="" disabled>
          Choose a class
        </option>
        {classes.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </select>
    </label>
  )
}
