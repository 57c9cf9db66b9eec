import { useAppStores } from '../shared/hooks.tsx'
import styles from './PathChoice.module.css'
import { listPaths } from './paths.ts'
import { usePathName } from './use-path-name.ts'

/** [U45] [D28] Changes the learner's path, if the course has several. */
export function PathChoice() {
  const { cards, settings } = useAppStores()
  const chosen = usePathName()
  const paths = listPaths(cards)
  if (paths.length < 2) return null
  return (
    <section className={styles.choice}>
      <h2 id="path" tabIndex={-1}>
        Your path
      </h2>
      <p>Your path decides which lessons are listed and which is next. A passed lesson counts on every path.</p>
      <div role="radiogroup" aria-labelledby="path">
        {paths.map(({ name, title, length, about }) => (
          <label key={name}>
            <input
              type="radio"
              name="path"
              checked={name === chosen}
              onChange={() => settings.getState().choosePath(name)}
            />
            <b>{title}</b>{' '}
            <span>
              {length}. {about}
            </span>
          </label>
        ))}
      </div>
    </section>
  )
}
